/* tally customer list, show and statement. */
#include "bands.h"
#include "commands.h"

#include "base/draft.h"
#include "base/mem.h"

#include "tl/customers.h"
#include "tl/file.h"
#include "tl/operations.h"

#include <strings.h>

#define OPT_NAME                                                                                   \
    {                                                                                              \
        "name", NULL, "search names for the text; the vault logs each name that is read"           \
    }

static const struct tl_hint hints[] = {
    {"customer", "tally customer list has the numbers; --name searches by name"},
    {"by_name", "give the customer number or an invoice number, without --name"},
    {"since", "check --since"},
    {"until", "check --until"},
    {"out", "give --out a name that ends in .html; for other formats, redirect the output"},
    TL_HINT_BANDS,
    {NULL, NULL}};

static enum tl_status show(struct tl_call *call, struct tl_why *why)
{
    const struct tl_customer_show_request request = {
        .customer = {call->args.word[0], tl_opt_given(&call->args, "name")}};

    return tl_customer_show(call->ws, &request, call->sink, why);
}

/* The file appears whole or not at all. */
static enum tl_status write_page(struct tl_call *call,
                                 const struct tl_customer_statement_request *request,
                                 const char *path, struct tl_why *why)
{
    const char *ending = strrchr(path, '.');
    struct tl_sink *sink;
    enum tl_status status;
    char *text = NULL;
    size_t len = 0;
    FILE *to;

    if (ending == NULL || (strcasecmp(ending, ".html") != 0 && strcasecmp(ending, ".htm") != 0) ||
        call->out.format != TL_OUT_TABLE)
        return tl_why_field(why, TL_ERR_USAGE, "out", "only the HTML page is written to a file");
    to = tl_mem_stream(&text, &len);
    sink = tl_sink_statement_page(to);
    status = tl_customer_statement(call->ws, request, sink, why);
    tl_sink_free(sink);
    if (fclose(to) != 0)
        tl_mem_out();
    if (status == TL_OK)
        status = tl_file_write(path, tl_bytes(text, len), TL_FILE_SECRET, why);
    if (status == TL_OK)
        tl_note("wrote %s; open it in a browser to print it or save a PDF", path);
    free(text);
    return status;
}

/* Each --from is a line.  The caller frees it. */
static char *sender_read(const struct tl_args *args)
{
    struct tl_draft text = {0};
    const char *line;

    for (size_t i = 0; (line = tl_opt_nth(args, "from", i)) != NULL; i++)
        tl_draft_print(&text, "%s%s", i == 0 ? "" : "\n", line);
    return text.text;
}

static enum tl_status statement(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    char *sender = sender_read(args);
    const char *out = tl_opt_value(args, "out");
    struct tl_customer_statement_request request = {
        .customer = {args->word[0], tl_opt_given(args, "name")},
        .since = tl_opt_day(args, "since"),
        .until = tl_opt_day(args, "until"),
        .sender = sender};
    enum tl_status status = tl_opt_bands(args, &request.bands, why);

    if (status == TL_OK)
        status = out != NULL ? write_page(call, &request, out, why)
                             : tl_customer_statement(call->ws, &request, call->sink, why);
    tl_mem_free(sender);
    return status;
}

static const struct tl_opt statement_options[] = {
    {"since", "DATE", "the first day (default: the customer's first invoice)"},
    {"until", "DATE", "the last day (default: all that is recorded)"},
    {"out", "FILE", "write a page to print, FILE.html"},
    {"from", "LINE", "a line of your name and address; repeat it for more"},
    TL_OPT_BANDS,
    OPT_NAME,
    TL_BOOK_OPTIONS,
    TL_OPT_END};

const struct tl_cmd tl_customer_list_commands[] = {
    {.name = "customer list",
     .usage = "[--all]",
     .summary = "list your customers with their balances",
     .more = "One row for each customer and currency.  Past due is what is late and not disputed, "
             "less the customer's credit.",
     .example = "tally customer list --csv",
     .operation = &tl_op_customers},
    {.name = "customer show",
     .usage = "NUMBER [--name]",
     .summary = "show a customer's invoices, credits and contacts",
     .more = "NUMBER is the customer number, or one of the customer's invoice numbers.  The vault "
             "logs the read of the address; a key that may not read it gets the rest.  --csv gives "
             "the invoices.",
     .example = "tally customer show C-1042\ntally customer show --name \"Alder Cafe\"",
     .options = TL_OPTIONS(OPT_NAME, TL_BOOK_OPTIONS),
     .hints = hints,
     TL_TAKES(1, 1, "the customer number"),
     .act = show},
    {.name = "customer statement",
     .usage = "NUMBER [--since DATE] [--until DATE] [--out FILE.html]",
     .summary = "make a statement of account to send to a customer",
     .more =
         "It has the opening balance, each invoice, payment and credit by its date, the closing "
         "balance, the open items and their aging.  --csv gives the activity.  The command does "
         "not record a contact.",
     .example = "tally customer statement C-1042 --since 2026-03-01 --until 2026-03-31\n"
                "tally customer statement C-1042 --out c-1042.html --from \"Acme Supply\"",
     .options = statement_options,
     .hints = hints,
     TL_TAKES(1, 1, "the customer number"),
     .act = statement},
    TL_CMD_END};

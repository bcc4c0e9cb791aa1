/* Records one payment on several debts. */
#include "base/mem.h"
#include "commands.h"

#include "tl/entry.h"
#include "tl/post.h"

static const struct tl_opt options[] = {
    {"amount", "CENTS", "the amount paid, in minor units"},
    {"date", "DATE", "the day it was received"},
    {"ref", "TEXT", "your reference for the payment; a second use of it is refused"},
    {"method", "WORD", "transfer, card, cash, ... (default: unknown)"},
    {"direct", "CASE[=CENTS]", "a debt that the consumer wants paid first (can be repeated)"},
    TL_OPT_MAP,
    {"dry-run", NULL, "show the split and record nothing"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {{"amount_minor", "give --amount CENTS"},
                                       {"date", "give --date DATE"},
                                       {"ref", "give --ref TEXT"},
                                       {"directions", "check --direct"},
                                       {NULL, NULL}};

struct arguments {
    struct tl_split_request request;
    struct tl_case_name cases[TL_ARGS_MAX];
    struct tl_split_direction directions[TL_ARGS_MAX];
    char *directed[TL_ARGS_MAX];
};

/* CASE, or CASE=CENTS. */
static enum tl_status direction_read(const struct tl_call *call, struct arguments *a,
                                     const char *text, struct tl_why *why)
{
    const char *equals = strchr(text, '=');
    size_t n = a->request.direction_count++;
    struct tl_split_direction *to = &a->directions[n];

    a->directed[n] = tl_mem_copy(text, strcspn(text, "="));
    to->case_name = tl_call_case(call, a->directed[n]);
    for (const char *at = equals == NULL ? "" : equals + 1; *at != '\0'; at++) {
        if (*at < '0' || *at > '9' || to->amount_minor > TL_AMOUNT_MAX)
            return tl_why_set(why, TL_ERR_USAGE,
                              "--direct takes minor units, 1250 for 12.50, not \"%s\"", equals + 1);
        to->amount_minor = to->amount_minor * 10 + (*at - '0');
    }
    return TL_OK;
}

static enum tl_status method_read(const char *word, enum tl_pay_method *method, struct tl_why *why)
{
    uint8_t found = 0;

    if (word != NULL && !tl_name_find(&tl_pay_method_names, tl_bytes_str(word), &found))
        return tl_why_set(
            why, TL_ERR_USAGE,
            "--method takes transfer, direct_debit, card, cash, check or other, not \"%s\"", word);
    *method = (enum tl_pay_method)found;
    return TL_OK;
}

static enum tl_status arguments_read(const struct tl_call *call, struct arguments *a,
                                     struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_split_request *request = &a->request;
    const char *text;
    enum tl_status status;

    *request = (struct tl_split_request){.cases = a->cases,
                                         .case_count = args->words,
                                         .directions = a->directions,
                                         .date = tl_opt_day(args, "date"),
                                         .ref = tl_opt_value(args, "ref"),
                                         .dry_run = tl_opt_given(args, "dry-run")};
    for (size_t i = 0; i < args->words; i++)
        a->cases[i] = tl_call_case(call, args->word[i]);
    status = tl_opt_between(args, "amount", (struct tl_bounds){1, TL_AMOUNT_MAX}, 0,
                            &request->amount_minor);
    if (status == TL_OK)
        status = method_read(tl_opt_value(args, "method"), &request->method, why);
    for (size_t i = 0; status == TL_OK && (text = tl_opt_nth(args, "direct", i)) != NULL; i++)
        status = direction_read(call, a, text, why);
    return status == TL_OK ? tl_opt_all_read(args) : status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct arguments a = {0};
    enum tl_status status = arguments_read(call, &a, why);

    if (status == TL_OK)
        status = tl_payment_split(call->ws, &a.request, call->sink, why);
    if (status == TL_OK && a.request.dry_run)
        tl_note("dry run: nothing was recorded");
    for (size_t i = 0; i < a.request.direction_count; i++)
        tl_mem_free(a.directed[i]);
    return status;
}

const struct tl_cmd tl_payment_split_commands[] = {
    {.name = "payment split",
     .usage = "CASE... --amount CENTS --date DATE --ref TEXT [--direct CASE[=CENTS]]...",
     .summary = "record one payment on several debts",
     .more =
         "The payment goes first where the consumer directs it, then to the oldest debt.  A\n"
         "disputed debt gets nothing (12 CFR 1006.30(c)).  Each share is a PAYMENT_SHARE entry,\n"
         "and all are recorded in one batch.  An overpayment is recorded on the first\n"
         "undisputed debt, to be refunded.",
     .example = "tally payment split 4711 4712 --map portfolio.yaml --amount 10000 \\\n"
                "  --date 2026-03-31 --ref bank/18",
     .options = options,
     .hints = hints,
     TL_TAKES(1, TL_ARGS_MAX, "the cases the payment is for"),
     .act = act},
    TL_CMD_END};

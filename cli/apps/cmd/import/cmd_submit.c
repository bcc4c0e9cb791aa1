/* Posts one entry, from options or a JSON file. */
#include "call/entry_options.h"
#include "commands.h"
#include "debits/notes.h"

static const struct tl_opt options[] = {
    {"case", "ID", "the case: its client account number, or its id"},
    TL_OPT_MAP,
    {"date", "DATE", "the day it happened (default: the day of --at)"},
    {"at", "MOMENT", "the local time, with its offset: 2026-09-01T10:00-05:00"},
    {"time", "SECONDS", "with --date: the time as seconds since 1970 UTC"},
    {"ref", "TEXT", "your reference; a repeat of it has no effect"},
    {"set", "FIELD=VALUE", "a field of the body (can be repeated)"},
    {"not-personal", NULL, "confirm that text that looks like a name is not a person's"},
    {"promises", "DIR", "save the node's signed inclusion commitment there"},
    {"file", "JSON", "read {type, case, date, at, ref, body: {...}} instead of those options"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"type", "types and their fields are listed in docs/reference/records.md"},
    {"case_name", "give --case ID, or \"case\" in the file"},
    {"date", "give --date or --at, or \"date\" in the file"},
    {"fields", "give --set FIELD=VALUE; see docs/reference/records.md"},
    {"not_personal", "put it in the vault (tally vault put), or add --not-personal"},
    {NULL, NULL}};

static enum tl_status from_options(const struct tl_call *call, struct tl_post_request *request,
                                   struct tl_pairs *pairs, struct tl_why *why)
{
    enum tl_status status = tl_cmd_words(call, 1, 1, "the type of entry");

    if (status == TL_OK)
        status = tl_opt_when(&call->args, &request->when);
    if (status == TL_OK)
        status = tl_opt_pairs(&call->args, "set", pairs, why);
    request->type = call->args.word[0];
    request->case_name.name = tl_opt_value(&call->args, "case");
    request->ref = tl_opt_value(&call->args, "ref");
    request->fields = pairs->item;
    request->field_count = pairs->count;
    return status;
}

static enum tl_status from_file(const struct tl_call *call, struct tl_post_request *request,
                                struct tl_json **document, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "file");
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_json_file_read(path, document, why);
    if (status != TL_OK)
        return status;
    return tl_why_wrap(why, tl_post_request_read(request, *document, why), "cannot use '%s'", path);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_post_request request = {.not_personal = tl_opt_given(&call->args, "not-personal"),
                                      .promises = tl_opt_value(&call->args, "promises")};
    struct tl_json *document = NULL;
    struct tl_pairs pairs = {.count = 0};
    enum tl_status status = tl_opt_given(&call->args, "file")
                                ? from_file(call, &request, &document, why)
                                : from_options(call, &request, &pairs, why);

    request.case_name = tl_call_case(call, request.case_name.name);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK) {
        status = tl_post(call->ws, &request, call->sink, why);
        if (status == TL_OK || status == TL_ERR_PARTIAL)
            tl_overtaken_tell(call->ws, &request);
    }
    tl_pairs_free(&pairs);
    tl_json_free(document);
    return status;
}

const struct tl_cmd tl_submit_commands[] = {
    {.name = "submit",
     .usage = "TYPE --case ID --date DATE [--at MOMENT] [--ref TEXT] [--set FIELD=VALUE]...",
     .summary = "write one entry and wait until it is final",
     .more =
         "TYPE is AGREEMENT, CHARGE, PAYMENT, NOTICE, ... (docs/reference/records.md).\n"
         "A list has semicolons between its elements and commas between their fields:\n"
         "  --set 'rows=2024-07-01,10000,150,0;2024-08-01,10000,125,0'\n"
         "A settlement in installments (SETTLEMENT_OFFER_PARTS) is for an amount or a share:\n"
         "  --set share_bp=6000 --set grace_days=5 --set 'days=2024-07-01;2024-08-01'\n"
         "Give the time of a contact with --at, or it counts as a contact at night.\n"
         "Nothing can be erased from the ledger, so the command refuses text that may name a\n"
         "person: store that with tally vault put.  --not-personal overrides the check, except\n"
         "for email addresses, phone numbers and Social Security numbers.\n"
         "Exits with status 6 if the entry is denied, and 8 if it is flagged as a violation.",
     .example = "tally submit PAYMENT --case 4711 --map portfolio.yaml --date 2026-03-31 \\\n"
                "  --ref bank/17 --set payment=17 --set amount_minor=2500 --set method=card",
     .options = options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = act},
    TL_CMD_END};

/* Writes a cycle's credit reporting file. */
#include "base/mem.h"
#include "commands.h"
#include "facts/follow.h"

#include "tl/bureaus.h"
#include "tl/operations.h"

static const struct tl_opt options[] = {
    {"profile", "FILE",
     "the furnisher, the header and the fixed fields (docs/reference/metro2.md)"},
    {"vault", NULL,
     "read personal data from your node's vault, as the profile specifies; each read is logged"},
    {"side", "FILE",
     "a CSV file of data that is not on the ledger: account numbers, K, L and N segments, personal "
     "data"},
    {"map", "FILE",
     "the mapping that turns client account numbers in --side and --only into case ids"},
    {"previous", "FILE",
     "the last file sent; payment history and date of first delinquency continue from it"},
    {"packed", NULL, "write packed records of 366 bytes instead of lines of 426"},
    {"blocks", NULL, "write the records back to back, without line breaks"},
    {"created", "DATE", "the file's creation date (default: the latest date in it)"},
    {"record", NULL,
     "record each tradeline on the ledger, and deliver it to the bureaus there; use it for every "
     "file you send"},
    {"bureau", "MEMBER",
     "report only to this bureau of the ledger; can be repeated (default: all)"},
    {"only", "CASE", "export only this case, by id or client account number; can be repeated"},
    {"aud", NULL,
     "write corrections that replace earlier records; with --record, record them as corrections "
     "and deletions"},
    TL_PAST_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"check_history", "correct or confirm each month in the side file's column HistoryCorrections"},
    {"file", "give the name of a new file"},
    {"negative_notice", "list them with: tally work --kind negative_notice"},
    {"previous", "see: tally metro2 check"},
    {"profile", "see docs/reference/metro2.md"},
    {"record", "the file was written; keep it, export to a new file with --record to record the "
               "rest, and send both in that order"},
    {"restarts",
     "give --previous, and export an account that it lacks with --only and an older file"},
    {"side", "see docs/reference/metro2.md"},
    {"source", "set `reporter` in the profile to your own member, and give no --height"},
    {"unknown_facts", "get the facts; after 30 days, see: tally metro2 delete-unknown --dry-run"},
    {"unrecorded", "give --record for every file that you send"},
    {"unsent", "send it with: tally metro2 send"},
    {"vault", "add a `vault` section; see docs/reference/metro2.md"},
    {NULL, NULL}};

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_bureau_export_request request = {.file = args->word[0],
                                               .profile = tl_opt_value(args, "profile"),
                                               .vault = tl_opt_given(args, "vault"),
                                               .side = tl_opt_value(args, "side"),
                                               .previous = tl_opt_value(args, "previous"),
                                               .created = tl_opt_day(args, "created"),
                                               .packed = tl_opt_given(args, "packed"),
                                               .record = tl_opt_given(args, "record"),
                                               .correction = tl_opt_given(args, "aud")};
    const char **only = NULL;
    const char **bureaus = NULL;
    const char *word;
    size_t cap = 0;
    size_t bureau_cap = 0;
    enum tl_status status = tl_call_ledger_source(call, &request.source);

    if (status != TL_OK)
        return status;
    if (request.profile == NULL || (request.side == NULL && !request.vault))
        return tl_failed(why, TL_ERR_USAGE, "see docs/reference/credit-reports.md", "missing: --%s",
                         request.profile == NULL ? "profile" : "vault or --side");
    while ((word = tl_opt_nth(args, "only", request.only_count)) != NULL)
        TL_APPEND(only, request.only_count, cap, word);
    request.only = only;
    while ((word = tl_opt_nth(args, "bureau", request.bureau_count)) != NULL)
        TL_APPEND(bureaus, request.bureau_count, bureau_cap, word);
    request.bureaus = bureaus;
    request.blocks = !request.packed && tl_opt_given(args, "blocks");
    if (request.side != NULL || only != NULL)
        request.map = tl_opt_value(args, "map");
    status = tl_opt_all_read(args);
    if (status == TL_OK && request.record)
        status = tl_debts_follow(call->ws, why);
    if (status == TL_OK)
        status = tl_bureau_export(call->ws, &request, call->sink, why);
    tl_mem_free(only);
    tl_mem_free(bureaus);
    return status;
}

const struct tl_cmd tl_metro2_export_commands[] = {
    {.name = "metro2 export",
     .usage = "FILE --profile FILE --vault | --side FILE [--previous FILE] [--height N]",
     .summary = "write a Metro 2 credit reporting file from the ledger",
     .more = "Writes a tradeline for each case that the profile's reporter may report, from your "
             "reporting database. It skips what the rules or a debt's facts forbid, and deletes "
             "what was "
             "reported and may no longer be. Personal data comes from your node's vault (--vault) "
             "or the side file. Account numbers and extra segments come from the side file. With "
             "--previous, the payment history and the date of first delinquency continue from the "
             "last file sent. --ledger, --height and --memory replay the whole ledger instead, "
             "which needs an export or the audit right.\n\nFILE.sources.csv lists the ledger "
             "records behind each tradeline, with their hashes (see tally receipt get). Exits with "
             "status 8 if some accounts were skipped; the list says why.",
     .example = "tally metro2 export march.m2 --profile profile.yaml --vault \\\n"
                "  --previous february.m2 --record",
     .options = options,
     .hints = hints,
     .reads = true,
     TL_TAKES(1, 1, "the file to write"),
     .act = run},
    {.name = "metro2 delete-unknown",
     .usage = "[--dry-run]",
     .summary = "delete the tradelines that have lacked a fact for 30 days",
     .more = "They stand at the bureaus, but nobody has given the kind of debt, its first "
             "delinquency or its original creditor, or checked its status. The next file deletes "
             "each whose fact is still unknown then.",
     .example = "tally metro2 delete-unknown --dry-run",
     .operation = &tl_op_unknown_tradelines_delete},
    TL_CMD_END};

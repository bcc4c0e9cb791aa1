/* Commands for Metro 2 files on the ledger: sending, receiving, answering and searching. */
#include "call/operation.h"
#include "commands.h"

#include "tl/tradelines.h"

static const struct tl_opt receive_options[] = {
    {"month", "MONTH", "such as 2026-06 (default: the newest that was reported)"},
    {"furnisher", "MEMBER", "only the files of this member"},
    {"number", "N", "which of the furnisher's files of the month, from 1"},
    {"into", "FOLDER", "write each file of the month as FOLDER/FURNISHER/YYYY-MM.txt"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint receive_hints[] = {
    {"file", "give the name of a new file"},
    {"furnisher", "give --furnisher, or write every file with --into"},
    {"month", "see what was reported with: tally metro2 files"},
    {"number", "write the others with --number, or all with --into"},
    {NULL, NULL}};

static enum tl_status run_receive(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_receive_request request = {.which = {.month = tl_opt_value(args, "month"),
                                                   .furnisher = tl_opt_value(args, "furnisher")},
                                         .file = args->words > 0 ? args->word[0] : NULL,
                                         .folder = tl_opt_value(args, "into")};
    int64_t number = 0;
    const enum tl_status status =
        tl_opt_given(args, "number")
            ? tl_opt_between(args, "number", (struct tl_bounds){1, INT32_MAX}, 1, &number)
            : TL_OK;

    if (status != TL_OK)
        return status;
    if (request.file != NULL && request.folder != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "give a file or --into, not both");
    request.which.number = (uint32_t)number;
    return tl_tradelines_receive(call->ws, &request, call->sink, why);
}

const struct tl_cmd tl_metro2_delivery_commands[] = {
    {.name = "metro2 receive",
     .usage = "[FILE | --into FOLDER] [--month MONTH] [--furnisher MEMBER]",
     .summary = "receive the Metro 2 files that were sent to your bureau",
     .more = "Takes in each file that waits, checks every record against its hash on the ledger, "
             "and lists the month's files. With FILE or --into, it writes them as the furnisher "
             "wrote them, and FILE.sources.csv names each record's case. Exits with status 8 if "
             "something has not arrived; the list says what.",
     .example = "tally metro2 receive acme-june.txt --month 2026-06 --furnisher acme",
     .options = receive_options,
     .hints = receive_hints,
     TL_TAKES(0, 1, ""),
     .act = run_receive},
    {.name = "metro2 send",
     .usage = "[--again MONTH] [--bureau MEMBER]",
     .summary = "send recorded Metro 2 files that have not left",
     .more = "An export with --record sends its file by itself. Use this if that failed, or with "
             "--again if a bureau has lost a file.",
     .example = "tally metro2 send --again 2026-06 --bureau east",
     .operation = &tl_op_bureau_send,
     TL_BINDINGS(TL_RENAMED("month", "again"))},
    {.name = "metro2 files",
     .usage = "",
     .summary = "list each month's reports, and the bureaus' answers",
     .operation = &tl_op_bureau_files},
    {.name = "metro2 tradelines",
     .usage = "MONTH FURNISHER",
     .summary = "list a furnisher's tradelines of a month",
     .example = "tally metro2 tradelines 2026-06 acme",
     .operation = &tl_op_bureau_file_tradelines,
     .words = "month furnisher"},
    {.name = "metro2 accept",
     .usage = "MONTH FURNISHER [--case ACCOUNT]",
     .summary = "accept a month's tradelines",
     .more = "Without --case, it accepts each tradeline that has arrived and has no answer. A "
             "furnisher runs it for a bureau outside the ledger.",
     .example = "tally metro2 accept 2026-06 acme",
     .operation = &tl_op_bureau_answer,
     .words = "month furnisher",
     .without = "code"},
    {.name = "metro2 reject",
     .usage = "MONTH FURNISHER CODE [--case ACCOUNT]",
     .summary = "reject tradelines with a code",
     .more = "Without --case, it rejects each tradeline that has arrived and has no answer. The "
             "code goes on the ledger, and the furnisher sees it on Today.",
     .example = "tally metro2 reject 2026-06 acme BAD-SSN --case 4711",
     .operation = &tl_op_bureau_answer,
     .words = "month furnisher code"},
    {.name = "metro2 rejections",
     .usage = "",
     .summary = "list rejected tradelines that were not reported again",
     .operation = &tl_op_bureau_rejections},
    {.name = "metro2 search",
     .usage = "--account NUMBER | --name NAME (--born DATE | --ssn NUMBER)",
     .summary = "find tradelines by account number, or by name",
     .more = "Each search goes into the security log, without what was typed.",
     .example = "tally metro2 search --name 'Nora Vellan' --born 1984-02-14",
     .operation = &tl_op_tradeline_search},
    {.name = "metro2 tradeline",
     .usage = "ACCOUNT",
     .summary = "show a tradeline's newest record, and each month's report",
     .example = "tally metro2 tradeline 4711",
     .operation = &tl_op_tradeline,
     .words = "tradeline"},
    {.name = "metro2 furnishers",
     .usage = "",
     .summary = "compare furnishers' timeliness, rejections and disputes",
     .more = "A month is on time if it was sent by the 15th of the next.",
     .operation = &tl_op_furnishers},
    TL_CMD_END};

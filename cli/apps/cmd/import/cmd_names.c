/* `tally book names`: learns account numbers from a file, without importing it. */
#include "commands.h"

#include "tl/import.h"

static const struct tl_opt options[] = {
    {"map", "FILE", "the mapping that the file was imported with"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"quarantine", "FILE", "where unreadable rows go (default: names.quarantine.csv)"},
    TL_OPT_END};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const char *quarantine = tl_opt_value(&call->args, "quarantine");
    const struct tl_import_numbers_request request = {
        .file = call->args.word[0],
        .map = tl_opt_value(&call->args, "map"),
        .sheet = tl_opt_value(&call->args, "sheet"),
        .quarantine = quarantine != NULL ? quarantine : "names.quarantine.csv"};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_import_numbers(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_book_names_commands[] = {
    {.name = "book names",
     .usage = "FILE --map MAP",
     .summary = "load account numbers from a file imported earlier",
     .more = "An import saves its account numbers in the member's records, and they travel with\n"
             "the debt.  Use this command only if they were lost.  It records no facts.  Numbers\n"
             "that match none of your cases are counted, and have no effect until one does.",
     .example = "tally book names invoices.csv --map invoices.yaml",
     .options = options,
     TL_TAKES(1, 1, "the file that was imported"),
     .act = act},
    TL_CMD_END};

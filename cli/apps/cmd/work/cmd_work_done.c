/* Records the results of exported letters, emails and calls. */
#include "commands.h"

#include "tl/worklist.h"

static const struct tl_opt options[] = {
    {"result", "WORD", "for rows without a result: sent, returned, no_answer, conversation, ..."},
    {"date", "DATE", "for rows without a date (default: the day of their export)"},
    {"reference-column", "NAME", "the column that has the reference"},
    {"result-column", "NAME", "the column that has the result, or none"},
    {"date-column", "NAME", "the column that has the date, or none"},
    {"time-column", "NAME", "the column that has the time of day, or none"},
    {"date-order", "ORDER", "how to read 03/04/2026: dmy or mdy"},
    {"says-paid-days", "DAYS", "how long the result \"says paid\" pauses reminders (default: 7)"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"result", "give --result sent for all rows without one, or --result-column NAME"},
    {"date", "give the day it happened with --date"},
    {"date_order", "for dates like 03/04/2026, give --date-order dmy or mdy"},
    {"reference_column", "name the column with --reference-column NAME"},
    {"result_column", "give --result-column NAME, or --result-column none"},
    {"date_column", "give --date-column NAME, or --date-column none"},
    {"time_column", "give --time-column NAME, or --time-column none"},
    {"rejects", "--json lists all rejected rows"},
    {NULL, NULL}};

static enum tl_status order_read(const char *word, enum tl_results_order *order, struct tl_why *why)
{
    if (word == NULL)
        return TL_OK;
    if (strcmp(word, "dmy") != 0 && strcmp(word, "mdy") != 0)
        return tl_why_set(why, TL_ERR_USAGE, "--date-order takes dmy or mdy, not '%s'", word);
    *order = word[0] == 'd' ? TL_RESULTS_ORDER_DMY : TL_RESULTS_ORDER_MDY;
    return TL_OK;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_results_request request = {.path = args->word[0],
                                         .sheet = tl_opt_value(args, "sheet"),
                                         .date = tl_opt_day(args, "date"),
                                         .result = tl_opt_value(args, "result"),
                                         .reference_column = tl_opt_value(args, "reference-column"),
                                         .result_column = tl_opt_value(args, "result-column"),
                                         .date_column = tl_opt_value(args, "date-column"),
                                         .time_column = tl_opt_value(args, "time-column")};
    int64_t days = 0;
    enum tl_status status = order_read(tl_opt_value(args, "date-order"), &request.date_order, why);

    if (status == TL_OK && tl_opt_given(args, "says-paid-days"))
        status = tl_opt_between(args, "says-paid-days", (struct tl_bounds){1, 90}, 1, &days);
    request.says_paid_days = (uint32_t)days;
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    return status == TL_OK ? tl_work_record(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_work_done_commands[] = {
    {.name = "work done",
     .usage = "FILE [--result WORD] [--date DATE]",
     .summary = "record the results of letters, emails and calls",
     .more =
         "FILE is a table with the columns `reference` (from `tally work --for`) and `result`,\n"
         "and optionally `date` and `time`.  If a heading is ambiguous, name the column with an\n"
         "option.  You can also give the exported list itself, to record its letters as sent.\n"
         "A result can also be \"promise to pay 500.00 by 2026-03-15\", \"disputed\" or \"says "
         "paid\".\n"
         "Loading the same file twice adds nothing.  If rows are rejected, the command lists\n"
         "them by line and exits with status 8.",
     .example = "tally work done letters.csv\ntally work done calls-back.csv",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 1, "the file with the results"),
     .act = act},
    TL_CMD_END};

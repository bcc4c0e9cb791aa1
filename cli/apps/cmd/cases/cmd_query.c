/* tally query. */
#include "commands.h"
#include "query_filter.h"

static const struct tl_opt options[] = {
    TL_QUERY_FILTER_OPTIONS,
    {"sort", "KEY", "case, stage, owed, days or opened (default: case)"},
    {"reverse", NULL, "largest first"},
    {"limit", "N", "at most this many rows"},
    {"offset", "N", "skip this many rows"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {{"holder", "see: tally members"},
                                       {"owner", "see: tally members"},
                                       {"agency", "see: tally members"},
                                       {NULL, NULL}};

static enum tl_status range_read(const struct tl_args *args, const char *min, const char *max,
                                 struct tl_query_range *range)
{
    enum tl_status status = tl_opt_number(args, min, 0, &range->min);

    range->has_min = tl_opt_given(args, min);
    range->has_max = tl_opt_given(args, max);
    return status == TL_OK ? tl_opt_number(args, max, 0, &range->max) : status;
}

static struct tl_query_range days_of(const struct tl_args *args, const char *min, const char *max)
{
    const struct tl_day first = tl_opt_day(args, min);
    const struct tl_day last = tl_opt_day(args, max);

    return (struct tl_query_range){first.given, first.days, last.given, last.days};
}

enum tl_status tl_query_filter_read(const struct tl_args *args, struct tl_query_request *request,
                                    struct tl_why *why)
{
    const char *stage;
    enum tl_status status = range_read(args, "past-due-min", "past-due-max", &request->past_due);

    request->holder = tl_opt_value(args, "holder");
    request->owner = tl_opt_value(args, "owner");
    request->agency = tl_opt_value(args, "agency");
    request->type = tl_opt_value(args, "type");
    request->rule = tl_opt_value(args, "rule");
    request->opened = days_of(args, "opened-from", "opened-to");
    request->placed = days_of(args, "placed-from", "placed-to");
    for (size_t i = 0; status == TL_OK && (stage = tl_opt_nth(args, "stage", i)) != NULL; i++)
        status = tl_query_add_stage(request, stage, why);
    return status == TL_OK ? range_read(args, "owed-min", "owed-max", &request->owed) : status;
}

static enum tl_status order_read(const struct tl_args *args, struct tl_query_request *request,
                                 struct tl_why *why)
{
    const struct tl_bounds any = {0, INT64_MAX};
    const char *sort = tl_opt_value(args, "sort");
    enum tl_status status = sort != NULL ? tl_query_sort_by(request, sort, why) : TL_OK;

    request->reverse = tl_opt_given(args, "reverse");
    request->has_limit = tl_opt_given(args, "limit");
    if (status == TL_OK)
        status = tl_opt_between(args, "offset", any, 0, &request->offset);
    return status == TL_OK ? tl_opt_between(args, "limit", any, 0, &request->limit) : status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_query_request request = {.all_fields = call->out.format == TL_OUT_JSON};
    enum tl_status status = tl_query_filter_read(&call->args, &request, why);

    if (status == TL_OK)
        status = order_read(&call->args, &request, why);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_query_cases(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_query_commands[] = {
    {.name = "query",
     .usage = "[filters]",
     .summary = "list cases by stage, holder, days past due, amount, date",
     .more = "A case must pass every filter.  --json gives every field of a case.  The command\n"
             "updates your reporting database (tally book) and reads the cases from it.",
     .example = "tally query --stage placed --past-due-min 90 --sort owed --reverse --limit 20\n"
                "tally query --agency agency --placed-from 2026-01-01 --placed-to 2026-03-31",
     .options = options,
     .hints = hints,
     .reads = true,
     .act = act},
    TL_CMD_END};

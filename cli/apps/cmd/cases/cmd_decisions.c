/* tally decisions: what the rules did, on all cases. */
#include "commands.h"

#include "tl/cases.h"

static const struct tl_opt options[] = {
    {"type", "TYPE", "only this type, such as VIOLATION, DENIED or CHARGED_OFF"},
    {"rule", "RULE", "only decisions of this rule"},
    {"from", "DATE", "only those that take effect on this day or later"},
    {"until", "DATE", "only those that take effect on this day or earlier"},
    {"limit", "N", "only the first N rows"},
    {"count", NULL, "count them by type, rule and reason instead of listing them"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_hint hints[] = {
    {"type", "--type takes VIOLATION, DENIED, STAGE_CHANGED, FEE_ASSESSED, PLACEMENT_OFFERED, "
             "FURNISH_ELIGIBLE, CHARGED_OFF, ..."},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_decisions_request request = {.type = tl_opt_value(args, "type"),
                                           .rule = tl_opt_value(args, "rule"),
                                           .from = tl_opt_day(args, "from"),
                                           .until = tl_opt_day(args, "until"),
                                           .limited = tl_opt_given(args, "limit"),
                                           .count = tl_opt_given(args, "count")};
    int64_t limit = 0;
    const enum tl_status status =
        tl_opt_between(args, "limit", (struct tl_bounds){0, INT64_MAX}, 0, &limit);

    request.limit = (uint64_t)limit;
    return status == TL_OK ? tl_cases_decisions(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_decisions_commands[] = {
    {.name = "decisions",
     .usage = "[--type TYPE] [--rule RULE] [--count]",
     .summary = "list what the rules did, on all cases",
     .more =
         "\"caused by\" is the number of the first record that led to the decision; `tally case\n"
         "history` shows both in order.  --json has every field of a decision.",
     .example = "tally decisions --type VIOLATION --from 2026-03-01 --count",
     .options = options,
     .hints = hints,
     .reads = true,
     .act = act},
    TL_CMD_END};

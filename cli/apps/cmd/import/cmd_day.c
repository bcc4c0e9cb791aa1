/* Closes business days. */
#include "commands.h"

#include "customer/late_fee.h"

#include "tl/post.h"
#include "tl/write_off.h"

static const struct tl_opt options[] = {
    {"catch-up", NULL, "close every open day through yesterday; safe to run every morning"},
    {"until", "DATE",
     "close every open day through this one (default: one day, never after today)"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"until", "a closed day cannot be reopened"},
    {"catch_up", "to close only days that are over, use: tally day close --catch-up"},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_day_close_request request = {.until = tl_opt_day(&call->args, "until"),
                                                 .catch_up = tl_opt_given(&call->args, "catch-up")};
    enum tl_status status = tl_opt_all_read(&call->args);

    if (status == TL_OK)
        status = tl_unannounced_fees_hold(call->ws, why);
    if (status == TL_OK)
        status = tl_day_close(call->ws, &request, call->sink, why);
    if (status == TL_OK)
        tl_deadlines_follow(call->ws);
    return status;
}

const struct tl_cmd tl_day_close_commands[] = {
    {.name = "day close",
     .usage = "[--catch-up | --until DATE]",
     .summary = "close a business day and run its timers",
     .more = "A closed day cannot be reopened.  The command waits until all timers have run.\n"
             "Without an option, it closes the next open day.  If that is today, it warns.\n"
             "On a ledger of several members, a day can be closed only once it is over: --until\n"
             "refuses a later day, and the other forms say when it will be.",
     .example = "tally day close --catch-up\ntally day close --until 2026-03-31",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};

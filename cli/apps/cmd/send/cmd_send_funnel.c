/* Shows what customers did with the links in their messages. */
#include "commands.h"

#include "tl/funnel.h"

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_funnel_request request = {.since = tl_opt_day(&call->args, "since"),
                                              .until = tl_opt_day(&call->args, "until")};

    return tl_funnel(call->ws, &request, call->sink, why);
}

static const struct tl_opt options[] = {
    {"since", "DATE", "messages from this day on (default: the last 12 weeks)"},
    {"until", "DATE", "messages up to this day (default: today)"},
    TL_OPT_END};

const struct tl_cmd tl_send_funnel_commands[] = {
    {.name = "send funnel",
     .usage = "[--since DATE] [--until DATE]",
     .summary = "count who signed in, paid or opted out after a message",
     .example = "tally send funnel --since 2026-03-01",
     .options = options,
     .act = act},
    TL_CMD_END};

/* Shows what customers did with the links in their messages. */
#include "commands.h"

#include "tl/funnel.h"

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_funnel_request request = {.since.given = false};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_date(&call->args, "since", &request.since.given, &request.since.days);
    if (status == TL_OK)
        status = tl_opt_date(&call->args, "until", &request.until.given, &request.until.days);
    return status == TL_OK ? tl_funnel(call->ws, &request, call->sink, why) : status;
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

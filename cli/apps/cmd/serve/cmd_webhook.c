/* tally webhook: the webhooks that tally serve sends. */
#include "commands.h"

#include "tl/webhooks.h"

static const struct tl_hint hints[] = {
    {"event", "tally feed --json shows each record's `event`"},
    {"name", "see: tally webhook list"},
    {"records", "run it on the node's machine, or see docs/reference/databases.md"},
    {"stopped", "to go on, run: tally webhook replay NAME"},
    {NULL, NULL}};

static enum tl_status list(struct tl_call *call, struct tl_why *why)
{
    return tl_webhooks_list(call->ws, call->sink, why);
}

static enum tl_status secret(struct tl_call *call, struct tl_why *why)
{
    const enum tl_status status = tl_webhook_secret_make(call->args.word[0], why);

    if (status == TL_OK)
        tl_note("wrote a new secret to %s; name the file in serve.yaml, and give its line to the "
                "receiver",
                call->args.word[0]);
    return status;
}

static const struct tl_opt replay_options[] = {
    {"from", "EVENT", "the first event to send; or beginning, or now"}, TL_OPT_END};

static enum tl_status replay(struct tl_call *call, struct tl_why *why)
{
    return tl_webhook_replay(call->ws,
                             &(struct tl_replay_request){.name = call->args.word[0],
                                                         .from = tl_opt_value(&call->args, "from")},
                             call->sink, why);
}

const struct tl_cmd tl_webhook_list_commands[] = {
    {.name = "webhook list",
     .usage = "",
     .summary = "show how far each webhook is, and why one fails",
     .more =
         "You set up webhooks in serve.yaml, and tally serve sends them.  One that no server has\n"
         "run for five minutes is inactive.  See docs/integrate/events.md.",
     .example = "tally webhook list",
     .options = TL_OPTIONS_NONE,
     .hints = hints,
     .act = list},
    {.name = "webhook secret",
     .usage = "FILE",
     .summary = "write a new secret that signs a webhook",
     .more = "Only its owner can read the file.  The command never replaces a file.",
     .example = "tally webhook secret billing.secret",
     .options = TL_OPTIONS_NONE,
     TL_TAKES(1, 1, "FILE"),
     .act = secret},
    {.name = "webhook replay",
     .usage = "NAME [--from EVENT]",
     .summary = "resume a webhook, or send its events again",
     .more = "Without --from, a webhook that is stopped or pausing goes on at once with the first\n"
             "event that it has not delivered.  --from now skips every event so far.",
     .example = "tally webhook replay billing\n"
                "tally webhook replay billing --from 412-9f2c41d07be3a658",
     .options = replay_options,
     .hints = hints,
     TL_TAKES(1, 1, "NAME"),
     .act = replay},
    TL_CMD_END};

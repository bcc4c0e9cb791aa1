/* tally send accept: staff accept what the assistant suggests for a reply. */
#include "commands.h"

#include "tl/assistant.h"

static enum tl_status act_accept(struct tl_call *call, struct tl_why *why)
{
    struct tl_json *invoices = tl_json_array();
    enum tl_status status;

    for (size_t i = 1; i < call->args.words; i++)
        tl_json_add(invoices, tl_json_str(call->args.word[i]));
    status =
        tl_assistant_accept(call->ws,
                            &(struct tl_acceptance){.id = call->args.word[0],
                                                    .intent = tl_opt_value(&call->args, "intent"),
                                                    .invoices = invoices,
                                                    .may_agree = true},
                            call->sink, why);
    tl_json_free(invoices);
    return status;
}

static const struct tl_opt accept_options[] = {
    {"intent", "WORD", "only this one, such as dispute or bankruptcy, even if it is not suggested"},
    TL_OPT_END};
static const struct tl_hint accept_hints[] = {
    {"invoices", "write them after the id: tally send accept ID INV-1001 INV-1002"},
    {"intent", "see what is suggested with: tally send show ID"},
    {NULL, NULL}};

const struct tl_cmd tl_send_accept_commands[] = {
    {.name = "send accept",
     .usage = "ID [INVOICE...] [--intent WORD]",
     .summary = "do what the assistant suggests for a reply",
     .more = "The acts are those that plain words would have caused, dated on the day of receipt.  "
             "Name the invoices of a dispute if the reply leaves them unclear.  'tally send undo' "
             "takes the acts back.  The reply waits until you mark it done.  A consumer's proposal "
             "becomes a plan, settlement or promise instead, and its reply is done.",
     .example = "tally send accept 4f0c21ab\ntally send accept 4f0c21ab INV-1002 --intent dispute",
     .options = accept_options,
     .hints = accept_hints,
     TL_TAKES(1, TL_ARGS_MAX, "the id of a reply"),
     .act = act_accept},
    TL_CMD_END};

/* What staff decide about the assistant's guesses: today's suggestions, and earlier releases' acts.
 */
#include "commands.h"

#include "tl/assistant.h"

static struct tl_json *words_from(const struct tl_call *call, size_t first)
{
    struct tl_json *list = tl_json_array();

    for (size_t i = first; i < call->args.words; i++)
        tl_json_add(list, tl_json_str(call->args.word[i]));
    return list;
}

static enum tl_status act_accept(struct tl_call *call, struct tl_why *why)
{
    struct tl_json *invoices = words_from(call, 1);
    const enum tl_status status =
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

static enum tl_status act_guesses(struct tl_call *call, struct tl_why *why)
{
    const bool undo = tl_opt_given(&call->args, "undo");
    struct tl_guess_review request = {.keep = tl_opt_given(&call->args, "keep"),
                                      .all = tl_opt_given(&call->args, "all")};
    struct tl_json *replies;
    enum tl_status status;

    if (!undo && !request.keep && !request.all && call->args.words == 0)
        return tl_guessed_acts(call->ws, call->sink, why);
    if (undo == request.keep)
        return tl_why_set(why, TL_ERR_USAGE, "give either --undo or --keep");
    replies = words_from(call, 0);
    request.replies = replies;
    status = tl_guessed_acts_review(call->ws, &request, call->sink, why);
    tl_json_free(replies);
    return status;
}

static const struct tl_opt guesses_options[] = {
    {"undo", NULL, "take back these replies' acts"},
    {"keep", NULL, "leave them in effect, and take them off the list"},
    {"all", NULL, "every reply of the list"},
    TL_OPT_END};
static const struct tl_hint guesses_hints[] = {
    {"replies", "give ids from 'tally send guesses', or --all"}, {NULL, NULL}};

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

const struct tl_cmd tl_send_guesses_commands[] = {
    {.name = "send guesses",
     .usage = "[--undo|--keep ID...|--all]",
     .summary = "review the acts that earlier releases took on a guess",
     .more = "Lists the replies with a hold, dispute or stop that is still in effect, and that the "
             "assistant would now only suggest.  Read them first: some guesses were right.",
     .example =
         "tally send guesses\ntally send guesses --keep 4f0c21ab\ntally send guesses --undo --all",
     .options = guesses_options,
     .hints = guesses_hints,
     TL_TAKES(0, TL_ARGS_MAX, ""),
     .act = act_guesses},
    TL_CMD_END};

/* Lists what waits for the member's approval. */
#include "commands.h"

#include "tl/worklist.h"

static const struct tl_opt options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_work_approvals(call->ws, call->sink, why) : status;
}

const struct tl_cmd tl_work_approvals_commands[] = {
    {.name = "work approvals",
     .usage = "",
     .summary = "list proposals, suits and offers that need your approval",
     .more =
         "Lists policies, state rule tables and membership changes that other members\n"
         "proposed; debts that a person may release for suit; consumers' counteroffers; debts\n"
         "offered to you; and other owners' reports about a person.  With --json, each item has\n"
         "the command that answers it.",
     .example = "tally work approvals",
     .options = options,
     .act = act},
    TL_CMD_END};

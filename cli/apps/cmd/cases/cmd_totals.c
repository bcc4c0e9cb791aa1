/* tally totals: debits and credits by currency, member and general ledger account. */
#include "commands.h"

#include "tl/reports.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_totals(call->ws, call->sink, why) : status;
}

const struct tl_cmd tl_totals_commands[] = {
    {.name = "totals",
     .usage = "",
     .summary = "print the trial balance by account and member",
     .options = options,
     .act = act},
    TL_CMD_END};

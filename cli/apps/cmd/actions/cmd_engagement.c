/* Engagements of processors, gateways and administrators. */
#include "commands.h"
#include "target_options.h"

static const struct tl_opt node_only[] = {TL_OPT_TO, TL_OPT_END};

const struct tl_cmd tl_engage_commands[] = {
    {.name = "engage",
     .usage = "MEMBER [--end]",
     .summary = "let a processor or other service record on your debts",
     .more = "This covers every debt that you own or hold, and gives no right to read one. After "
             "--end, the member can still correct the payments that it received.",
     .example = "tally engage card-processor",
     .operation = &tl_op_engagement,
     .words = "member",
     .options = node_only},
    {.name = "engagements",
     .usage = "",
     .summary = "list who is engaged by you, or needs to be",
     .more = "A member needs one if it has recorded on your debts and is not engaged. Check this "
             "before the ledger adopts rules 16.",
     .example = "tally engagements",
     .operation = &tl_op_engagements},
    TL_CMD_END};

/* Engagements and mandates between members. */
#include "commands.h"

#include "target_options.h"

const struct tl_cmd tl_mandate_commands[] = {
    {.name = "mandate",
     .usage = "[--party PARTY]",
     .summary = "list your mandates, and the proposals that wait",
     .example = "tally mandate",
     .operation = &tl_op_mandates},
    {.name = "mandate propose",
     .usage = "PARTY",
     .summary = "propose what a collector may do for an owner",
     .more =
         "PARTY is a member, or one of your guests. What you omit stays as it is agreed. Nothing "
         "changes until the other side accepts.",
     .example = "tally mandate propose north --settle-percent 80 --reports yes",
     .operation = &tl_op_mandate_propose,
     .words = "party"},
    {.name = "mandate accept",
     .usage = "PROPOSAL",
     .summary = "accept a proposed mandate",
     .more =
         "PROPOSAL is its number in the list. A first mandate counts at once, and a change from "
         "the next day.",
     .example = "tally mandate accept 412",
     .operation = &tl_op_mandate_accept,
     .words = "proposal"},
    {.name = "mandate end",
     .usage = "PARTY",
     .summary = "end a mandate from the next day, and any proposal",
     .example = "tally mandate end north",
     .operation = &tl_op_mandate_end,
     .words = "party"},
    {.name = "engage",
     .usage = "MEMBER [--end]",
     .summary = "let a processor or other service record on your debts",
     .more = "This covers every debt that you own or hold, and gives no right to read one. After "
             "--end, the member can still correct the payments that it received.",
     .example = "tally engage card-processor",
     .operation = &tl_op_engagement,
     .words = "member",
     .options = TL_OPTIONS(TL_OPT_TO)},
    {.name = "engagements",
     .usage = "",
     .summary = "list who is engaged by you, or needs to be",
     .more = "A member needs one if it has recorded on your debts and is not engaged.",
     .example = "tally engagements",
     .operation = &tl_op_engagements},
    TL_CMD_END};

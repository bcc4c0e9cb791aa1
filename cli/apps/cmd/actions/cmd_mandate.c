/* Mandates between an owner and its collector. */
#include "commands.h"

#include "tl/hosting.h"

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
    TL_CMD_END};

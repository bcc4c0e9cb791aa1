/* Schedules for groups and customers, the waiver of a late fee, and days off. */
#include "commands.h"
#include "target_options.h"

static const struct tl_hint hints[] = {{"schedule", "see: tally schedule list"},
                                       {"group", "tally schedule list has the groups"},
                                       {"new_name", "give another with --name"},
                                       {"policy", "add --policy; see: tally policy show"},
                                       {NULL, NULL}};

const struct tl_cmd tl_schedule_list_commands[] = {
    {.name = "schedule list",
     .usage = "",
     .summary = "list the schedules, and who follows which",
     .example = "tally schedule list",
     .operation = &tl_op_schedules},
    {.name = "schedule add",
     .usage = "LIKE [--name NAME]",
     .summary = "add a schedule for groups or customers",
     .more = "LIKE is gentle, pledge, no-reminders or standard. A gentle schedule never has a "
             "demand or an "
             "agency. The daily routine publishes it, and the Settings page changes its days.",
     .example = "tally schedule add gentle",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_schedule_add,
     .words = "like"},
    {.name = "schedule assign",
     .usage = "SCHEDULE [CUSTOMER...] [--group GROUP]",
     .summary = "give a group or customers a schedule",
     .more = "Open and later invoices follow it, without repeating a step. A customer's own "
             "schedule goes before its group's. An empty SCHEDULE removes it.",
     .example = "tally schedule assign Gentle --group Restaurants\n"
                "tally schedule assign Standard C-1042",
     .hints = hints,
     .operation = &tl_op_schedule_assign,
     .words = "schedule customers"},
    {.name = "fee waive",
     .usage = "INVOICE [AMOUNT]",
     .summary = "waive an invoice's fees",
     .more = "A monthly fee is charged again on its next date.",
     .example = "tally fee waive INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_fee_waive,
     .words = "case amount_minor"},
    {.name = "fee waive-wrong",
     .usage = "[--dry-run]",
     .summary = "waive all late fees that were not owed",
     .more =
         "Credit, a list or a corrected invoice has disproved them.  A fee that was paid becomes "
         "the customer's credit.  The entries are dated today.",
     .example = "tally fee waive-wrong --dry-run",
     .operation = &tl_op_wrong_fees_waive},
    {.name = "days-off",
     .usage = "",
     .summary = "list the coming days off and holidays",
     .example = "tally days-off",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_days_off},
    {.name = "days-off set",
     .usage = "FROM [UNTIL] [--remove]",
     .summary = "add or remove days without automatic messages",
     .more = "What falls due goes out on the next business day. Notices that the law dates, and "
             "answers to replies, do not wait.",
     .example = "tally days-off set 2027-12-24 2027-12-31",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_days_off_set,
     .words = "from until"},
    TL_CMD_END};

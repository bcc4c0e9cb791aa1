/* Reactivation campaigns. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_campaign_list_commands[] = {
    {.name = "campaign list",
     .usage = "",
     .summary = "show what each campaign recovered",
     .example = "tally campaign list",
     .operation = &tl_op_campaigns},
    {.name = "campaign start",
     .usage = "PERCENT [options]",
     .summary = "offer to settle charged-off debts",
     .more = "Each debt gets its offers 45 days apart, from the next day on.",
     .example = "tally campaign start 50 --min-days 180 --min-balance 100 --dry-run",
     .operation = &tl_op_campaign_start,
     .words = "percent",
     TL_BINDINGS(TL_RENAMED("min_balance_minor", "min-balance"),
                 TL_RENAMED("max_balance_minor", "max-balance"))},
    {.name = "campaign stop",
     .usage = "NAME",
     .summary = "send no more offers of a campaign",
     .example = "tally campaign stop 2027-03-01-at-50",
     .operation = &tl_op_campaign_stop,
     .words = "campaign"},
    TL_CMD_END};

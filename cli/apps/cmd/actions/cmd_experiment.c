/* Campaigns and experiments. */
#include "commands.h"

#include "tl/operations.h"

#include "target_options.h"

static const struct tl_hint hints[] = {{"experiment", "see: tally experiment list"},
                                       {"policy", "add --policy; see: tally schedule list"},
                                       {NULL, NULL}};

#define VALUES                                                                                     \
    "VARIES is hour, channel, wording, timing or calls. VALUE is what the trial arm gets: an "     \
    "hour, the channel to try first, an email's subject, the days of reminders, or the day of "    \
    "the call or none."

const struct tl_cmd tl_experiment_list_commands[] = {
    {.name = "experiment list",
     .usage = "",
     .summary = "list experiments, and what to try next",
     .example = "tally experiment list",
     .operation = &tl_op_experiments},
    {.name = "experiment plan",
     .usage = "VARIES [VALUE] [--share PERCENT]",
     .summary = "check an experiment, and say what it could detect",
     .more = VALUES,
     .example = "tally experiment plan hour 17",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_experiment_plan,
     .words = "varies value"},
    {.name = "experiment start",
     .usage = "VARIES [VALUE] [--share PERCENT]",
     .summary = "try a change on a share of customers",
     .more = VALUES " It runs for 30 days, and the daily routine gives its verdict a week later.",
     .example = "tally experiment start hour 17\n"
                "tally experiment start timing \"3, 10\" --share 30\n"
                "tally experiment start calls none",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_experiment_start,
     .words = "varies value"},
    {.name = "experiment stop",
     .usage = "NUMBER",
     .summary = "stop an experiment, without a verdict",
     .example = "tally experiment stop 1",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_experiment_stop,
     .words = "experiment"},
    {.name = "experiment adopt",
     .usage = "NUMBER",
     .summary = "give all customers a trial that worked better",
     .more = "The daily routine changes the setting, template or schedule.",
     .example = "tally experiment adopt 1",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_experiment_adopt,
     .words = "experiment"},
    {.name = "experiment arms",
     .usage = "NUMBER",
     .summary = "list each customer's arm, for an independent check",
     .more = "Arm 1 is the trial. tally-verify checks the CSV against an export of the ledger.",
     .example = "tally experiment arms 1 --csv",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_experiment_arms,
     .words = "experiment"},
    TL_CMD_END};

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

/* Describes `run`, which tally-send serves. */
#include "commands.h"
#include "send_options.h"

static const struct tl_opt options[] = {
    TL_OPT_SETTINGS,
    {"once", NULL, "do what is due now, and exit"},
    {"summary", NULL, "only print the summary as it would be now"},
    {"check", NULL, "only check the settings"},
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"config", "write them with: tally run setup"},
    {"data_dir", "run it on the node's machine, as root or as the node's user"},
    {NULL, NULL}};

const struct tl_cmd tl_run_commands[] = {
    {.name = "run",
     .usage = "[--once | --summary | --check]",
     .summary = "do the day's routine: files in, messages out, backup",
     .more = "Every few minutes, until it gets SIGTERM, it takes the files in the folder 'in', "
             "closes the days that are over, and sends what is due. On their days it writes debit "
             "and credit reporting files, makes the backup, and emails the staff a summary. The "
             "packages run it as the service tally-run@NAME. See docs/guides/routine.md.\n\n"
             "With --once, status 8 means that a job failed or needs a person.",
     .example = "tally run --once",
     .options = options,
     .hints = hints,
     .program = TL_SEND_PROGRAM},
    TL_CMD_END};

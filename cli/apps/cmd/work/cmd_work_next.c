/* Lists every open debt with its next step or its reason to wait. */
#include "commands.h"

#include "tl/worklist.h"

static const struct tl_opt options[] = {TL_BOOK_OPTIONS, TL_OPT_END};

static const struct tl_hint hints[] = {
    {"open_days", "to close them, run: tally day close --catch-up"},
    {"no_rule", "to see what each rule waits for, run: tally case why CASE"},
    {"set_aside", "their owner corrects the policy, and then runs: tally policy move"},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_work_next(call->ws, call->sink, why) : status;
}

const struct tl_cmd tl_work_next_commands[] = {
    {.name = "work next",
     .usage = "",
     .summary = "list every open debt with its next step or reason to wait",
     .more = "Lists the debts that you own or hold, earliest step first.  With --csv or --json,\n"
             "each row also says who takes the step, and which rule asks for it.",
     .example = "tally work next",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};

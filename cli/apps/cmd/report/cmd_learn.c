/* The commands that learn from the member's history, and show the predictions. */
#include "commands.h"

#include "tl/operations.h"

/* These read only the records. */

static const struct tl_hint hints[] = {{"untrained", "train with: tally learn"},
                                       {"currency", "choose one with --currency"},

                                       {NULL, NULL}};

const struct tl_cmd tl_learn_commands[] = {
    {.name = "learn",
     .usage = "[--history FILE]",
     .summary = "train on your history, and refresh the predictions",
     .more = "'tally run' trains once a week, and predicts each day. A model is used only where it "
             "beats a simple rule. In the file, customer is a number or a name, and paid is empty "
             "while the invoice is open. For the cash, see 'tally report forecast'.",
     .example = "tally learn --history paid-invoices.csv\n"
                "tally learn --connection books",
     .hints = hints,
     .operation = &tl_op_learn},
    {.name = "learn show",
     .usage = "",
     .summary = "show the methods in use, and how past forecasts did",
     .example = "tally learn show",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_learn_show},
    {.name = "learn scores",
     .usage = "[--case NUMBER | --customer NUMBER]",
     .summary = "list expected pay dates, risks and their reasons",
     .more = "An empty date means that payment is unlikely within 13 weeks. The risk is the chance "
             "of being over seven days late.",
     .example = "tally learn scores --csv",
     .hints = hints,
     .operation = &tl_op_learn_scores},
    {.name = "learn habits",
     .usage = "[--customer NUMBER]",
     .summary = "list how each customer pays",
     .example = "tally learn habits --customer C-17",
     .hints = hints,
     .operation = &tl_op_learn_habits},
    {.name = "learn models",
     .usage = "",
     .summary = "list the models that are kept, with their backtests",
     .example = "tally learn models --json",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_learn_models},
    {.name = "learn forget",
     .usage = "[--customer NUMBER]",
     .summary = "delete the past invoices that you loaded",
     .example = "tally learn forget --customer C-17",
     .hints = hints,
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_learn_forget},
    TL_CMD_END};

/* Facts about a debt that its messages wait for. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_facts_commands[] = {
    {.name = "facts",
     .usage = "[--client CLIENT] [--each]",
     .summary = "list the facts that consumer debts lack",
     .more = "docs/reference/debt-facts.md says what each fact holds back.",
     .example = "tally facts",
     .operation = &tl_op_fact_gaps},
    {.name = "facts answer",
     .usage = "[--client CLIENT | --case CASE] [options]",
     .summary = "answer for the missing facts of many debts, or of one",
     .more =
         "A client's kind of debt, the meaning of its due date and the date of its balances are "
         "remembered.",
     .example = "tally facts answer --kind medical --due-is-first yes",
     .operation = &tl_op_facts_answer},
    TL_CMD_END};

const struct tl_cmd tl_itemize_commands[] = {
    {.name = "itemize",
     .usage = "NUMBER TYPE DATE BALANCE [options]",
     .summary = "enter the itemization for a validation notice",
     .more =
         "TYPE is statement, charge_off, payment, transaction or judgment. The amounts must lead "
         "to a balance that the ledger has had since that date. It adds what followed.",
     .example = "tally itemize A-1001 charge_off 2026-03-31 3,400.00 --payments 250.00",
     .operation = &tl_op_itemization,
     .words = "case type itemized_on balance_minor",
     TL_BINDINGS(TL_RENAMED("interest_minor", "interest"), TL_RENAMED("fees_minor", "fees"),
                 TL_RENAMED("payments_minor", "payments"), TL_RENAMED("credits_minor", "credits"))},
    {.name = "time-limit",
     .usage = "NUMBER DATE",
     .summary = "set the last day to sue on a debt",
     .more =
         "For a state whose rule table has no statute of limitations. After that day the debt is "
         "time-barred.",
     .example = "tally time-limit A-1001 2029-03-31",
     .operation = &tl_op_time_limit,
     .words = "case until"},
    TL_CMD_END};

/* What a collector does during a call, and the collector's queue. */
#include "commands.h"

#include "call/operation.h"

/* Like the sender, these commands use the member's own reporting database. */

#define SENDS                                                                                      \
    .without = "approve", .options = TL_OPTIONS_NONE, TL_BINDINGS(TL_FIXED(TL_PURPOSE, "outbox"))

const struct tl_cmd tl_debit_script_commands[] = {
    {.name = "debit script",
     .usage = "CASE",
     .summary = "print the words for an authorization by phone",
     .more = "Record the answer with `tally debit authorize --type tel --recording ID`.",
     .example = "tally debit script INV-1001",
     .operation = &tl_op_debit_script,
     .options = TL_OPTIONS_NONE,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_work_queue_commands[] = {
    {.name = "work queue",
     .usage = "[LOGIN]",
     .summary = "list one person's callbacks and due calls",
     .example = "tally work queue chris",
     .operation = &tl_op_call_queue,
     .words = "staff",
     .options = TL_OPTIONS_NONE},
    {.name = "collectors",
     .usage = "",
     .summary = "show the assignment rules, and each collector's load",
     .example = "tally collectors",
     .operation = &tl_op_collectors,
     .options = TL_OPTIONS_NONE},
    {.name = "collectors rule",
     .usage = "TEAM [options]",
     .summary = "add a rule that gives accounts to a collector or team",
     .more = "The first rule that fits a person decides, and the team's collector with the fewest "
             "debts gets all of that person's. Accounts that have a collector stay there.",
     .example = "tally collectors rule ana,luis --language es\n"
                "tally collectors rule chris,dana,lee",
     .operation = &tl_op_collector_rule,
     .words = "team",
     .options = TL_OPTIONS_NONE,
     TL_BINDINGS(TL_RENAMED("least_owed_minor", "least-owed"))},
    {.name = "collectors remove",
     .usage = "RULE",
     .summary = "remove an assignment rule",
     .example = "tally collectors remove 2",
     .operation = &tl_op_collector_rule_remove,
     .words = "rule",
     .options = TL_OPTIONS_NONE},
    {.name = "collectors away",
     .usage = "LOGIN [--from DATE] [--until DATE]",
     .summary = "set or end a collector's absence",
     .example = "tally collectors away chris --until 2027-08-20",
     .operation = &tl_op_collector_away,
     .words = "staff",
     .options = TL_OPTIONS_NONE},
    {.name = "collectors assign",
     .usage = "",
     .summary = "assign the accounts that need a person now",
     .example = "tally collectors assign",
     .operation = &tl_op_collectors_assign,
     .options = TL_OPTIONS_NONE},
    {.name = "callback",
     .usage = "CASE TIME [--on DATE]",
     .summary = "set or move a debt's callback",
     .example = "tally callback INV-1001 14:30 --asked",
     .operation = &tl_op_callback,
     .words = "case time",
     .options = TL_OPTIONS_NONE},
    {.name = "callback cancel",
     .usage = "CASE",
     .summary = "cancel a debt's callback",
     .example = "tally callback cancel INV-1001",
     .operation = &tl_op_callback_cancel,
     .words = "case",
     .options = TL_OPTIONS_NONE},
    TL_CMD_END};

const struct tl_cmd tl_outbox_link_commands[] = {
    {.name = "outbox link",
     .usage = "CASE email|text",
     .summary = "send a debtor the link to pay online",
     .example = "tally outbox link INV-1001 text",
     .operation = &tl_op_pay_link,
     .words = "case by",
     SENDS},
    {.name = "outbox letter",
     .usage = "CASE LETTER",
     .summary = "send a letter that a debtor has asked for",
     .more = "LETTER is balance, validation_copy or verification.",
     .example = "tally outbox letter INV-1001 verification --documents INV-1001:1",
     .operation = &tl_op_letter,
     .words = "case letter",
     SENDS},
    TL_CMD_END};

/* What a collector does during a call, and the collector's queue. */
#include "commands.h"

#include "call/operation.h"

/* Like the sender, they use the member's own reporting database. */
static const struct tl_opt no_options[] = {TL_OPT_END};

#define SENDS                                                                                      \
    .without = "approve", .options = no_options, TL_BINDINGS(TL_FIXED(TL_PURPOSE, "outbox"))

const struct tl_cmd tl_debit_script_commands[] = {
    {.name = "debit script",
     .usage = "CASE",
     .summary = "print the words for an authorization by phone",
     .more = "Record the answer with `tally debit authorize --type tel --recording ID`.",
     .example = "tally debit script INV-1001",
     .operation = &tl_op_debit_script,
     .options = no_options,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_work_queue_commands[] = {
    {.name = "work queue",
     .usage = "[LOGIN]",
     .summary = "list one person's callbacks and due calls",
     .example = "tally work queue chris",
     .operation = &tl_op_call_queue,
     .words = "staff",
     .options = no_options},
    {.name = "callback",
     .usage = "CASE TIME [--on DATE]",
     .summary = "set or move a debt's callback",
     .example = "tally callback INV-1001 14:30 --asked",
     .operation = &tl_op_callback,
     .words = "case time",
     .options = no_options},
    {.name = "callback cancel",
     .usage = "CASE",
     .summary = "cancel a debt's callback",
     .example = "tally callback cancel INV-1001",
     .operation = &tl_op_callback_cancel,
     .words = "case",
     .options = no_options},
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

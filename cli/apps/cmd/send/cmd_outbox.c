/* The messages that go out next, and staff's own. */
#include "commands.h"

#include "call/operation.h"

/* Like the sender, these commands use the member's own reporting database. */

#define READS .options = TL_OPTIONS_NONE, TL_BINDINGS(TL_FIXED(TL_PURPOSE, "outbox"))
#define DECISION(OPERATION)                                                                        \
    .operation = &(OPERATION), .words = "message", .without = "version", READS

const struct tl_cmd tl_outbox_commands[] = {
    {.name = "outbox",
     .usage = "",
     .summary = "list the messages of today and the next 7 days",
     .more = "The other outbox commands take a message's id from --json, or the number of a debt "
             "that it is about.",
     .example = "tally outbox",
     .operation = &tl_op_outbox,
     .words = "",
     READS},
    {.name = "outbox show",
     .usage = "MESSAGE",
     .summary = "show a message as it will look",
     .example = "tally outbox show INV-1001",
     .operation = &tl_op_outbox_message,
     .words = "message",
     READS},
    {.name = "outbox edit",
     .usage = "MESSAGE TEXT [--subject TEXT]",
     .summary = "change the words of one message",
     .more =
         "The text replaces the greeting and the first paragraphs.  If an amount changes before "
         "the message goes out, it waits for you.",
     .example = "tally outbox edit INV-1001 \"Dear Pat, as we said on the phone:\"",
     .operation = &tl_op_outbox_edit,
     .words = "message text",
     .without = "version approve",
     READS},
    {.name = "outbox approve",
     .usage = "MESSAGE [--seen VERSION]",
     .summary = "approve a message as it is now",
     .more =
         "The approval holds for exactly the message that this command prints.  Give --seen the "
         "version from outbox show, and nothing is approved if the message has changed since.",
     .example = "tally outbox approve INV-1001",
     .operation = &tl_op_outbox_approve,
     .words = "message",
     .options = TL_OPTIONS_NONE,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "outbox"), TL_RENAMED("version", "seen"))},
    {.name = "outbox now",
     .usage = "MESSAGE",
     .summary = "send a message without waiting for its time",
     .more = "The law, the caps, opt-outs and the need for approval still apply.",
     .example = "tally outbox now INV-1001",
     .operation = &tl_op_outbox_now,
     .words = "message",
     .without = "version approve",
     READS},
    {.name = "outbox skip",
     .usage = "MESSAGE",
     .summary = "skip a message, or delete one of your own",
     .example = "tally outbox skip INV-1001",
     DECISION(tl_op_outbox_skip)},
    {.name = "outbox reset",
     .usage = "MESSAGE",
     .summary = "take back an edit, approval or planned skip",
     .example = "tally outbox reset INV-1001",
     DECISION(tl_op_outbox_reset)},
    {.name = "outbox write",
     .usage = "INVOICE|CUSTOMER [TEXT] [--subject TEXT]",
     .summary = "write an email of your own to a customer",
     .example = "tally outbox write C-17 \"Dear Pat, here is your statement.\" --statement",
     .operation = &tl_op_outbox_write,
     .words = "case text",
     .without = "files approve",
     READS},
    TL_CMD_END};

const struct tl_cmd tl_outbox_answer_commands[] = {
    {.name = "outbox answer",
     .usage = "REPLY TEXT",
     .summary = "answer a reply in its email thread",
     .example = "tally outbox answer 4f0c21ab \"Here is the invoice.\" --documents INV-1001:1",
     .operation = &tl_op_reply_answer,
     .words = "reply text",
     .without = "files approve subject",
     READS},
    {.name = "outbox approval",
     .usage = "none|demands|all",
     .summary = "choose which messages wait for approval",
     .example = "tally outbox approval demands",
     .operation = &tl_op_outbox_approval,
     .words = "approval",
     .options = TL_OPTIONS_NONE},
    {.name = "outbox thanks",
     .usage = "on|off",
     .summary = "choose whether payments get an email of thanks",
     .example = "tally outbox thanks on",
     .operation = &tl_op_outbox_thanks,
     .words = "thanks",
     .options = TL_OPTIONS_NONE},
    {.name = "skip",
     .usage = "CASE",
     .summary = "skip a debt's reminder, demand, offer or call",
     .more = "It skips what is due, or else the next one.  Later steps come in their time, also "
             "after a skipped demand.",
     .example = "tally skip INV-1001",
     .operation = &tl_op_step_skip,
     .words = "case",
     .options = TL_OPTIONS_NONE},
    TL_CMD_END};

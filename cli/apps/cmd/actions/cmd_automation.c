/* The commands of the gate: its holds, its switch, its overrides and its questions. */
#include "commands.h"

#include "call/operation.h"

#include "tl/operations.h"

static const struct tl_opt node_only[] = {TL_OPT_TO, TL_OPT_END};

const struct tl_cmd tl_automation_commands[] = {
    {.name = "automation",
     .usage = "[--each]",
     .summary = "list what holds automatic acts, and how to end it",
     .more = "docs/reference/holds.md has every cause.",
     .example = "tally automation",
     .operation = &tl_op_holds},
    {.name = "automation stop",
     .usage = "",
     .summary = "stop everything automatic at once",
     .more = "No message, charge, debit, credit report, referral, agreement or write to the books "
             "follows, and the routine closes no day.  Payments, opt-outs and disputes are still "
             "recorded.  The command works while the node is down.",
     .example = "tally automation stop",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_automation_switch,
     TL_BINDINGS(TL_FIXED("on", "false"))},
    {.name = "automation start",
     .usage = "",
     .summary = "let automatic acts go on after a stop",
     .example = "tally automation start",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_automation_switch,
     TL_BINDINGS(TL_FIXED("on", "true"))},
    {.name = "automation allow",
     .usage = "CAUSE --until DATE [--case CASE]",
     .summary = "let acts go on in spite of a hold, until a day",
     .more = "The member's records keep who allowed it, and when.",
     .example = "tally automation allow source_old --until 2027-03-12",
     .options = node_only,
     .operation = &tl_op_hold_override,
     .words = "cause"},
    {.name = "automation sign",
     .usage = "messages|money|reports",
     .summary = "sign a step of the checklist after a restore",
     .more = "`tally automation` shows what each step asks for, and the period that was lost.  The "
             "security log keeps who signed.  See docs/operate/restore.md.",
     .example = "tally automation sign reports",
     .options = TL_OPTIONS_NONE,
     .operation = &tl_op_restore_step_sign,
     .words = "step"},
    {.name = "automation dismiss",
     .usage = "CASE",
     .summary = "give up an entry that the ledger has not taken",
     .more = "It ends the hold fact_waits, for entries that the ledger denied or that have waited "
             "for a day.  First enter the fact again, if it is true.",
     .example = "tally automation dismiss INV-1042",
     .options = node_only,
     .operation = &tl_op_fact_dismiss,
     .words = "case"},
    {.name = "questions",
     .usage = "",
     .summary = "list where your books disagree with the payments",
     .more = "Nobody is asked to pay an invoice while its question is open.  See "
             "docs/concepts/position.md.",
     .example = "tally questions",
     .operation = &tl_op_books_questions},
    {.name = "answer",
     .usage = "NUMBER yes|no|undo [--kind KIND]",
     .summary = "answer a question about your books",
     .more =
         "For a payment, yes means that the books have it, so the invoice is owed as they say.  "
         "No means that it is not entered yet.  You can say so before the question is asked, "
         "which ends the hold books_doubt.  Undo takes such an answer back, until a later list "
         "changes the invoice.",
     .example = "tally answer INV-1042 no",
     .operation = &tl_op_books_answer,
     .words = "case answer"},
    TL_CMD_END};

/* Voids, due dates, promises and plans. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_void_commands[] = {
    {.name = "void",
     .usage = "INVOICE [--keep-payments]",
     .summary = "void an invoice that was issued in error",
     .more = "Nothing is owed on it afterward. What was paid on it becomes the customer's credit.",
     .example = "tally void INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_void,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_due_commands[] = {
    {.name = "due",
     .usage = "INVOICE DATE",
     .summary = "give an invoice a new due date",
     .more =
         "If the new date is not past, reminders start over from it. Fees that were charged stay.",
     .example = "tally due INV-1001 2026-04-30",
     .hints = tl_target_hints,
     .operation = &tl_op_due_date,
     .words = "case due_on"},
    {.name = "loan",
     .usage = "INVOICE --rate PERCENT --installments N --first DATE",
     .summary = "make an invoice a loan that is repaid in installments",
     .more = "The installments are level. Each has one period's interest on the principal that is "
             "left. Reminders ask only for installments that were missed.",
     .example = "tally loan L-1001 --rate 7.5 --installments 24 --first 2026-05-01",
     .hints = tl_target_hints,
     .operation = &tl_op_loan,
     .words = "case",
     TL_BINDINGS(TL_RENAMED("first_on", "first"))},
    TL_CMD_END};

const struct tl_cmd tl_promise_commands[] = {
    {.name = "promise",
     .usage = "NUMBER AMOUNT DATE",
     .summary = "record a promise to pay an amount by a date",
     .more = "A customer's promise is divided among the invoices as a payment would be. A later "
             "promise on an invoice replaces the earlier one.\n\nFor a node's inclusion "
             "commitments, see `tally promise verify` and `tally promise breach`.",
     .example = "tally promise INV-1001 500.00 2026-04-15",
     .hints = tl_target_hints,
     .operation = &tl_op_promise,
     .words = "case amount_minor pay_by"},
    {.name = "plan",
     .usage = "NUMBER --installments N --first DATE [--every PERIOD]",
     .summary = "record an agreed payment plan",
     .more = "The installments add up to the balance, without interest; the last one takes the "
             "rounding. A customer's plan covers all undisputed open invoices. Collection rests "
             "while the plan is kept.",
     .example = "tally plan C-204 --installments 6 --first 2026-04-01",
     .hints = tl_target_hints,
     .operation = &tl_op_plan,
     .words = "case",
     TL_BINDINGS(TL_RENAMED("first_on", "first"), TL_RENAMED("grace_days", "grace"))},
    TL_CMD_END};

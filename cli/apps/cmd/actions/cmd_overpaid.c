/* Debts that were paid twice or too much, and their refund. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_overpaid_commands[] = {
    {.name = "overpaid",
     .usage = "[--all]",
     .summary = "list the debts that were paid twice or too much",
     .more = "Each stays listed until its credit is refunded or applied.",
     .example = "tally overpaid",
     .operation = &tl_op_overpayments,
     .words = ""},
    {.name = "overpaid refund",
     .usage = "INVOICE [AMOUNT]",
     .summary = "refund an overpayment, to the card if it came by one",
     .more = "If the last payment came through the card processor, the portal sends the money back "
             "that way. Otherwise the command records that you have paid it back, and moves no "
             "money. With an amount, it refunds only if that is still the amount to refund.",
     .example = "tally overpaid refund INV-1001",
     .operation = &tl_op_overpayment_refund,
     .words = "case amount_minor"},
    TL_CMD_END};

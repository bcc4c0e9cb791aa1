/* Payments and credit. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_pay_commands[] = {
    {.name = "pay",
     .usage = "NUMBER AMOUNT [--date DATE] [--ref REF]",
     .summary = "record a payment on an invoice or from a customer",
     .more =
         "NUMBER is an invoice's or a customer's. A customer's payment covers the next "
         "installment of a plan, then the oldest undisputed invoices; the rest becomes "
         "credit.\n\nA payment that the bank, the API or a list has shown counts once. Where that "
         "is not certain, the command asks. To undo a wrong link, repeat it with --again.",
     .example = "tally pay INV-1001 500.00 --ref CHK-2041",
     .hints = tl_target_hints,
     .operation = &tl_op_pay,
     .words = "case amount_minor",
     TL_BINDINGS(NOT_IN_LIST)},
    {.name = "pay reverse",
     .usage = "NUMBER [AMOUNT] --reason REASON [--ref REF]",
     .summary = "reverse a payment that bounced or was entered in error",
     .more = "If several payments fit, the command lists them. A payment is reversed on all of "
             "its invoices, whichever one you name. Here --ref is the payment's reference.",
     .example = "tally pay reverse INV-1001 --ref CHK-2041 --reason bounced",
     .hints = tl_target_hints,
     .operation = &tl_op_pay_reverse,
     .words = "case amount_minor",
     TL_BINDINGS(TL_RENAMED("payment", "ref"),
                 TL_SWITCH("payment", NULL, "not-personal",
                           "not needed: the reference is on the ledger already"))},
    {.name = "credit",
     .usage = "NUMBER AMOUNT [--reason REASON] [--ref REF]",
     .summary = "lower an invoice, or give a customer a credit memo",
     .more =
         "Type the amount without a minus sign. What exceeds the invoice becomes the customer's "
         "credit. A credit memo stays credit until you use `tally customer apply` or `tally "
         "customer refund`.\n\nYou need not enter a credit memo that the next list will bring. "
         "If you do, give its number with --ref; it counts once.",
     .example = "tally credit INV-1001 100.00 --reason returned_goods --ref CM-17",
     .hints = tl_target_hints,
     .operation = &tl_op_credit,
     .words = "case amount_minor",
     TL_BINDINGS(NOT_IN_LIST)},
    {.name = "credit undo",
     .usage = "NUMBER [--credit REF]",
     .summary = "undo a credit, a credit memo or a credited deduction",
     .more = "The amount is owed again, unless a list has shown the decrease.",
     .example = "tally credit undo INV-1001 --credit CM-17",
     .hints = tl_target_hints,
     .operation = &tl_op_credit_undo,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_write_off_commands[] = {
    {.name = "write-off",
     .usage = "INVOICE [AMOUNT]",
     .summary = "write off an invoice, or a part of it, as a loss",
     .more = "Nobody is asked for the amount again, and later money is a recovery. Book it in your "
             "accounting system too; it counts once.",
     .example = "tally write-off INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_write_off,
     .words = "case amount_minor",
     TL_BINDINGS(NOT_IN_LIST)},
    {.name = "write-off undo",
     .usage = "INVOICE [--write-off REF]",
     .summary = "undo a write-off",
     .more = "The amount is owed again, unless a list has shown the decrease.",
     .example = "tally write-off undo INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_write_off_undo,
     .words = "case"},
    TL_CMD_END};

const struct tl_cmd tl_customer_apply_commands[] = {
    {.name = "customer apply",
     .usage = "CUSTOMER [INVOICE...] [--amount AMOUNT]",
     .summary = "apply a customer's credit to invoices",
     .more = "Without invoices, the credit goes to the oldest undisputed ones. The customer's net "
             "balance does not change.",
     .example = "tally customer apply C-204 INV-1007",
     .hints = tl_target_hints,
     .operation = &tl_op_credit_apply,
     .words = "customer invoices"},
    {.name = "customer refund",
     .usage = "NUMBER [AMOUNT] [--ref REF]",
     .summary = "record that a customer's credit was paid out",
     .more = "Without an amount, all credit is refunded. The command records the refund; it moves "
             "no money.",
     .example = "tally customer refund C-204 75.00 --ref CHK-9001",
     .hints = tl_target_hints,
     .operation = &tl_op_refund,
     .words = "case amount_minor"},
    {.name = "customer refund-undo",
     .usage = "NUMBER [--refund REF]",
     .summary = "undo a refund that was recorded by mistake",
     .more = "The customer has the credit again. For a refund that a bank file has, use `tally "
             "bank undo`.",
     .example = "tally customer refund-undo C-204 --refund CHK-9001",
     .hints = tl_target_hints,
     .operation = &tl_op_refund_undo,
     .words = "case"},
    TL_CMD_END};

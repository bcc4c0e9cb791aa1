/* Suits. */
#include "commands.h"
#include "send/send_options.h"
#include "target_options.h"

const struct tl_cmd tl_suit_commands[] = {
    {.name = "suit",
     .usage = "NUMBER",
     .summary = "show what speaks for a suit, and how far it has come",
     .example = "tally suit A-1001",
     .operation = &tl_op_suit,
     .words = "case"},
    {.name = "suit record",
     .usage = "NUMBER STEP [AMOUNT] [options]",
     .summary = "approve a suit, or record what the court did",
     .more = "STEP is military, residence, approve, filed, served, answered, hearing, costs, "
             "judgment, garnishment, renewed, satisfied or dismissed. A judgment replaces the "
             "balance. Costs are owed only once a judgment awards them. Garnished money is a "
             "payment.",
     .example = "tally suit record A-1001 judgment 3,400.00 --costs 185 --rate 5",
     .operation = &tl_op_suit_record,
     .words = "case step amount_minor",
     TL_BINDINGS(TL_RENAMED("interest_minor", "interest"), TL_RENAMED("fees_minor", "fees"),
                 TL_RENAMED("costs_minor", "costs"))},
    TL_CMD_END};

const struct tl_cmd tl_suit_packet_commands[] = {
    {.name = "suit packet",
     .usage = "NUMBER FILE",
     .summary = "write a debt's packet for an attorney, as one PDF",
     .more =
         "It has the statement of account, a draft affidavit, the notices, the documents and the "
         "dossier.",
     .example = "tally suit packet A-1001 packet.pdf",
     TL_TAKES(2, 2, "an account number and a file"),
     .program = TL_SEND_PROGRAM},
    {.name = "suit refer",
     .usage = "",
     .summary = "refer the debts whose legal notice has run out",
     .more = "Each gets its packet as a document. With exactly one law firm among the members and "
             "guests, it is offered to that firm. The routine runs this every day.",
     .example = "tally suit refer",
     .program = TL_SEND_PROGRAM},
    TL_CMD_END};

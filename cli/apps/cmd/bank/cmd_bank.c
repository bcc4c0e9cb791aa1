/* tally bank, and the commands of its inbox. */
#include "commands.h"

#include "actions/target_options.h"
#include "base/mem.h"
#include "call/operation.h"

#include "tl/bank.h"

static const struct tl_hint hints[] = {
    {"accept", "download the file again; if its entries are right, add --accept"},
    {"account", "give --account only with a file that names none"},
    {"aside", "when you have dealt with it, run: tally bank aside ENTRY"},
    {"currency", "give --currency a code such as USD or EUR"},
    {"date_order", "give --dates mdy or --dates dmy"},
    {"deductions", "see: tally deduction list"},
    {"entry", "see: tally bank inbox, or tally bank list"},
    {"fee", "if a bank kept a part of the payment, add --fee with that amount, such as 25.00"},
    {"files", "name the bank's files: tally bank FILE..."},
    {"finish", "run tally bank first"},
    {"gap", "download the missing days, and run tally bank on them"},
    {"inbox", "see: tally bank inbox"},
    {"kind", "give --advice with a payer's remittance advice, and only with that"},
    {"layout", "see docs/reference/matching.md"},
    {"listed", "name the invoice or customer with --in-list if it was, or else with --not-in-list"},
    {"new_account", "if customers pay into that account, add --accept this once"},
    {"no_payment", "correct the balance with your next list, then run: tally bank aside ENTRY"},
    {"partial", ("for one check of a deposit, name the payment with --same-as; for another part, "
                 "undo the payment's entry, and assign what stays with --rest-aside")},
    {"payer", "to remember one, undo the entry and assign it with --payer 'WORDS'"},
    {"rate", "for a debt in another currency, add --rate, or give its amount: INV-1001=542.10USD"},
    {"records", "run it on the node's machine, or see docs/reference/databases.md"},
    {"rest_aside", "name another invoice, or add --rest-aside"},
    {"return", "name its payments with --same-as REF,REF, or their entry from: tally bank list"},
    {"rule", "see: tally bank ignore"},
    {"same_as", "name the recorded payments in it with --same-as REF,REF and no invoice for them; "
                "for other money, add --again"},
    {"sheet", "name one with --sheet"},
    {"targets", "for example: tally bank assign ENTRY INV-1001 INV-1002=250.00"},
    {"undo", "to decide it again, run: tally bank undo ENTRY"},
    {"unlisted", "if it is new money, assign it without --in-list; if the ledger has it already, "
                 "set it aside with --as recorded"},
    {NULL, NULL}};

/* ---- files ---- */

static const struct tl_opt options[] = {
    {"dry-run", NULL, "show what would be posted, but record nothing; works without a node"},
    {"accept", NULL, "post a file that is held"},
    {"advice", NULL, "the tables say what payments are for, and are no money"},
    {"layout", "FILE", "your bank's positions in lockbox files; they are remembered"},
    {"account", "NAME", "the account, for files that name none"},
    {"currency", "CODE", "for files that state none (default: that of your debts)"},
    {"dates", "ORDER", "mdy or dmy, for a table whose dates can be read both ways"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one with the table)"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status bank(struct tl_call *call, struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    const char *dates = tl_opt_value(args, "dates");
    const struct tl_bank_request request = {.files = args->word,
                                            .file_count = args->words,
                                            .account = tl_opt_value(args, "account"),
                                            .currency = tl_opt_value(args, "currency"),
                                            .sheet = tl_opt_value(args, "sheet"),
                                            .date_order = (char)(dates != NULL ? dates[0] : 0),
                                            .kind = tl_opt_given(args, "advice") ? TL_KIND_ADVICE
                                                                                 : TL_KIND_UNSAID,
                                            .layout = tl_opt_value(args, "layout"),
                                            .accept = tl_opt_given(args, "accept"),
                                            .dry_run = tl_opt_given(args, "dry-run")};

    if (dates != NULL && strcmp(dates, "mdy") != 0 && strcmp(dates, "dmy") != 0)
        return tl_why_field(why, TL_ERR_USAGE, "date_order", "'%s' is not an order of dates",
                            dates);
    return tl_bank(call->ws, &request, call->sink, why);
}

/* ---- decisions ---- */

static const struct tl_opt ignore_options[] = {
    {"remove", NULL, "remove the rule; what it has set aside stays so"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static enum tl_status ignore(struct tl_call *call, struct tl_why *why)
{
    const struct tl_bank_rule_request request = {.words = call->args.word[0],
                                                 .remove = tl_opt_given(&call->args, "remove")};

    return tl_bank_rule(call->ws, &request, call->sink, why);
}

/* ---- the commands ---- */

const struct tl_cmd tl_bank_commands[] = {
    {.name = "bank",
     .usage = "[FILE...] [--dry-run] [options]",
     .summary = "post the payments in your bank's files",
     .more =
         "FILE is camt.052, .053 or .054, MT940, BAI2, OFX, QFX, a NACHA return file, or the\n"
         "bank's CSV or workbook.  The command posts each receipt whose invoice is certain,\n"
         "reverses returned payments, and keeps the rest in an inbox, which every run tries\n"
         "again.  Files may overlap: nothing posts twice.  See docs/guides/bank-files.md.\n\n"
         "A lockbox file, an X12 820, a NACHA file of credits and Stripe's payout report are "
         "advice:\n"
         "they post nothing until the bank's entry is there.  See docs/reference/matching.md.\n\n"
         "If a file cannot be read, nothing is recorded.  Status 8 means that a file was held,\n"
         "or that the contract denied or flagged an entry.",
     .example = "tally bank statement.xml\ntally bank --advice remittance.xlsx",
     .options = options,
     .hints = hints,
     TL_TAKES(0, TL_ARGS_MAX, ""),
     .act = bank},
    {.name = "bank inbox",
     .usage = "[options]",
     .summary = "list the bank entries that need a person",
     .example = "tally bank inbox",
     .hints = hints,
     .operation = &tl_op_bank_inbox,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "bank assign",
     .usage = "ENTRY (--candidate N | TARGET[=AMOUNT]...) [options]",
     .summary = "post an entry of the inbox",
     .more =
         "TARGET is an invoice or a customer.  Without an amount it takes what it owes, and the\n"
         "last one takes the rest.  For a return, name the entry of its payment, or the invoice\n"
         "or customer that was paid; several if it covers several payments.  The rest is the\n"
         "bank's fee.",
     .example = "tally bank assign 3f9a12c4 --candidate 1\n"
                "tally bank assign 3f9a12c4 INV-1001 INV-1002=250.00\n"
                "tally bank assign 3f9a12c4 INV-1001 --fee 25.00 --rate 1.0842",
     .hints = hints,
     .operation = &tl_op_bank_assign,
     .words = "entry targets",
     .without = "currency",
     TL_BINDINGS(TL_RENAMED("fee_minor", "fee"), NOT_IN_LIST, TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "bank aside",
     .usage = "ENTRY [--as REASON] [options]",
     .summary = "take an entry out of the inbox without posting it",
     .example = "tally bank aside 3f9a12c4 --as refunded",
     .hints = hints,
     .operation = &tl_op_bank_set_aside,
     .words = "entry",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "bank ignore",
     .usage = "[WORDS [--remove]] [options]",
     .summary = "set aside all credits with these words, such as interest",
     .more =
         "Without words, the command lists the rules.  A credit that also names a customer or an\n"
         "invoice waits in the inbox.  A rule also covers spending that only equals a receipt.",
     .example = "tally bank ignore 'TRANSFER FROM SAVINGS'",
     .options = ignore_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = ignore},
    {.name = "bank undo",
     .usage = "ENTRY [options]",
     .summary = "reverse a wrong match, and put the entry in the inbox",
     .example = "tally bank undo 3f9a12c4",
     .hints = hints,
     .operation = &tl_op_bank_undo,
     .words = "entry",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "bank list",
     .usage = "[--since DATE] [--until DATE] [options]",
     .summary = "list receipts and returns, and where each went",
     .example = "tally bank list --since 2026-09-01 --csv",
     .hints = hints,
     .operation = &tl_op_bank_entries,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "advice list",
     .usage = "[options]",
     .summary = "list the remittance advice that is stored",
     .example = "tally advice list",
     .operation = &tl_op_advice,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "advice remove",
     .usage = "ID [options]",
     .summary = "remove advice that no receipt has used",
     .example = "tally advice remove 3f9a12c4",
     .operation = &tl_op_advice_remove,
     .words = "advice",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "deduction list",
     .usage = "[options]",
     .summary = "list what payers have taken off their invoices",
     .example = "tally deduction list",
     .operation = &tl_op_deductions,
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "deduction answer",
     .usage = "INVOICE credit|dispute|collect [options]",
     .summary = "give a deduction up, dispute it, or ask for it",
     .more = "Until then it stays owed, and the invoice gets no reminder and no fee.",
     .example = "tally deduction answer INV-1002 credit",
     .hints = tl_target_hints,
     .operation = &tl_op_deduction_answer,
     .words = "case answer",
     TL_BINDINGS(NOT_IN_LIST)},
    TL_CMD_END};

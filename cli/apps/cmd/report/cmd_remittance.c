/* tally remittance. */
#include "commands.h"

#include "tl/operations.h"
#include "tl/remittance.h"

static const struct tl_opt options[] = {
    {"month", "YYYY-MM", "the month (default: the last one that is closed on the ledger)"},
    {"with", "MEMBER", "only the statement with this agency, creditor or guest; or all"},
    {"currency", "CODE", "only the statement in this currency"},
    {"record", NULL, "record that you sent the remittance, or that you received it"},
    {"invoice-paid", "AMOUNT", "agency: record the total received on the month's invoice so far"},
    {"bank-ref", "TEXT", "the reference of the transfer or check; it goes on the ledger"},
    {"not-personal", NULL, "the bank reference only looks like personal data"},
    TL_BOOK_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"month", "choose the month with --month YYYY-MM"},
    {"with", "name one with --with MEMBER, or all with --with all; see: tally members"},
    {"bank_ref", "add --record or --invoice-paid"},
    {"record", "add --record"},
    {"invoice_paid", "check --invoice-paid"},
    {"invoices", "choose one with --currency"},
    {"not_over", "it ends when its last day is closed; see: tally day close --help"},
    {"not_personal", "if it is not, add --not-personal"},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_remittance_request request = {
        .month = tl_opt_value(&call->args, "month"),
        .with = tl_opt_value(&call->args, "with"),
        .currency = tl_opt_value(&call->args, "currency"),
        .record = tl_opt_given(&call->args, "record"),
        .invoice_paid = tl_opt_value(&call->args, "invoice-paid"),
        .bank_ref = tl_opt_value(&call->args, "bank-ref"),
        .not_personal = tl_opt_given(&call->args, "not-personal")};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_remittance(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_remittance_commands[] = {
    {.name = "remittance",
     .usage = "[--month YYYY-MM] [--with MEMBER] [--record]",
     .summary = "show or record a month between agency and creditor",
     .more =
         "The statement has the month's payments, the commission, and what the agency remits and\n"
         "invoices.  Both sides get the same figures.  --csv gives the payments.\n\n"
         "With --record, the agency records that it sent the money, or the creditor that it\n"
         "received it.  The first of the two settles the month.  A repeat has no effect.",
     .example = "tally remittance --month 2026-03\n"
                "tally remittance --with acme --record --bank-ref W-2291",
     .options = options,
     .hints = hints,
     .act = act},
    {.name = "trust",
     .usage = "[--month YYYY-MM] [--balance AMOUNT]",
     .summary = "tie an agency's trust money to the bank at a month's end",
     .example = "tally trust --month 2026-03 --balance 12,480.15",
     .operation = &tl_op_trust,
     .words = ""},
    TL_CMD_END};

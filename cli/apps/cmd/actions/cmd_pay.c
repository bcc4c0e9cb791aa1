/* Payments and credit. */
#include "commands.h"
#include "target_options.h"

#define LISTED_OPTIONS                                                                             \
    {"in-list", NULL, "a list of open items has already shown it"},                                \
    {                                                                                              \
        "not-in-list", NULL, "no list has shown it"                                                \
    }

static enum tl_pay_listed listed_read(const struct tl_target_reader *r)
{
    if (tl_arg_switch(r, "in-list"))
        return TL_PAY_LISTED_YES;
    return tl_arg_switch(r, "not-in-list") ? TL_PAY_LISTED_NO : TL_PAY_LISTED_UNKNOWN;
}

static const struct tl_opt pay_options[] = {
    {"method", "HOW", "check, transfer, card, cash, direct_debit or other (default)"},
    LISTED_OPTIONS,
    TL_AGAIN_OPTION,
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_pay(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_pay_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2},
                                "an invoice or customer number, and an amount")};

    request.amount = tl_arg_amount(&r, 1);
    request.method = tl_arg_choice(&r, tl_arg_value(&r, "method"), &tl_pay_method_names);
    request.again = tl_arg_switch(&r, "again");
    request.listed = listed_read(&r);
    return tl_arg_done(&r) ? tl_pay(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_pay = {
    .name = "pay",
    .usage = "NUMBER AMOUNT [--date DATE] [--ref REF]",
    .summary = "record a payment on an invoice or from a customer",
    .more = "NUMBER is an invoice's or a customer's. A customer's payment covers the next "
            "installment of a plan, then the oldest undisputed invoices; the rest becomes "
            "credit.\n\nIf a list of open items has an unexplained decrease or a credit row that "
            "could be this payment, the "
            "command asks, whatever the date, so that it does not count twice.",
    .example = "tally pay INV-1001 500.00 --ref CHK-2041",
    .options = pay_options,
    .hints = tl_target_hints,
    .act = act_pay};

static const struct tl_opt pay_reverse_options[] = {
    {"reason", "REASON", "bounced, error, chargeback or unauthorized"},
    {"paid-on", "DATE", "the day of the payment"},
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_pay_reverse(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_pay_reverse_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 2}, "an invoice or customer number")};

    request.amount = tl_arg_amount(&r, 1);
    request.paid_on = tl_arg_day(&r, tl_arg_value(&r, "paid-on"));
    request.reason = tl_arg_choice(&r, tl_arg_value(&r, "reason"), &tl_reversal_words);
    if (r.status == TL_OK && !tl_arg_switch(&r, "reason"))
        return tl_failed(why, TL_ERR_USAGE, "add --reason bounced, or --reason error",
                         "a reversal needs a reason");
    return tl_arg_done(&r) ? tl_pay_reverse(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_pay_reverse = {
    .name = "pay reverse",
    .usage = "NUMBER [AMOUNT] --reason REASON [--ref REF]",
    .summary = "reverse a payment that bounced or was entered in error",
    .more = "If several payments fit, the command lists them. Name the customer to reverse a "
            "payment that went to several invoices. Here --ref is the payment's reference.",
    .example = "tally pay reverse INV-1001 --ref CHK-2041 --reason bounced",
    .options = pay_reverse_options,
    .hints = tl_target_hints,
    .act = act_pay_reverse};

static const struct tl_opt credit_options[] = {
    {"reason", "REASON", "goodwill (default), returned_goods or insurance"},
    LISTED_OPTIONS,
    TL_AGAIN_OPTION,
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_credit(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_credit_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2},
                                "an invoice or customer number, and an amount")};

    request.amount = tl_arg_amount(&r, 1);
    request.reason = tl_arg_choice(&r, tl_arg_value(&r, "reason"), &tl_adjust_reason_names);
    request.listed = listed_read(&r);
    request.again = tl_arg_switch(&r, "again");
    return tl_arg_done(&r) ? tl_give_credit(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_credit = {
    .name = "credit",
    .usage = "NUMBER AMOUNT [--reason REASON] [--ref REF]",
    .summary = "lower an invoice, or give a customer a credit memo",
    .more = "Type the amount without a minus sign. What exceeds the invoice becomes the customer's "
            "credit. A credit memo stays credit until you use `tally customer apply` or `tally "
            "customer refund`.\n\nYou need not enter a credit memo that the next list will bring. "
            "If you do, give its number with --ref; it counts once.",
    .example = "tally credit INV-1001 100.00 --reason returned_goods --ref CM-17",
    .options = credit_options,
    .hints = tl_target_hints,
    .act = act_credit};

static const struct tl_opt customer_apply_options[] = {
    {"amount", "AMOUNT", "how much to apply (default: as much as possible)"},
    TL_AGAIN_OPTION,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_customer_apply(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_credit_use_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, TL_ARGS_MAX}, "a customer number")};

    request.amount.text = tl_arg_value(&r, "amount");
    request.invoices = call->args.word + 1;
    request.invoice_count = call->args.words - 1u;
    request.again = tl_arg_switch(&r, "again");
    return tl_arg_done(&r) ? tl_apply_credit(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_customer_apply = {
    .name = "customer apply",
    .usage = "CUSTOMER [INVOICE...] [--amount AMOUNT]",
    .summary = "apply a customer's credit to invoices",
    .more = "Without invoices, the credit goes to the oldest undisputed ones. The customer's net "
            "balance does not change.",
    .example = "tally customer apply C-204 INV-1007",
    .options = customer_apply_options,
    .hints = tl_target_hints,
    .act = act_customer_apply};

static const struct tl_opt customer_refund_options[] = {
    TL_AGAIN_OPTION, TL_KIND_OPTIONS, TL_CURRENCY_OPTION, TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_customer_refund(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_credit_use_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 2}, "an invoice or customer number")};

    request.amount = tl_arg_amount(&r, 1);
    request.again = tl_arg_switch(&r, "again");
    return tl_arg_done(&r) ? tl_refund_credit(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_customer_refund = {
    .name = "customer refund",
    .usage = "NUMBER [AMOUNT] [--ref REF]",
    .summary = "record that a customer's credit was paid out",
    .more = "Without an amount, all credit is refunded. The command records the refund; it moves "
            "no money.",
    .example = "tally customer refund C-204 75.00 --ref CHK-9001",
    .options = customer_refund_options,
    .hints = tl_target_hints,
    .act = act_customer_refund};

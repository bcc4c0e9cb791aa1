/* Voids, due dates, promises and plans. */
#include "commands.h"
#include "target_options.h"

static const struct tl_opt void_options[] = {
    {"keep-payments", NULL, "leave its payments on it, and give no credit"},
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_void(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_void_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 1}, "an invoice number")};

    request.keep_payments = tl_arg_switch(&r, "keep-payments");
    return tl_arg_done(&r) ? tl_void(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_void = {
    .name = "void",
    .usage = "INVOICE [--keep-payments]",
    .summary = "void an invoice that was issued in error",
    .more = "Nothing is owed on it afterward. What was paid on it becomes the customer's credit.",
    .example = "tally void INV-1001",
    .options = void_options,
    .hints = tl_target_hints,
    .act = act_void};

static const struct tl_opt due_options[] = {TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_due(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_due_date_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2}, "an invoice number and a date")};

    request.due_on = tl_arg_day(&r, call->args.word[1]);
    return tl_arg_done(&r) ? tl_due_date(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_due = {
    .name = "due",
    .usage = "INVOICE DATE",
    .summary = "give an invoice a new due date",
    .more =
        "If the new date is not past, reminders start over from it. Fees that were charged stay.",
    .example = "tally due INV-1001 2026-04-30",
    .options = due_options,
    .hints = tl_target_hints,
    .act = act_due};

static const struct tl_opt promise_options[] = {TL_KIND_OPTIONS, TL_CURRENCY_OPTION,
                                                TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_promise(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_promise_to_pay_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){3, 3},
                                "an invoice or customer number, an amount and a date")};

    request.amount = tl_arg_amount(&r, 1);
    request.pay_by = tl_arg_day(&r, call->args.word[2]);
    return tl_arg_done(&r) ? tl_promise_to_pay(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_promise = {
    .name = "promise",
    .usage = "NUMBER AMOUNT DATE",
    .summary = "record a promise to pay an amount by a date",
    .more = "A customer's promise is divided among the invoices as a payment would be. A later "
            "promise on an invoice replaces the earlier one.\n\nFor a node's inclusion "
            "commitments, see `tally promise verify` and `tally promise breach`.",
    .example = "tally promise INV-1001 500.00 2026-04-15",
    .options = promise_options,
    .hints = tl_target_hints,
    .act = act_promise};

static const struct tl_opt plan_options[] = {
    {"installments", "N", "how many (1 to 120)"},
    {"first", "DATE", "when the first is due"},
    {"every", "PERIOD", "month (default), week or two-weeks"},
    {"grace", "DAYS", "how late an installment may be (default: 0)"},
    TL_KIND_OPTIONS,
    TL_CURRENCY_OPTION,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_plan(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_payment_plan_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){1, 1}, "an invoice or customer number")};
    int64_t count = 0;
    int64_t grace = 0;

    request.first_on = tl_arg_day(&r, tl_arg_value(&r, "first"));
    request.every = tl_arg_choice(&r, tl_arg_value(&r, "every"), &tl_plan_every_words);
    if (r.status == TL_OK)
        r.status = tl_opt_between(&call->args, "installments",
                                  (struct tl_bounds){1, TL_DEAL_PARTS_MAX}, 0, &count);
    if (r.status == TL_OK)
        r.status =
            tl_opt_between(&call->args, "grace", (struct tl_bounds){0, UINT8_MAX}, 0, &grace);
    if (r.status == TL_OK && (count == 0 || !request.first_on.given))
        return tl_failed(why, TL_ERR_USAGE, NULL, "a plan needs --installments N and --first DATE");
    request.installments = (uint32_t)count;
    request.grace_days = (uint8_t)grace;
    return tl_arg_done(&r) ? tl_payment_plan(call->ws, &request, call->sink, why) : r.status;
}

const struct tl_cmd tl_cmd_plan = {
    .name = "plan",
    .usage = "NUMBER --installments N --first DATE [--every PERIOD]",
    .summary = "record an agreed payment plan",
    .more = "The installments add up to the balance, without interest; the last one takes the "
            "rounding. A customer's plan covers all undisputed open invoices. Collection rests "
            "while the plan is kept.",
    .example = "tally plan C-204 --installments 6 --first 2026-04-01",
    .options = plan_options,
    .hints = tl_target_hints,
    .act = act_plan};

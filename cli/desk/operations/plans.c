/* Describes the policy's menu, changes to a running plan, and its automatic payments. */
#include "input.h"

#include "tl/debits.h"
#include "tl/offers.h"

const struct tl_operation tl_op_plan_show = {
    TL_LOOKUP("get_plan", tl_plan_show, TL_PARAMS(TL_CASE_PARAM), &tl_plan_show_shape),
    .summary = "Get a debt's running plan, and the offers of its menu"};
const struct tl_operation tl_op_plan_end = {
    TL_ACTION("end_plan", tl_plan_end, TL_PARAMS(TL_CASE_PARAM, TL_ENTRY_PARAMS)),
    .unit = TL_UNIT_AGREEMENT, .summary = "End a running plan",
    .about = "It ends for all of its invoices, and does not count as broken. Collection goes on."};
const struct tl_operation tl_op_autopay_stop = {
    TL_ACTION("stop_automatic_payments", tl_debit_revoke,
              TL_PARAMS(TL_TARGET_PARAMS, TL_ENTRY_PARAMS)),
    .unit = TL_UNIT_AGREEMENT, .summary = "Stop automatic payments by debit or card"};

static const struct tl_param change_params[] = {
    TL_CASE_PARAM,
    TL_AMOUNT_PARAM("each installment; the last is what is left", true),
    TL_PARAM("first_on", "when the first one is due", DAY, .required = true),
    TL_PARAM("every", "how often; default: month", WORD, .words = &tl_plan_every_words),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status change(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    static const enum tl_step steps[] = {[TL_PLAN_MONTHLY] = TL_STEP_MONTH,
                                         [TL_PLAN_WEEKLY] = TL_STEP_WEEK,
                                         [TL_PLAN_BIWEEKLY] = TL_STEP_FORTNIGHT};
    const struct tl_offer_request request = {.target = tl_in_target(in),
                                             .change = true,
                                             .amount = tl_in_amount(in),
                                             .step = steps[tl_in_word(in, "every")],
                                             .first_on = tl_in_day(in, "first_on")};

    return tl_offer_take(ws, &request, sink, why);
}

const struct tl_operation tl_op_plan_change = {
    TL_ACTION("change_plan", change, change_params), .unit = TL_UNIT_AGREEMENT,
    .summary = "Replace a running plan with another",
    .about = "It covers all of the plan's invoices. A plan for one debt is checked against the "
             "policy's menu."};

static enum tl_status move(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_plan_move_request request = {tl_in_target(in), tl_in_day(in, "due_on")};

    return tl_plan_move(ws, &request, sink, why);
}

const struct tl_operation tl_op_plan_move = {
    TL_ACTION("move_plan_payment", move,
              TL_PARAMS(TL_CASE_PARAM,
                        TL_PARAM("due_on", "the payment's new day", DAY, .required = true),
                        TL_ENTRY_PARAMS)),
    .unit = TL_UNIT_AGREEMENT, .summary = "Move a plan's next payment to a later day",
    .about = "It moves on all of the plan's invoices."};

static const struct tl_param authorize_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("account", "a routing number and an account number, or an IBAN; default: as stored",
             TEXT, .max = 80),
    TL_PARAM("savings", "it is a savings account", FLAG),
    TL_PARAM("holder", "the account's holder; default: the debtor", TEXT),
    TL_AMOUNT_PARAM("of one debit; default: the next installment", false),
    TL_PARAM("varies", "a debit may be larger, after a notice", FLAG),
    TL_PARAM("first_on", "earlier installments are not debited; default: the day of signing", DAY),
    TL_PARAM("type", "ppd, web or ccd; core or b2b; default: by the debt", TEXT, .max = 8),
    TL_PARAM("mandate", "the reference of a SEPA mandate", TEXT),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status authorize(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_debit_authorize_request request = {.target = tl_in_target(in),
                                                       .amount = tl_in_amount(in),
                                                       .varies = tl_in_flag(in, "varies"),
                                                       .first_on = tl_in_day(in, "first_on"),
                                                       .account = tl_in_text(in, "account"),
                                                       .savings = tl_in_flag(in, "savings"),
                                                       .holder = tl_in_text(in, "holder"),
                                                       .type = tl_in_text(in, "type"),
                                                       .mandate = tl_in_text(in, "mandate")};

    return tl_debit_authorize(ws, &request, sink, why);
}

const struct tl_operation tl_op_debit_authorize = {
    TL_CHANGE("authorize_debits", authorize, authorize_params, &tl_action_shape, TL_MAY_VAULT),
    .unit = TL_UNIT_AGREEMENT, .summary = "Record that a debtor authorizes debits of installments"};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_debit_list_request request = {.since = tl_in_day(in, "since")};

    return tl_debit_list(ws, &request, sink, why);
}

const struct tl_operation tl_op_debits = {
    TL_LOOKUP("list_debits", list,
              TL_PARAMS(TL_PARAM("since", "the first settlement day; default: 60 days ago", DAY)),
              &tl_debit_list_shape),
    .summary = "List debits with their states, and ACH return rates"};
const struct tl_operation tl_op_debit_cancel = {
    TL_CHANGE("cancel_debit", tl_debit_cancel,
              TL_PARAMS(TL_PARAM("id", "of a debit, a batch or a file", TEXT, .required = true)),
              &tl_debit_list_shape, 0),
    .summary = "Record that the bank does not execute a debit or a file",
    .about = "This does not reach the bank. The installments are due again."};

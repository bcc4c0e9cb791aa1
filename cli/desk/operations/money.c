/* Describes payments, credit and terms. */
#include "input.h"

#include "actions/undoable.h"

#include "base/today.h"

#include "tl/agency.h"
#include "tl/bank.h"
#include "tl/entry.h"
#include "tl/write_off.h"

#define INVOICES_MAX 100

#define AGAIN_PARAM                                                                                \
    TL_PARAM("again", "without a reference: record a second one with the same day and amount", FLAG)
#define LISTED_PARAM                                                                               \
    TL_PARAM("in_list", "a list of open items has already shown it; needed if one may have", FLAG, \
             .field = "listed")

/* A request that brings a reference of the server's is a new one anyway. */
static bool again(const struct tl_arguments *in)
{
    return tl_in_flag(in, "again") && (in->ref == NULL || tl_in(in, "ref") != NULL);
}

void tl_operation_follow_up(struct tl_workspace *ws, const struct tl_json *row)
{
    const struct tl_pay_request paid = {
        .target.on = {.given = true, .days = (int32_t)tl_json_get_int(row, "paid_on")}};

    if (tl_json_get(row, "paid_on") != NULL)
        tl_bank_follow_payment(ws, &paid);
    else
        tl_bank_follow_return(ws);
}

/* The bank's entry may wait in the inbox.  `paid` is NULL for a reversal or a refund. */
static enum tl_status followed(struct tl_workspace *ws, const struct tl_arguments *in,
                               const struct tl_pay_request *paid, enum tl_status status)
{
    struct tl_json *row = tl_json_object();

    if (paid != NULL)
        tl_json_set_int(row, "paid_on", paid->target.on.given ? paid->target.on.days : tl_today());
    if (status == TL_OK && in->follow_ups != NULL)
        tl_json_add(in->follow_ups, tl_json_keep(row));
    else if (status == TL_OK)
        tl_operation_follow_up(ws, row);
    tl_json_free(row);
    return status;
}

static const struct tl_param pay_params[] = {
    TL_TARGET_PARAMS,
    TL_AMOUNT_PARAM("what was paid", true),
    TL_CURRENCY_PARAM,
    TL_PARAM("method", "how it was paid; default: other", WORD, .words = &tl_pay_method_names),
    TL_ENTRY_PARAMS,
    LISTED_PARAM,
    TL_PARAM("same_as", "the recorded payment that it is; several have commas between them", TEXT),
    TL_PARAM("again", "it is another payment than those that are recorded", FLAG,
             .field = "paid_before"),
    TL_PARAM_END};

static enum tl_status pay(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_pay_request request = {.target = tl_in_target(in),
                                           .amount = tl_in_amount(in),
                                           .method = tl_in_word(in, "method"),
                                           .listed = tl_in_listed(in),
                                           .again = tl_in_flag(in, "again"),
                                           .same_as = tl_in_text(in, "same_as"),
                                           .candidates = in->candidates};

    return followed(ws, in, &request, tl_pay(ws, &request, sink, why));
}

const struct tl_operation tl_op_pay = {
    TL_ACTION("record_payment", pay, pay_params), .unit = TL_UNIT_RECEIPT,
    .summary = "Record a payment",
    .about = "A customer's payment covers the next installment of a plan, then the oldest "
             "undisputed invoices. The rest becomes credit."};

static const struct tl_param reverse_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("reason", "why it is reversed", WORD, .words = &tl_reversal_words, .required = true),
    TL_PARAM("payment", "the payment's reference", TEXT, .max = TL_EXT_REF_MAX, .field = "ref"),
    TL_AMOUNT_PARAM("the payment's whole amount", false),
    TL_CURRENCY_PARAM,
    TL_PARAM("paid_on", "the day of the payment", DAY),
    TL_DATE_PARAM,
    TL_PARAM("again", "it is another return than any that the bank or the card processor reports",
             FLAG, .field = "returned"),
    TL_PARAM_END};

static enum tl_status reverse(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_pay_reverse_request request = {.target = tl_in_target(in),
                                             .amount = tl_in_amount(in),
                                             .paid_on = tl_in_day(in, "paid_on"),
                                             .reason = tl_in_word(in, "reason"),
                                             .again = tl_in_flag(in, "again")};

    request.target.ref = tl_in_text(in, "payment");
    request.target.not_personal = true; /* it must be on the ledger already */
    return followed(ws, in, NULL, tl_pay_reverse(ws, &request, sink, why));
}

const struct tl_operation tl_op_pay_reverse = {
    TL_ACTION("reverse_payment", reverse, reverse_params), .unit = TL_UNIT_RECEIPT,
    .summary = "Reverse a payment that bounced or was entered in error",
    .about = "`payment`, `amount_minor` and `paid_on` choose the payment. They must leave one. It "
             "is reversed on all of its invoices."};

static const char *credit_reason(size_t index)
{
    return index == TL_ADJUST_GOODWILL || index == TL_ADJUST_ERROR ||
                   index == TL_ADJUST_RETURNED_GOODS || index == TL_ADJUST_INSURANCE
               ? tl_name_of(&tl_adjust_reason_names, (uint8_t)index)
               : NULL;
}

static const struct tl_param credit_params[] = {
    TL_TARGET_PARAMS,
    TL_AMOUNT_PARAM("the credit, above zero", true),
    TL_CURRENCY_PARAM,
    TL_PARAM("reason", "why it is given; default: goodwill", WORD, .word_at = credit_reason,
             .max = UINT8_MAX),
    TL_ENTRY_PARAMS,
    LISTED_PARAM,
    AGAIN_PARAM,
    TL_PARAM_END};

static enum tl_status credit(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_credit_request request = {.target = tl_in_target(in),
                                              .amount = tl_in_amount(in),
                                              .reason = tl_in_word(in, "reason"),
                                              .listed = tl_in_listed(in),
                                              .again = again(in)};

    return tl_give_credit(ws, &request, sink, why);
}

const struct tl_operation tl_op_credit = {TL_ACTION("give_credit", credit, credit_params),
                                          .summary =
                                              "Lower an invoice, or give a customer a credit memo"};

static const struct tl_param invoice =
    TL_PARAM("invoice", "an account number", TEXT, .max = TL_NAME_MAX);
static const struct tl_param apply_params[] = {
    TL_CUSTOMER_PARAM,
    TL_PARAM("invoices", "in order; default: the oldest undisputed first", LIST,
             .element = &invoice, .max = INVOICES_MAX),
    TL_AMOUNT_PARAM("how much to apply; default: as much as possible", false),
    TL_CURRENCY_PARAM,
    TL_ENTRY_PARAMS,
    AGAIN_PARAM,
    TL_PARAM_END};

static enum tl_status apply(struct tl_workspace *ws, const struct tl_arguments *in,
                            struct tl_sink *sink, struct tl_why *why)
{
    const char *invoices[INVOICES_MAX];
    const struct tl_credit_use_request request = {.target = tl_in_target(in),
                                                  .amount = tl_in_amount(in),
                                                  .invoices = invoices,
                                                  .invoice_count =
                                                      tl_json_count(tl_in(in, "invoices")),
                                                  .again = again(in)};

    for (size_t i = 0; i < request.invoice_count; i++)
        invoices[i] = tl_json_chars(tl_json_at(tl_in(in, "invoices"), i));
    return tl_apply_credit(ws, &request, sink, why);
}

const struct tl_operation tl_op_credit_apply = {TL_ACTION("apply_credit", apply, apply_params),
                                                .summary = "Apply a customer's credit to invoices"};

static const struct tl_param refund_params[] = {
    TL_TARGET_PARAMS,  TL_AMOUNT_PARAM("default: all credit", false),
    TL_CURRENCY_PARAM, TL_ENTRY_PARAMS,
    AGAIN_PARAM,       TL_PARAM_END};

static enum tl_status refund(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_credit_use_request request = {
        .target = tl_in_target(in), .amount = tl_in_amount(in), .again = again(in)};

    return followed(ws, in, NULL, tl_refund_credit(ws, &request, sink, why));
}

const struct tl_operation tl_op_refund = {TL_ACTION("record_refund", refund, refund_params),
                                          .summary = "Record that credit was paid out"};

#define UNDO_PARAMS(NAME)                                                                          \
    TL_PARAMS(TL_TARGET_PARAMS, TL_CURRENCY_PARAM,                                                 \
              TL_PARAM(NAME, "its reference, or # and its record's number; default: the last one", \
                       TEXT, .max = TL_EXT_REF_MAX))

static enum tl_status money_undo(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const bool of_refund = in->operation == &tl_op_refund_undo;
    const struct tl_money_undo request = {tl_in_target(in), of_refund,
                                          tl_in_text(in, of_refund ? "refund" : "credit")};

    return tl_money_undo(ws, &request, sink, why);
}

const struct tl_operation tl_op_credit_undo = {
    TL_ACTION("undo_credit", money_undo, UNDO_PARAMS("credit")),
    .summary = "Undo a credit, a credit memo or a credited deduction",
    .about = "A deduction then waits for an answer again."};
const struct tl_operation tl_op_refund_undo = {
    TL_ACTION("undo_refund", money_undo, UNDO_PARAMS("refund")),
    .summary = "Undo a refund that was recorded by mistake",
    .about = "It is undone on all of the invoices whose credit it took."};

static const struct tl_param write_off_params[] = {
    TL_CASE_PARAM,
    TL_AMOUNT_PARAM("default: all that is owed, or what the list that closed it took off", false),
    TL_ENTRY_PARAMS,
    LISTED_PARAM,
    AGAIN_PARAM,
    TL_PARAM_END};

static enum tl_status write_off(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_write_off_request request = {.target = tl_in_target(in),
                                                 .amount = tl_in_amount(in),
                                                 .listed = tl_in_listed(in),
                                                 .again = tl_in_flag(in, "again")};

    return tl_write_off(ws, &request, sink, why);
}

const struct tl_operation tl_op_write_off = {
    TL_ACTION("write_off_invoice", write_off, write_off_params),
    .summary = "Write off an invoice, or a part of it",
    .about = "The amount becomes a loss. Later money is a recovery."};

static const struct tl_param write_off_undo_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("write_off", "its reference; default: the last one", TEXT, .max = TL_EXT_REF_MAX),
    TL_PARAM_END};

static enum tl_status write_off_undo(struct tl_workspace *ws, const struct tl_arguments *in,
                                     struct tl_sink *sink, struct tl_why *why)
{
    struct tl_write_off_undo_request request = {tl_in_target(in), tl_in_text(in, "write_off")};

    request.target.not_personal = true; /* the reference is on the ledger already */
    return tl_write_off_undo(ws, &request, sink, why);
}

const struct tl_operation tl_op_write_off_undo = {
    TL_ACTION("undo_write_off", write_off_undo, write_off_undo_params),
    .summary = "Undo a write-off"};

/* ---- terms ---- */

static const struct tl_param void_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("keep_payments",
             "leave its payments on it; default: they become the customer's credit", FLAG),
    TL_ENTRY_PARAMS, TL_PARAM_END};

static enum tl_status make_void(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_void_request request = {tl_in_target(in), tl_in_flag(in, "keep_payments")};

    return tl_void(ws, &request, sink, why);
}

const struct tl_operation tl_op_void = {TL_ACTION("void_invoice", make_void, void_params),
                                        .summary = "Void an invoice that was issued in error"};

static enum tl_status due(struct tl_workspace *ws, const struct tl_arguments *in,
                          struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_due_date_request request = {tl_in_target(in), tl_in_day(in, "due_on")};

    return tl_due_date(ws, &request, sink, why);
}

const struct tl_operation tl_op_due_date = {
    TL_ACTION("change_due_date", due,
              TL_PARAMS(TL_CASE_PARAM,
                        TL_PARAM("due_on", "the new due date", DAY, .required = true),
                        TL_ENTRY_PARAMS)),
    .summary = "Give an invoice a new due date"};

static const struct tl_param loan_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("rate", "the interest in percent a year, such as 7.5", TEXT, .max = 12,
             .required = true),
    TL_PARAM("installments", "how many installments, up to 360", NUMBER, .min = 1,
             .max = TL_SCHEDULE_ROWS_MAX, .required = true),
    TL_PARAM("first_on", "when the first is due", DAY, .required = true),
    TL_PARAM("every", "how often; default: month", WORD, .words = &tl_plan_every_words),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status loan(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_loan_request request = {tl_in_target(in), tl_in_text(in, "rate"),
                                            (uint32_t)tl_in_number(in, "installments"),
                                            tl_in_day(in, "first_on"), tl_in_word(in, "every")};

    return tl_loan(ws, &request, sink, why);
}

const struct tl_operation tl_op_loan = {TL_ACTION("record_loan", loan, loan_params),
                                        .summary = "Record a loan's installments"};

static const struct tl_param promise_params[] = {
    TL_TARGET_PARAMS,  TL_AMOUNT_PARAM("what was promised", true),
    TL_CURRENCY_PARAM, TL_PARAM("pay_by", "the promised day", DAY, .required = true),
    TL_ENTRY_PARAMS,   TL_PARAM_END};

static enum tl_status promise(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_promise_to_pay_request request = {tl_in_target(in), tl_in_amount(in),
                                                      tl_in_day(in, "pay_by")};

    return tl_promise_to_pay(ws, &request, sink, why);
}

const struct tl_operation tl_op_promise = {TL_ACTION("record_promise", promise, promise_params),
                                           .summary = "Record a promise to pay"};

static const struct tl_param plan_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("installments", "how many installments, up to 120", NUMBER, .min = 1,
             .max = TL_DEAL_PARTS_MAX, .required = true),
    TL_PARAM("first_on", "when the first is due", DAY, .required = true),
    TL_PARAM("every", "how often; default: month", WORD, .words = &tl_plan_every_words),
    TL_PARAM("grace_days", "how many days late an installment may be; default: 0", NUMBER,
             .max = UINT8_MAX),
    TL_CURRENCY_PARAM,
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status plan(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_payment_plan_request request = {
        .target = tl_in_target(in),
        .installments = (uint32_t)tl_in_number(in, "installments"),
        .first_on = tl_in_day(in, "first_on"),
        .every = tl_in_word(in, "every"),
        .grace_days = (uint8_t)tl_in_number(in, "grace_days")};

    return tl_payment_plan(ws, &request, sink, why);
}

const struct tl_operation tl_op_plan = {
    TL_ACTION("record_plan", plan, plan_params), .summary = "Record an agreed payment plan",
    .about = "The installments add up to the balance, without interest."};

static const struct tl_param settle_params[] = {
    TL_CASE_PARAM,     TL_AMOUNT_PARAM("what the consumer agreed to pay", false),
    TL_CURRENCY_PARAM, TL_PARAM("pay_by", "the agreed day", DAY),
    TL_ENTRY_PARAMS,   TL_PARAM_END};

static enum tl_status settle(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_settle_request request = {tl_in_target(in), tl_in_amount(in),
                                              tl_in_day(in, "pay_by")};

    return tl_settle(ws, &request, sink, why);
}

const struct tl_operation tl_op_settle = {
    TL_ACTION("record_settlement", settle, settle_params),
    .summary = "Record an agreement to settle a debt for less",
    .about = "Without an amount and a day, the consumer accepts the open offer."};

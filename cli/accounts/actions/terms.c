/* Changes what is owed when: a void, a due date, a promise, a plan. */
#include "booked.h"
#include "collectible.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"

#include "tl/arrangement.h"
#include "tl/deadlines.h"
#include "tl/write_off.h"

/* The credit note that leaves what was paid as credit, or 0.  The contract books the interest up to
 * its day first, but not past the open business day. */
static int64_t void_credit(struct tl_action_session *a)
{
    const struct tl_case *c = &a->debt[0].c;
    const int32_t on = a->on <= a->book->closed_on ? a->on : a->book->closed_on + 1;
    const int64_t paid = tl_act_put_in(a);

    if (paid <= 0)
        return 0;
    if (c->segments.count != 0 && a->on < c->accrued_on)
        tl_act_fail(a, TL_ERR_USAGE, "on",
                    "interest is booked past that day; give the void a later date");
    return paid + tl_case_net(c) + tl_case_pending(c, on);
}

/* An upheld dispute cancels only the rest, so "unchanged" would hide that what was paid stays. */
static void check_canceled(struct tl_action_session *a)
{
    char money[TL_MONEY_TEXT];
    int64_t kept;

    if (tl_db_number(a->book->db,
                     "SELECT count(*) FROM leaf WHERE case_id = ? AND type = 'CANCEL_DEBT' AND"
                     " void = 0",
                     TL_VALUES(TL_ID_TEXT(&a->debt[0].c.id)), 0) > 0)
        return;
    kept = tl_act_put_in(a) + tl_case_net(&a->debt[0].c);
    if (kept > 0)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "'%s' is already canceled, and the %s that was paid stays on it; if that is "
                    "owed back, give the customer a credit",
                    a->debt[0].number, tl_act_money(money, a, kept));
}

enum tl_status tl_void(struct tl_workspace *ws, const struct tl_void_request *request,
                       struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = {.type = TL_ENTRY_CANCEL_DEBT, .what = "void"};
    const struct tl_case *c;
    struct tl_action_session a;
    int64_t credit = 0;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    (void)tl_act_amount(&a, &(struct tl_amount){0}, false);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    c = &a.debt[0].c;
    tl_act_name(&a, "void", 0);
    /* Without the void, the credit note alone would be wrong. */
    if (c->owner != a.self)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "only the creditor can void an invoice");
    if (tl_case_ended(c) && c->stage != TL_STAGE_PAID && c->stage != TL_STAGE_CANCELLED)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "the debt has ended: it is %s",
                    tl_name_of(&tl_stage_names, c->stage));
    if (c->stage != TL_STAGE_CANCELLED && c->principal_charged_minor == 0 && tl_case_net(c) < 0)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL,
                    "'%s' is a credit, not an invoice, and a void would not take it back",
                    a.debt[0].number);
    if (!request->keep_payments && c->stage != TL_STAGE_CANCELLED)
        credit = void_credit(&a);
    else if (!request->keep_payments)
        check_canceled(&a);
    if (credit > 0)
        tl_act_add(
            &a, (struct tl_act_step){0, TL_ENTRY_ADJUSTMENT, "credit note", .amount_minor = credit},
            &(struct tl_body_adjustment){.reason = TL_ADJUST_RETURNED_GOODS,
                                         .amount_minor = -credit});
    tl_act_add(&a, step,
               c->stage == TL_STAGE_CANCELLED ? NULL : &(struct tl_body_cancel){TL_CANCEL_ERROR});
    if (!tl_case_ended(c))
        tl_act_void_memo(&a, credit > 0 ? tl_act_put_in(&a) : 0);
    return tl_act_end(&a, sink);
}

enum tl_status tl_due_date(struct tl_workspace *ws, const struct tl_due_date_request *request,
                           struct tl_sink *sink, struct tl_why *why)
{
    const int32_t due_on = request->due_on.days;
    struct tl_action_session a;
    enum tl_status status;
    bool has_fees;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    (void)tl_act_amount(&a, &(struct tl_amount){0}, false);
    if (!request->due_on.given)
        tl_act_fail(&a, TL_ERR_USAGE, "due_on", "a due date is needed");
    if (a.status == TL_OK && due_on < a.debt[0].c.opened_on)
        tl_act_fail(&a, TL_ERR_USAGE, "due_on", "that date is before the invoice's own");
    tl_act_name(&a, "due", due_on);
    if (a.status == TL_OK)
        tl_act_add(&a,
                   (struct tl_act_step){0, TL_ENTRY_DUE_DATE, "due date", .due = request->due_on},
                   a.debt[0].c.due_on == due_on ? NULL : &(struct tl_body_reage){due_on});
    has_fees = a.status == TL_OK && a.debt[0].c.fees > 0;
    status = tl_act_end(&a, sink);
    if (status == TL_OK && has_fees)
        tl_deadlines_follow(ws); /* waives the fees that the old date caused */
    return status;
}

/* After a payment, the same words promise new money, unless they are dated before it. */
static bool is_promised(const struct tl_action_session *a, const struct tl_case *c,
                        const struct tl_body_promise *body)
{
    return c->promise_on == body->pay_by_on && c->promise_minor == body->amount_minor &&
           (c->paid_minor <= c->promise_base_minor || a->on < c->paid_on);
}

static bool is_left_out(const struct tl_act_debt *debt)
{
    return debt->share == 0 && tl_act_owes(debt) && debt->c.disputes.count == 0 &&
           debt->c.promise_on == TL_DATE_NONE;
}

/* Staff may believe that a customer's promise keeps all reminders back. */
static void tell_left_out(const struct tl_action_session *a)
{
    const char *first = NULL;
    size_t count = 0;

    for (size_t i = 0; i < a->debts; i++)
        if (is_left_out(&a->debt[i]) && count++ == 0)
            first = a->debt[i].number;
    if (count == 1)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "the amount does not reach '%s', so the promise does not pause its reminders",
                first);
    else if (count > 1)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "the amount does not reach '%s' and %zu more, so the promise does not pause their "
                "reminders",
                first, count - 1u);
}

enum tl_status tl_promise_to_pay(struct tl_workspace *ws,
                                 const struct tl_promise_to_pay_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_act_step step = {
        .type = TL_ENTRY_PROMISE_TO_PAY, .what = "promise", .due = request->pay_by};
    char money[TL_MONEY_TEXT];
    struct tl_action_session a;
    int64_t amount;
    int64_t left = 0;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_EITHER, why);
    amount = tl_act_amount(&a, &request->amount, true);
    if (!request->pay_by.given || request->pay_by.days < a.on)
        tl_act_fail(&a, TL_ERR_USAGE, "pay_by", "a promise needs a date that is not in the past");
    tl_act_name(&a, "promise", amount + request->pay_by.days);
    if (a.status == TL_OK && a.whole) {
        left = tl_act_divide(&a, amount);
    } else if (a.status == TL_OK) {
        a.debt[0].share = amount;
        left = amount - tl_case_owed(&a.debt[0].c, request->pay_by.days - 1);
    }
    if (left > 0)
        tl_act_fail(&a, TL_ERR_REFUSED, "amount", "'%s' owes only %s%s", tl_act_target_name(&a),
                    tl_act_money(money, &a, amount - left), a.whole ? " that is undisputed" : "");
    for (; step.debt < a.debts; step.debt++) {
        const struct tl_case *c = &a.debt[step.debt].c;
        const struct tl_body_promise body = {a.debt[step.debt].share, request->pay_by.days};

        step.amount_minor = body.amount_minor;
        if (body.amount_minor <= 0)
            continue;
        tl_act_check_collectible(&a, &a.debt[step.debt]);
        tl_act_add(&a, step, is_promised(&a, c, &body) ? NULL : &body);
    }
    tl_act_check_once(&a, step.type);
    if (a.status == TL_OK && a.whole)
        tell_left_out(&a);
    return tl_act_end(&a, sink);
}

/* ---- plans ---- */

struct term_planner {
    struct tl_body_plan_interest body;
    uint32_t periods;
    int64_t sum[TL_DEAL_PARTS_MAX];
    int64_t round_ups; /* so many more shares may be rounded up, for the installment to be right */
};

static void accept_plan(struct tl_action_session *a, size_t debt)
{
    tl_act_add(a, (struct tl_act_step){.debt = debt, .type = TL_ENTRY_PLAN_ACCEPT},
               &(union tl_body){0});
}

/* If the contract denied the new offer, an acceptance would take this one.  A customer's offers are
 * tried first instead, so that all of its shares go in one envelope. */
static bool has_older_offer(const struct tl_action_session *a, size_t debt)
{
    return !a->whole && a->debt[debt].c.deal == TL_DEAL_PLAN_OFFERED;
}

/* Sends what is planned, and plans the acceptances that had to wait for that. */
static void accept_later(struct tl_action_session *a)
{
    const size_t sent = a->steps;

    tl_act_send(a);
    for (size_t i = 0; i < sent; i++) {
        tl_mem_free(a->step[i].bytes);
        a->step[i].bytes = NULL;
        if (has_older_offer(a, a->step[i].debt) && a->step[i].outcome != TL_STEP_DENIED)
            accept_plan(a, a->step[i].debt);
    }
}

static bool is_repeat(struct tl_action_session *a, size_t debt)
{
    return a->debt[debt].c.deal == TL_DEAL_PLAN &&
           tl_act_has_ref(a, debt, TL_ENTRY_PLAN_ACCEPT, a->ref);
}

/* Of a repeated request, it is as it was then. */
static int64_t principal_of(struct tl_action_session *a, size_t debt)
{
    const struct tl_case *c = &a->debt[debt].c;

    return tl_case_balance(c) + (is_repeat(a, debt) ? tl_deal_met(c) : 0);
}

/* A share that is rounded down has its rest in the last installment.  A
 * repeat rounds as the first request did, although some of its debts may be paid by now. */
static bool rounds_down(struct tl_action_session *a, size_t debt, struct term_planner *p)
{
    const int64_t minor = p->body.principal_minor;

    if (a->status != TL_OK || minor % p->body.parts == 0)
        return false;
    if (is_repeat(a, debt))
        return tl_act_has_ref(a, debt, TL_ENTRY_PLAN_OFFER, a->ref);
    return --p->round_ups < 0 && minor > p->body.parts;
}

static void add_rounded_down(struct tl_action_session *a, struct tl_act_step step,
                             struct term_planner *p)
{
    const struct tl_body_plan_interest *terms = &p->body;
    const struct tl_body_plan body = {terms->principal_minor / terms->parts,
                                      terms->parts,
                                      terms->step,
                                      terms->grace_days,
                                      terms->first_on,
                                      terms->expires_on};

    for (uint32_t i = 0; i < terms->parts; i++)
        p->sum[i] += body.amount_minor;
    p->sum[terms->parts - 1u] += terms->principal_minor % terms->parts;
    step.type = TL_ENTRY_PLAN_OFFER;
    tl_act_add(a, step, &body);
}

static void plan_debt(struct tl_action_session *a, size_t debt, struct term_planner *p)
{
    const struct tl_case *c = &a->debt[debt].c;
    struct tl_act_step step = {debt, TL_ENTRY_PLAN_OFFER_INTEREST, "plan",
                               .amount_minor = tl_case_balance(c), .due = {true, p->body.first_on}};
    const bool repeat = is_repeat(a, debt);
    struct tl_plan_row row;
    struct tl_plan plan = {0};

    p->body.principal_minor = principal_of(a, debt);
    if (!repeat && (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT))
        tl_act_fail(a, TL_ERR_CONFLICT, NULL, "'%s' already has a plan or settlement",
                    a->debt[debt].number);
    else if (!repeat && a->on < tl_today() &&
             a->on < c->paid_on) /* it would count for the plan too */
        tl_act_fail(a, TL_ERR_USAGE, "on",
                    "'%s' has a payment after that day; record a plan for the rest, with a date "
                    "that is not before the payment",
                    a->debt[debt].number);
    tl_act_check_collectible(a, &a->debt[debt]);
    if (c->segments.count != 0)
        tl_act_fail(a, TL_ERR_REFUSED, "interest",
                    "interest runs on '%s', so fixed installments would not add up to it; record a "
                    "promise for each payment, or settle for a fixed amount",
                    a->debt[debt].number);
    if (tl_plan_init(&plan, p->body.principal_minor, 0, p->periods, p->body.parts) != TL_OK)
        tl_act_fail(a, TL_ERR_USAGE, "installments", "the balance cannot be divided like that");
    if (rounds_down(a, debt, p)) {
        add_rounded_down(a, step, p);
    } else {
        while (a->status == TL_OK && tl_plan_next(&plan, &row))
            p->sum[row.number - 1u] += row.payment_minor;
        tl_act_add(a, step, &p->body);
    }
    if (!has_older_offer(a, debt))
        accept_plan(a, debt);
}

static void list_installments(struct tl_action_session *a, const struct term_planner *p)
{
    a->installments = tl_json_array();
    for (uint32_t i = 0; a->status == TL_OK && i < p->body.parts; i++) {
        struct tl_json *row = tl_json_object();
        int32_t due_on = TL_DATE_NONE;

        if (tl_plan_due_on(&due_on, p->body.first_on, p->periods, i) != TL_OK)
            tl_act_fail(a, TL_ERR_USAGE, "first_on", "the plan would end too late");
        TL_SET(row, TL_INT("installment", i + 1), TL_STR("due_on", TL_DATE(due_on)),
               TL_INT("amount_minor", p->sum[i]), TL_INT("currency", a->currency));
        tl_json_add(a->installments, row);
    }
}

/* Why a customer's plan leaves the debt out, or NULL.  Its notices would not have the share. */
static const char *kept_apart(const struct tl_action_session *a, const struct tl_case *c)
{
    if (a->whole && c->disputes.count > 0)
        return "is disputed";
    return a->whole && c->holder != a->self ? "is with an agency" : NULL;
}

static int64_t count_round_ups(struct tl_action_session *a, uint32_t parts)
{
    int64_t rests = 0;

    for (size_t i = 0; a->status == TL_OK && i < a->debts; i++)
        if (tl_act_owes(&a->debt[i]) && kept_apart(a, &a->debt[i].c) == NULL)
            rests += principal_of(a, i) % parts;
    return parts > 0 ? (rests + parts - 1) / parts : 0;
}

static void plan_debts(struct tl_action_session *a, struct term_planner *p)
{
    p->round_ups = count_round_ups(a, p->body.parts);
    for (size_t i = 0; a->status == TL_OK && i < a->debts; i++) {
        const struct tl_act_debt *debt = &a->debt[i];

        if (tl_case_net(&debt->c) < 0 && a->whole)
            tl_warn(tl_workspace_listener(a->ws), NULL,
                    "the plan does not count the credit on '%s'", debt->number);
        else if (tl_act_owes(debt) && kept_apart(a, &debt->c) != NULL)
            tl_warn(tl_workspace_listener(a->ws), NULL, "'%s' %s, and not in the plan",
                    debt->number, kept_apart(a, &debt->c));
        else if (tl_act_owes(debt))
            plan_debt(a, i, p);
    }
    if (a->steps == 0)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "'%s' owes nothing that a plan could cover",
                    tl_act_target_name(a));
}

static size_t count_owing(const struct tl_action_session *a)
{
    size_t count = 0;

    for (size_t i = 0; i < a->debts; i++)
        count += tl_act_owes(&a->debt[i]);
    return count;
}

static void choose_currency(struct tl_action_session *a)
{
    const size_t owing = count_owing(a);

    (void)tl_act_amount(a, &(struct tl_amount){0}, false);
    if (a->status == TL_OK && count_owing(a) < owing)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "the plan does not cover the customer's invoices in other currencies");
}

enum tl_status tl_payment_plan(struct tl_workspace *ws,
                               const struct tl_payment_plan_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct term_planner p = {.body = {.parts = (uint16_t)request->installments,
                                      .step = TL_STEP_MONTH,
                                      .grace_days = request->grace_days,
                                      .first_on = request->first_on.days,
                                      .expires_on = TL_DATE_NONE}};
    struct tl_action_session a;

    if (request->every != TL_PLAN_MONTHLY)
        p.body.step = request->every == TL_PLAN_WEEKLY ? TL_STEP_WEEK : TL_STEP_FORTNIGHT;
    p.periods = (const uint32_t[]){52, 26, 12}[p.body.step];
    tl_act_begin(&a, ws, &request->target, TL_TARGET_EITHER, why);
    if (a.whole)
        tl_act_widen(&a, TL_UNIT_AGREEMENT);
    choose_currency(&a);
    if (request->installments == 0 || request->installments > TL_DEAL_PARTS_MAX)
        tl_act_fail(&a, TL_ERR_USAGE, "installments", "a plan has 1 to %u installments",
                    TL_DEAL_PARTS_MAX);
    if (!request->first_on.given || request->first_on.days < a.on)
        tl_act_fail(&a, TL_ERR_USAGE, "first_on",
                    "the first installment needs a date that is not in the past");
    tl_act_name(&a, "plan", request->installments);
    plan_debts(&a, &p);
    tl_act_check_once(&a, TL_ENTRY_PLAN_OFFER_INTEREST);
    list_installments(&a, &p);
    if (a.whole)
        tl_act_try(&a);
    accept_later(&a);
    return tl_act_end(&a, sink);
}

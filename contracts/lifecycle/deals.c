/* Deals: settlements, plans, promises.
 *
 *   NONE --offer--> OFFERED --accept--> SETTLEMENT --paid in time--> (case SETTLED)
 *                                            \--a day passed--> NONE, void
 *                              PLAN --each part kept--> NONE, completed
 *                                 \--a part missed--> NONE, broken; a chosen plan may go on
 *
 * While a deal runs a late case rests in RESOLUTION.  A part counts as kept when
 * all that was paid since acceptance, with the lists' decreases and the customer's
 * credit, covers the parts due so far: whoever pays ahead is not late.  A promise
 * stands beside and holds nothing back. */
#include "balance/balance.h"
#include "lifecycle.h"

#include "tl/arrangement.h"
#include "tl/check.h"
#include "tl/deadlines.h"
#include "tl/law.h"
#include "tl/menu.h"
#include "tl/started.h"

bool tl_choice_entry(uint16_t type)
{
    return type == TL_ENTRY_SETTLEMENT_CHOSEN ||
           (type >= TL_ENTRY_PLAN_CHOSEN && type <= TL_ENTRY_PLAN_CUSTOM);
}

bool tl_deal_entry(uint16_t type)
{
    return type == TL_ENTRY_SETTLEMENT_OFFER || type == TL_ENTRY_SETTLEMENT_ACCEPT ||
           type == TL_ENTRY_PLAN_OFFER || type == TL_ENTRY_PLAN_ACCEPT ||
           type == TL_ENTRY_PROMISE_TO_PAY || type == TL_ENTRY_SETTLEMENT_WITHDRAW ||
           type == TL_ENTRY_SETTLEMENT_OFFER_PARTS || type == TL_ENTRY_PLAN_OFFER_INTEREST ||
           tl_choice_entry(type);
}

int32_t tl_deals_due(const struct tl_case *c)
{
    if (tl_case_ended(c))
        return TL_DATE_NONE;
    return sooner(sooner(sooner(c->deal_next_on, c->deal_debit_on), tl_started_until(c)),
                  sooner(tl_promise_day(c), c->instalment_on));
}

/* ---- days -------------------------------------------------------------- */

/* The first part due after that day that is not judged yet; deal_parts: none. */
static uint32_t part_after(struct run *r, const struct work *w, int32_t day)
{
    uint32_t index = w->c.deal_done;

    while (index < w->c.deal_parts && tl_part_at(r, w, index).due_on <= day)
        index++;
    return index;
}

/* The day before that part is due is the next one to charge and debit on. */
static void debit_at(struct run *r, struct work *w, uint32_t index)
{
    struct part part;

    w->c.deal_debit_on = TL_DATE_NONE;
    if (index >= w->c.deal_parts)
        return;
    part = tl_part_at(r, w, index);
    if (w->facets.f.autopay || part.interest_minor != 0)
        w->c.deal_debit_on = part.due_on - 1;
}

/* Grace may outlast the step: the part after one that is not judged yet has its day all
 * the same. */
static void debit_after(struct run *r, struct work *w, int32_t day)
{
    debit_at(r, w, tl_run_has(r, FIX_DEBIT_IN_GRACE) ? part_after(r, w, day + 1) : w->c.deal_done);
}

void tl_deals_debit(struct run *r, struct work *w)
{
    uint32_t index = w->c.deal_done;

    w->c.deal_debit_on = TL_DATE_NONE;
    if (!tl_deal_in_parts(&w->c))
        return;
    if (tl_run_has(r, FIX_DEBIT_IN_GRACE))
        index = part_after(r, w, r->clock.closed_on + 1);
    if (w->facets.f.autopay && index > w->c.deal_done)
        index--; /* what is due by now is debited at once */
    debit_at(r, w, index);
}

/* ---- entries ----------------------------------------------------------- */

static const char *offer_fault(const struct run *r, const struct work *w, int64_t amount,
                               int32_t due_on, enum tl_action gate)
{
    struct tl_case asked = w->c;

    if (tl_case_ended(&w->c) || tl_deal_runs(&w->c))
        return "the debt has ended, or a deal is running";
    if (amount <= 0 || due_on == TL_DATE_NONE)
        return "an offer needs an amount and a day";
    if (tl_offer_held(r, w) != NULL)
        return tl_offer_held(r, w);
    asked.deal_minor = amount;
    asked.deal_due_on = due_on;
    if (r->author.member != w->c.owner && gate == TL_ACTION_PERMIT_SETTLEMENT &&
        w->c.settle_percent != 0)
        return tl_offer_needs_owner(w, amount);
    if (r->author.member != w->c.owner &&
        tl_policy_permit(w->policy, gate, &asked, r->clock.closed_on + 1) == NULL)
        return "no gate of the policy lets the holder offer this";
    return NULL;
}

/* A waiting policy's offers go out by mail, and most consumers answer by paying. */
static bool payment_accepts(const struct work *w)
{
    return w->policy->waiting && w->c.deal == TL_DEAL_SETTLEMENT_OFFERED &&
           w->c.deal_step != TL_STEP_LISTED;
}

/* The debtor still has the letter, so only another settlement takes the place of its offer. */
static void offer_outlive(const struct run *r, struct work *w, enum tl_deal next)
{
    struct tl_case *c = &w->c;

    if (next == TL_DEAL_SETTLEMENT_OFFERED) {
        c->standing_offer_minor = 0;
        c->standing_offer_from_on = c->standing_offer_until_on = TL_DATE_NONE;
    } else if (tl_run_has(r, FIX_DEADLINES) && payment_accepts(w)) {
        c->standing_offer_minor = c->deal_minor;
        c->standing_offer_from_on = c->review_done_on;
        c->standing_offer_until_on = sooner(c->deal_due_on, c->deal_expires_on);
    }
}

void tl_offer_keep(struct run *r, struct work *w, enum tl_deal deal, int64_t amount)
{
    TL_CHECK(amount > 0 && !tl_deal_runs(&w->c) && deal < TL_DEAL_SETTLEMENT);
    offer_outlive(r, w, deal);
    w->c.deal = (uint8_t)deal;
    w->c.forgiven_on = TL_DATE_NONE; /* another deal now */
    w->c.broken_deal = TL_DEAL_NONE;
    w->c.deal_minor = amount;
    w->c.deal_done = 0;
    w->c.deal_total_minor = w->c.deal_rest_minor = w->c.deal_down_minor = 0;
    w->c.deal_then_on = 0;
    w->c.deal_second_day = 0;
    w->c.deal_spare = w->c.deal_moves = 0;
    w->c.deal_shifts = (struct tl_list){TL_BYTES_NONE, 0};
    if (w->c.deal_step == TL_STEP_LISTED)
        w->c.deal_step = TL_STEP_WEEK; /* the deal before had its days listed */
    w->c.deal_leaf = r->entry_leaf;
}

static const char *settlement_fault(const struct run *r, const struct work *w, int64_t amount,
                                    int32_t due_on)
{
    const char *fault = offer_fault(r, w, amount, due_on, TL_ACTION_PERMIT_SETTLEMENT);

    if (fault == NULL && amount >= tl_case_balance(&w->c))
        fault = "a settlement is for less than is owed";
    return fault != NULL ? fault : tl_offer_too_low(r, w, amount);
}

static void settlement_offer(struct run *r, struct work *w, const struct tl_entry *e,
                             const struct tl_body_settlement *b)
{
    const char *fault = settlement_fault(r, w, b->amount_minor, b->pay_by_on);

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    tl_offer_keep(r, w, TL_DEAL_SETTLEMENT_OFFERED, b->amount_minor);
    w->c.deal_due_on = b->pay_by_on;
    w->c.deal_expires_on = b->expires_on;
    w->c.deal_parts = 1;
}

/* From how much on what is forgiven is told to the revenue. */
static int64_t report_from(const struct work *w)
{
    int64_t least = tl_law_number(w->policy, &w->c, TL_LAW_US_09, 0, w->c.floor_on);

    return least > 0 && tl_law_binds(TL_LAW_US_09, &w->c, TL_ROLE_ALL) ? least : INT64_MAX;
}

/* False: the amount is more than is owed. */
static bool settlement_terms(const struct work *w, const struct tl_body_settlement_parts *b,
                             struct tl_settlement *out)
{
    int64_t owed = tl_case_balance(&w->c);

    if (b->amount_minor != 0)
        return tl_settlement_for(out, owed, b->amount_minor, report_from(w)) == TL_OK;
    return tl_settlement_of(out, owed, b->share_bp, report_from(w)) == TL_OK;
}

static int32_t last_of(struct tl_list days)
{
    struct tl_deal_day day = {TL_DATE_NONE};

    for (bool more = true; more;)
        more = tl_list_next(&days, &tl_deal_day_record, &day);
    return day.due_on;
}

static void settlement_offer_parts(struct run *r, struct work *w, const struct tl_entry *e,
                                   const struct tl_body_settlement_parts *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.settlement", "what the offer comes to");
    struct tl_body_settlement_terms body;
    struct tl_settlement terms;
    const char *fault = settlement_terms(w, b, &terms)
                            ? settlement_fault(r, w, terms.amount_minor, last_of(b->days))
                            : "a settlement is for less than is owed";

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    tl_offer_keep(r, w, TL_DEAL_SETTLEMENT_OFFERED, terms.amount_minor);
    w->c.deal_due_on = last_of(b->days);
    w->c.deal_expires_on = b->expires_on;
    w->c.deal_parts = (uint16_t)b->days.count;
    w->c.deal_step = TL_STEP_LISTED;
    w->c.deal_grace_days = b->grace_days;
    tl_parts_list(r, w, terms.amount_minor, b->days);
    body =
        (struct tl_body_settlement_terms){terms.amount_minor, terms.forgiven_minor, w->c.deal_parts,
                                          tl_part_at(r, w, 0).amount_minor, terms.reportable};
    tl_decide(r, w, TL_DECISION_SETTLEMENT_TERMS, &why, &body);
}

static void plan_offer(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_plan *b)
{
    const char *fault = offer_fault(r, w, b->amount_minor, b->first_on, TL_ACTION_PERMIT_PLAN);

    TL_CHECK(b->parts <= TL_DEAL_PARTS_MAX && b->step <= TL_STEP_MONTH);
    if (fault == NULL && b->parts == 0)
        fault = "a plan has at least one part";
    if (fault == NULL)
        fault = tl_offer_too_high(r, w, b);
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    tl_offer_keep(r, w, TL_DEAL_PLAN_OFFERED, b->amount_minor);
    w->c.deal_due_on = b->first_on;
    w->c.deal_expires_on = b->expires_on;
    w->c.deal_parts = b->parts;
    w->c.deal_step = b->step;
    w->c.deal_grace_days = b->grace_days;
}

static const char *interest_fault(struct run *r, const struct work *w,
                                  const struct tl_body_plan_interest *b, struct tl_plan *plan)
{
    if (b->principal_minor > tl_case_balance(&w->c))
        return "a plan is for what is owed at most";
    if (b->rate_bp != 0 && b->clause.len == 0)
        return "no clause allows the interest (12 CFR 1006.22(b))";
    if (w->c.segments.count != 0)
        return "interest runs by the agreement's terms";
    if (tl_schedule_interest(r, w))
        return "a schedule states the interest";
    if (tl_plan_init(plan, b->principal_minor, b->rate_bp, tl_step_periods((enum tl_step)b->step),
                     b->parts) != TL_OK ||
        plan->level_minor > TL_AMOUNT_MAX) /* no part's interest is more than that */
        return "a plan has at least one part, and parts that can be paid";
    return offer_fault(r, w, plan->level_minor, b->first_on, TL_ACTION_PERMIT_PLAN);
}

static void plan_offer_interest(struct run *r, struct work *w, const struct tl_entry *e,
                                const struct tl_body_plan_interest *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.plan", "what the offer comes to");
    struct tl_body_plan_terms terms;
    struct tl_plan plan;
    const char *fault = interest_fault(r, w, b, &plan);

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    tl_offer_keep(r, w, TL_DEAL_PLAN_OFFERED, plan.level_minor);
    w->c.deal_due_on = b->first_on;
    w->c.deal_expires_on = b->expires_on;
    w->c.deal_parts = b->parts;
    w->c.deal_step = TL_STEP_LISTED;
    w->c.deal_grace_days = b->grace_days;
    terms = tl_parts_level(r, w, plan);
    tl_decide(r, w, TL_DECISION_PLAN_TERMS, &why, &terms);
}

static const char *offer_closed(const struct run *r, const struct work *w, const struct tl_entry *e,
                                enum tl_deal offered)
{
    if (w->c.deal != (uint8_t)offered)
        return "nothing of the kind is offered";
    if (w->c.deal_expires_on != TL_DATE_NONE && e->value_date > w->c.deal_expires_on)
        return "the offer has expired";
    if (tl_case_ended(&w->c))
        return "the debt has ended";
    return tl_offer_held(r, w);
}

static const char *accept_fault(const struct run *r, const struct work *w, const struct tl_entry *e,
                                enum tl_deal offered)
{
    uint32_t member = r->author.member;

    if (member != w->c.owner && member != w->c.holder && (r->author.roles & TL_ROLE_GATEWAY) == 0)
        return "the case is not this member's to act on";
    return offer_closed(r, w, e, offered);
}

void tl_collection_rests(struct run *r, struct work *w, const struct why *why)
{
    if (w->c.stage < TL_STAGE_OVERDUE || w->c.stage == TL_STAGE_RESOLUTION)
        return;
    w->c.resume_stage = w->c.stage;
    tl_stage_set(r, w, TL_STAGE_RESOLUTION, why);
}

/* Equal parts can fall short of the balance by less than a minor unit each. */
static int64_t rounding_of(const struct run *r, const struct tl_case *c)
{
    const int64_t rest = tl_case_balance(c) - c->deal_minor * c->deal_parts;

    return tl_run_has(r, FIX_DEADLINES) && c->deal == TL_DEAL_PLAN &&
                   c->deal_step != TL_STEP_LISTED && c->deal_total_minor == 0 && rest > 0 &&
                   rest < c->deal_parts
               ? rest
               : 0;
}

void tl_deal_begin(struct run *r, struct work *w)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.deal", "collection rests while a deal runs");

    TL_CHECK(w->c.deal_minor > 0 && w->c.deal_parts > 0);
    if (w->c.deal_leaf != r->entry_leaf)
        tl_why_add(&why, w->c.deal_leaf);
    w->c.deal = w->c.deal == TL_DEAL_PLAN_OFFERED ? TL_DEAL_PLAN : TL_DEAL_SETTLEMENT;
    w->c.deal_leaf = r->entry_leaf;
    w->c.deal_base_minor = w->c.paid_minor;
    w->c.deal_listed_minor = w->c.shared_minor = 0;
    w->c.deal_rest_minor = rounding_of(r, &w->c);
    w->c.deal_deadline_on = TL_DATE_NONE;
    w->c.deal_next_on = tl_part_until(r, w, 0);
    tl_collection_rests(r, w, &why);
    TL_INVARIANT(tl_deal_runs(&w->c) && w->c.deal_next_on != TL_DATE_NONE);
    if (tl_deal_in_parts(&w->c))
        debit_at(r, w, 0);
}

static void accept(struct run *r, struct work *w, const struct tl_entry *e, enum tl_deal offered)
{
    const char *fault = accept_fault(r, w, e, offered);

    if (fault != NULL)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
    else
        tl_deal_begin(r, w);
}

/* The standing offer takes the place of the plan, running or not. */
static bool standing_offer_paid(struct run *r, struct work *w, int64_t amount, int32_t on)
{
    const int32_t until_on = w->c.standing_offer_until_on;

    if (w->c.standing_offer_minor == 0 || amount < w->c.standing_offer_minor ||
        amount >= tl_case_balance(&w->c) || on < w->c.standing_offer_from_on || on > until_on ||
        tl_case_ended(&w->c) || tl_offer_held(r, w) != NULL)
        return false;
    w->c.deal = TL_DEAL_NONE;
    w->c.deal_debit_on = TL_DATE_NONE;
    tl_offer_keep(r, w, TL_DEAL_SETTLEMENT_OFFERED, w->c.standing_offer_minor);
    w->c.deal_due_on = w->c.deal_expires_on = until_on;
    w->c.deal_parts = 1;
    return true;
}

/* The debtor accepts, whoever records the money.  A rerun may even have another holder. */
static bool open_offer_paid(const struct run *r, const struct work *w, int64_t amount,
                            const struct tl_entry *begun)
{
    const struct tl_case *c = &w->c;

    return payment_accepts(w) && amount >= c->deal_minor && amount < tl_case_balance(c) &&
           begun->value_date >= c->review_done_on && begun->value_date <= c->deal_due_on &&
           (tl_run_has(r, FIX_DEADLINES) ? offer_closed : accept_fault)(
               r, w, begun, TL_DEAL_SETTLEMENT_OFFERED) == NULL;
}

/* One who pays what was offered, in time, must not be asked for the rest. */
void tl_offer_paid(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_payment *b)
{
    const struct tl_case *c = &w->c;
    struct tl_started started;
    const bool waited = tl_started_find(c, b->payment.len != 0 ? b->payment : e->ext_ref, &started);
    struct tl_entry begun = *e;

    if (waited && started.on >= (c->standing_offer_minor != 0 ? c->standing_offer_from_on
                                                              : c->review_done_on))
        begun.value_date = sooner(e->value_date, started.on);
    if (!open_offer_paid(r, w, b->amount_minor, &begun) &&
        !standing_offer_paid(r, w, b->amount_minor, begun.value_date))
        return;
    tl_deal_begin(r, w);
    if (waited)
        w->c.deal_next_on = later(c->deal_next_on, e->value_date);
}

/* The latest promise counts. */
static void promise(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_promise *b)
{
    const bool whole = b->amount_minor > 0 && b->pay_by_on != TL_DATE_NONE;
    const bool paid_up = w->c.stage == TL_STAGE_PAID || w->c.stage == TL_STAGE_SETTLED;

    if (whole && paid_up && w->provisional && e->value_date < w->c.paid_up_on)
        return; /* the debt was open on that day, and the rerun takes the promise */
    if (tl_case_ended(&w->c) || !whole) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "nothing is promised: no debt, amount or day");
        return;
    }
    w->c.promises++;
    w->c.promise_minor = b->amount_minor;
    w->c.promise_on = b->pay_by_on;
    w->c.promise_kept_on = w->c.broken_promise_on = TL_DATE_NONE; /* that was another one */
    w->c.promise_wait_on = TL_DATE_NONE;
    w->c.promise_base_minor = w->c.paid_minor;
    w->c.promise_listed_minor = 0;
    if (w->c.deal != TL_DEAL_PLAN)
        w->c.shared_minor = 0;
    w->c.promise_leaf = r->entry_leaf;
}

/* What was agreed stands. */
static void withdraw(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (w->c.deal != TL_DEAL_SETTLEMENT_OFFERED && w->c.deal != TL_DEAL_PLAN_OFFERED)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "no offer is open");
    else
        w->c.deal = TL_DEAL_NONE;
}

static int32_t expiry_of(uint16_t type, const union tl_body *b)
{
    if (type == TL_ENTRY_SETTLEMENT_OFFER)
        return b->settlement.expires_on;
    if (type == TL_ENTRY_SETTLEMENT_OFFER_PARTS)
        return b->settlement_parts.expires_on;
    if (type == TL_ENTRY_PLAN_OFFER)
        return b->plan.expires_on;
    return type == TL_ENTRY_PLAN_OFFER_INTEREST ? b->plan_interest.expires_on : TL_DATE_NONE;
}

void tl_apply_deal(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    const char *fault = tl_offer_too_short(r, w, expiry_of(e->type, b));

    if (fault != NULL)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
    else if (e->type == TL_ENTRY_SETTLEMENT_OFFER)
        settlement_offer(r, w, e, &b->settlement);
    else if (e->type == TL_ENTRY_SETTLEMENT_OFFER_PARTS)
        settlement_offer_parts(r, w, e, &b->settlement_parts);
    else if (e->type == TL_ENTRY_PLAN_OFFER)
        plan_offer(r, w, e, &b->plan);
    else if (e->type == TL_ENTRY_PLAN_OFFER_INTEREST)
        plan_offer_interest(r, w, e, &b->plan_interest);
    else if (e->type == TL_ENTRY_SETTLEMENT_ACCEPT)
        accept(r, w, e, TL_DEAL_SETTLEMENT_OFFERED);
    else if (e->type == TL_ENTRY_PLAN_ACCEPT)
        accept(r, w, e, TL_DEAL_PLAN_OFFERED);
    else if (e->type == TL_ENTRY_SETTLEMENT_WITHDRAW)
        withdraw(r, w, e);
    else
        promise(r, w, e, &b->promise);
}

/* ---- judging ----------------------------------------------------------- */

/* A settlement whose last part was paid in time has ended before its day is judged. */
static void part_judge(struct run *r, struct work *w, const struct why *why)
{
    struct part part = tl_part_at(r, w, w->c.deal_done);
    struct tl_body_instalment body = {(uint16_t)(w->c.deal_done + 1u), part.due_on,
                                      part.amount_minor, tl_deal_met(&w->c)};
    bool plan = w->c.deal == TL_DEAL_PLAN;
    bool last = body.number == w->c.deal_parts;
    bool kept = tl_deal_counted(&w->c) >= part.sum_minor && (plan || !last);
    int32_t day = w->c.deal_next_on;

    TL_CHECK(tl_deal_runs(&w->c) && w->c.deal_done < w->c.deal_parts);
    tl_decide(r, w, kept ? TL_DECISION_INSTALMENT_KEPT : TL_DECISION_INSTALMENT_MISSED, why, &body);
    w->c.deal_done++;
    if (!kept && !tl_plan_defer(r, w, why))
        tl_deal_end(r, w, plan ? TL_DECISION_PLAN_BROKEN : TL_DECISION_SETTLEMENT_VOID, why);
    else if (kept && last)
        tl_deal_end(r, w, TL_DECISION_PLAN_COMPLETED, why);
    if (!tl_deal_runs(&w->c))
        return;
    w->c.deal_next_on = tl_part_until(r, w, w->c.deal_done);
    if (tl_run_has(r, FIX_STARTED)) /* this one may have waited past the next one's day */
        w->c.deal_next_on = later(w->c.deal_next_on, day);
    debit_after(r, w, day);
}

/* The day before a part is due its interest is charged, and who lets it be debited is
 * debited: by what is missing of the parts so far. */
static void part_debit(struct run *r, struct work *w, struct why *why)
{
    int32_t day = w->c.deal_debit_on;
    uint32_t index = part_after(r, w, day);
    int64_t missing;
    int64_t owed;

    TL_CHECK(tl_deal_in_parts(&w->c));
    w->c.deal_debit_on = TL_DATE_NONE;
    if (index == w->c.deal_parts)
        return; /* the store failed */
    why->rule = w->c.deal == TL_DEAL_PLAN ? "engine.plan" : "engine.settlement";
    tl_why_add(why, w->c.deal_leaf);
    tl_part_bill(r, w, index, why);
    missing = tl_part_at(r, w, index).sum_minor - tl_deal_met(&w->c);
    owed = tl_case_balance(&w->c) + tl_case_pending(&w->c, w->on);
    tl_debit_due(r, w, missing < owed ? missing : owed, why);
    if (tl_run_has(r, FIX_DEBIT_IN_GRACE))
        debit_after(r, w, day);
}

void tl_deals_judge(struct run *r, struct work *w, int32_t day)
{
    struct why why = {.date = later(day, w->c.floor_on), .citation = ""};
    const bool promised = tl_promise_day(&w->c) == day;

    TL_CHECK(day == tl_deals_due(&w->c) && !tl_case_ended(&w->c));
    w->on = why.date;
    if (w->c.instalment_on == day) {
        why.rule = "engine.instalment";
        why.citation = "the schedule agreed on";
        tl_why_add(&why, w->c.terms_leaf);
        tl_why_add(&why, r->clock.leaf);
        tl_schedule_due(r, w, &why);
        return;
    }
    if (w->c.deal_debit_on == day) {
        part_debit(r, w, &why);
        return;
    }
    if (tl_started_until(&w->c) == day) {
        tl_started_expire(w, day);
        return;
    }
    if (promised ? tl_promise_waits(w) : tl_deal_waits(r, w))
        return;
    tl_why_add(&why, promised ? w->c.promise_leaf : w->c.deal_leaf);
    tl_why_add(&why, r->clock.leaf);
    if (promised) {
        why.rule = "engine.promise";
        if (!tl_promise_awaits_books(r, w, &why))
            tl_promise_due(r, w, &why);
        return;
    }
    why.rule = w->c.deal == TL_DEAL_PLAN ? "engine.plan" : "engine.settlement";
    if (tl_deal_awaits_books(r, w, &why))
        return;
    if (tl_deal_in_parts(&w->c))
        part_judge(r, w, &why);
    else
        tl_deal_end(r, w, TL_DECISION_SETTLEMENT_VOID, &why);
}

void tl_schedule_due(struct run *r, struct work *w, const struct why *why)
{
    if (!tl_part_falls_due(r, w, why))
        return;
    tl_debit_due(r, w, tl_case_past_due(&w->c), why);
    tl_case_settle(r, w, why);
}

/* ---- money that is told late --------------------------------------------- */

/* What was due by the day on which the deal was broken has come by then.  Of money that came
 * since nobody knows whether it was for the deal. */
static bool was_paid(struct run *r, const struct work *w)
{
    uint32_t last = tl_deal_in_parts(&w->c) ? w->c.deal_done - 1u : 0;

    return w->c.paid_on <= w->c.broken_deal_on &&
           tl_deal_met(&w->c) >= tl_part_at(r, w, last).sum_minor;
}

void tl_deals_late(struct run *r, struct work *w, int32_t on, const struct why *why)
{
    const struct tl_body_finding body = {
        0, tl_bytes_str("the deal was not broken: it was paid in time, and goes on")};

    if (w->c.broken_deal == TL_DEAL_NONE || on > w->c.broken_deal_on || tl_case_ended(&w->c))
        return;
    TL_CHECK(!tl_deal_runs(&w->c) && w->c.deals_broken > 0);
    w->c.deal = w->c.broken_deal;
    if (!was_paid(r, w)) {
        w->c.deal = TL_DEAL_NONE;
        return;
    }
    w->c.broken_deal = TL_DEAL_NONE;
    w->c.deals_broken--;
    w->c.deal_next_on = w->c.broken_deal_on; /* judged once more */
    tl_decide(r, w, TL_DECISION_ALERT, why, &body);
    tl_collection_rests(r, w, why);
    if (tl_deal_in_parts(&w->c)) {
        w->c.deal_done--;
        debit_after(r, w, w->c.broken_deal_on);
    }
    tl_case_settle(r, w, why);
}

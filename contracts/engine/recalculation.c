/* The same facts give the same result in any order of entry: which entries go on a case's
 * timeline, and when the case is worked out again from it.
 *
 * A rerun reads today's law, licenses and acceptances, so it may not repeat the past.  It is
 * therefore tried without the late entry first, and trusted only if that gives the case as it
 * stands.  Otherwise the entry has its plain effect, and an ALERT says so. */
#include "balance/balance.h"
#include "earnings.h"
#include "engine.h"
#include "entries/entries.h"
#include "lifecycle/lifecycle.h"
#include "timeline.h"

#include "tl/check.h"

#include <string.h>

#define CHECK_IT   "not recalculated, check interest, fees and arrangements: "
#define TOO_OLD    CHECK_IT "the entry is dated before the history that the case keeps"
#define SET_ASIDE  CHECK_IT "the entry came late, and the case is set aside"
#define FEE_MISSED CHECK_IT "a late fee may have been due while the returned payment stood"
#define TANGLED    CHECK_IT "the case's other entries do not fit with this one in date order"

/* Then letters and calls decide when a fee is charged, or when interest ends. */
static bool steps_cost_money(const struct tl_policy *policy)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (rule->action == TL_ACTION_ASSESS_FEE ||
            (rule->action == TL_ACTION_SET_STAGE && rule->stage >= TL_STAGE_PAID))
            return true;
    }
    return false;
}

static bool has_deals(const struct tl_case *c)
{
    return c->deal_leaf != TL_LEAF_NONE || c->promises != 0;
}

/* Whether the mere passing of days changes what the case owes, or judges a payment. */
static bool days_count(const struct work *w)
{
    return w->c.segments.count != 0 || w->c.instalments != 0 || has_deals(&w->c) ||
           steps_cost_money(w->policy);
}

/* There are many of these, and they would crowd the payments out. */
static bool is_weightless(const struct run *r, const struct work *w, uint16_t type)
{
    bool contact = type == TL_ENTRY_CONTACT_ATTEMPT || type == TL_ENTRY_CONTACT_INBOUND ||
                   type == TL_ENTRY_LOCATION_CALL;

    if (type == TL_ENTRY_REPORT_ANSWERED) /* what follows from an answer has its own rows */
        return !r->relaying;
    return tl_vault_entry(type) || type == TL_ENTRY_PERMIT_REQUEST ||
           type == TL_ENTRY_PERSON_MATCH || type == TL_ENTRY_DOCUMENT_ATTACHED ||
           type == TL_ENTRY_DOCUMENT_WITHDRAWN || type == TL_ENTRY_ACDV_DOCUMENT ||
           type == TL_ENTRY_ACDV_TOLD || (contact && !steps_cost_money(w->policy));
}

/* These depend on other records as they were that day, so no rerun can repeat them. */
static bool is_barrier(uint16_t type)
{
    return type == TL_ENTRY_AGREEMENT || type == TL_ENTRY_TAKEN_OVER ||
           type == TL_ENTRY_POLICY_MOVE || type == TL_ENTRY_CREDIT_MOVED ||
           type == TL_ENTRY_DEBT_SALE_ACCEPT || type == TL_ENTRY_DEBT_BUYBACK_ACCEPT;
}

/* The entries of a series keep the order they were entered in: an answer refers to an offer, and
 * a report of military service corrects the one before it, whatever days it names. */
enum series { SERIES_NONE, SERIES_DEAL, SERIES_SERVICE };

static enum series series_of(uint16_t type)
{
    if (type == TL_ENTRY_SCRA_ACTIVE || type == TL_ENTRY_SCRA_ENDED)
        return SERIES_SERVICE;
    return tl_deal_entry(type) && type != TL_ENTRY_PROMISE_TO_PAY ? SERIES_DEAL : SERIES_NONE;
}

/* ---- before the entry ---------------------------------------------------- */

/* False: the older half could not be moved into the base. */
static bool room_make(struct run *r, const struct work *w, struct recalculation *plan)
{
    struct timeline *t = &plan->t;
    uint32_t excess = tl_timeline_excess(t);

    if (excess == 0)
        return true;
    if (excess == t->count || !tl_rerun(r, w, t, excess, &plan->rerun))
        return false;
    t->base.on = plan->rerun.run.clock.closed_on + 1;
    t->base.from_on = t->row[excess - 1].on;
    tl_timeline_rebase(r, plan->rerun.run.state, &plan->rerun.w->c, t);
    tl_timeline_remove(t, 0, excess);
    tl_timeline_store(r, &w->c.id, t);
    return true;
}

static int32_t last_of(const struct timeline *t, enum series series)
{
    struct told told;

    for (uint32_t i = t->count; i-- > 0;) {
        tl_timeline_read(&t->row[i], &told);
        if (series_of(told.e.type) == series)
            return t->row[i].on;
    }
    return TL_DATE_NONE;
}

/* Whether a fee's day can lie on or after `from_on`, and before `to_on`. */
static bool fee_falls_between(const struct work *w, int32_t from_on, int32_t to_on)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        const int64_t on = (int64_t)w->c.due_on + rule->days;

        if (rule->action == TL_ACTION_ASSESS_FEE &&
            (rule->anchor != TL_FEATURE_DUE_ON ||
             (on < to_on && (on >= from_on || rule->every_days != 0))))
            return true;
    }
    return false;
}

/* A rerun without the payment would judge an arrangement anew, and find nothing to refund. */
static bool payment_was_used(const struct work *w, const struct timeline *t, uint32_t at)
{
    const struct tl_case *c = &w->c;
    const bool broke = c->broken_deal_on != TL_DATE_NONE && c->broken_deal_on < t->row[at].on;
    struct told told;

    if (c->deal_leaf != TL_LEAF_NONE && (tl_deal_runs(c) || !broke))
        return true;
    for (uint32_t i = at; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (told.e.type == TL_ENTRY_REFUND_PAID)
            return true;
    }
    return false;
}

/* An invoice under a waiting policy keeps its due date when a payment comes back, so the days of
 * its fees do not come again.  The return therefore stands right behind its payment, and a rerun
 * charges those fees as if nothing had been paid.  That also holds after an earlier fee, which
 * other money may have paid meanwhile in place of the invoice. */
static void return_place(struct run *r, const struct work *w, const struct tl_body_reversal *b,
                         struct recalculation *plan)
{
    struct tl_state_key key;
    struct tl_hash name;
    struct tl_paid paid;
    uint32_t at;

    if (!tl_run_has(r, FIX_RETURNED_FEE) || !w->policy->waiting || w->c.instalments != 0)
        return;
    tl_payment_name(&name, b->payment);
    key = tl_key_payment(&w->c.id, &name);
    if (tl_paid_load(r, &key, &paid) != TL_OK || paid.paid_on >= plan->row.on ||
        !fee_falls_between(w, TL_DATE_MIN, plan->row.on))
        return;
    at = tl_timeline_payment(&plan->t, b->payment);
    if (at < plan->t.count && !payment_was_used(w, &plan->t, at))
        plan->row.on = plan->t.row[at].on;
    else if (!tl_deal_runs(&w->c) && fee_falls_between(w, paid.paid_on, plan->row.on))
        plan->inexact = FEE_MISSED;
}

/* Only payments of the same day follow this one, and all of them go to the principal in any order.
 * A file can have thousands of those. */
static bool commutes(struct run *r, const struct work *w, const struct tl_entry *e,
                     const union tl_body *b, const struct recalculation *plan)
{
    struct tl_state_key key;
    struct tl_paid next;
    struct told told;

    if (!tl_run_has(r, FIX_ENVELOPE_BYTES) || e->type != TL_ENTRY_PAYMENT || has_deals(&w->c) ||
        b->payment.amount_minor >= w->c.principal_minor || w->c.instalments != 0 ||
        !tl_timeline_only_payments(&plan->t, plan->at, plan->row.on))
        return false;
    tl_timeline_read(&plan->t.row[plan->at], &told);
    return tl_told_payment(&told, &key) && tl_paid_load(r, &key, &next) == TL_OK &&
           next.principal_minor == tl_paid_total(&next) && w->c.lost_minor == 0;
}

/* Finds the entry's place; true: that is not where it would be had it come on time. */
static bool place_find(struct run *r, const struct work *w, const struct tl_entry *e,
                       const union tl_body *b, struct recalculation *plan)
{
    const struct timeline *t = &plan->t;
    int32_t closed_on = r->clock.closed_on;
    bool overtaken;

    if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
        return_place(r, w, &b->reversal, plan);
    if (series_of(e->type) != SERIES_NONE)
        plan->row.on = later(plan->row.on, last_of(t, series_of(e->type)));
    if (plan->row.on < t->base.from_on) {
        plan->inexact = days_count(w) ? TOO_OLD : NULL;
        plan->row.on = closed_on + 1;
        plan->at = t->count;
        return false;
    }
    plan->at = tl_timeline_place(t, &plan->row);
    overtaken = plan->at < t->count && !commutes(r, w, e, b, plan);
    if (!days_count(w)) /* lists put their own entries in order (ADR 44) */
        return overtaken && w->c.list_rows.count == 0 && e->type != TL_ENTRY_LISTED;
    /* A reversal goes by leaves to tell which arrangement its payment counted for. */
    return overtaken || later(plan->row.on, t->base.on) <= closed_on ||
           (w->c.segments.count != 0 && plan->row.on < sooner(w->c.accrued_on, closed_on + 1)) ||
           (e->type == TL_ENTRY_PAYMENT_REVERSAL && has_deals(&w->c));
}

/* A debt that an entry opens again takes over the person's reports before its timers run, so that
 * no letter goes out against them.  It then lacks the fees that those timers bring in a rerun. */
static bool rerun_agrees(struct run *r, const struct work *w, struct recalculation *plan)
{
    if (!tl_rerun(r, w, &plan->t, plan->t.count, &plan->rerun))
        return false;
    return tl_cases_agree(r, w, plan->rerun.w) ||
           (r->relaying && tl_rerun_untimed(r, w, &plan->t, &plan->rerun) &&
            tl_cases_agree(r, w, plan->rerun.w));
}

/* Whether a rerun without the entry gives the case as it stands. */
static bool past_repeats(struct run *r, const struct work *w, struct recalculation *plan)
{
    const struct tl_case *again;

    if (!rerun_agrees(r, w, plan))
        return false;
    again = &plan->rerun.w->c;
    plan->dates = (again->due_on == w->c.due_on ? CORRECT_DUE : 0u) |
                  (again->commenced_on == w->c.commenced_on ? CORRECT_DELINQUENCY : 0u) |
                  (again->charged_off_on == w->c.charged_off_on ? CORRECT_CHARGE_OFF : 0u);
    if (steps_cost_money(w->policy) && tl_stages_agree(w, plan->rerun.w))
        plan->dates |= CORRECT_STAGE;
    if (tl_course_is_overdue(&plan->rerun.w->c))
        plan->dates |= CORRECT_OVERDUE;
    return true;
}

static bool rerun_fits(struct run *r, const struct work *w, struct recalculation *plan)
{
    return tl_rerun(r, w, &plan->t, plan->t.count, &plan->rerun) && tl_correctable(w, &plan->rerun);
}

/* The case as it stands has no place for a rate of a day before a later rate or payment. */
static bool rate_fits(struct run *r, const struct work *w, const struct tl_entry *e,
                      struct recalculation *plan)
{
    if (e->type != TL_ENTRY_AGREEMENT_AMEND && e->type != TL_ENTRY_RATE_CHANGE)
        return false;
    tl_timeline_insert(&plan->t, plan->at, &plan->row);
    if (rerun_fits(r, w, plan) && !plan->rerun.denied)
        return true;
    tl_timeline_remove(&plan->t, plan->at, 1);
    return false;
}

static bool takes_row_out(uint16_t type)
{
    return type == TL_ENTRY_UNDO || type == TL_ENTRY_OVERRULE;
}

/* A mistake is no fact: its row goes. */
static void undone_find(const struct run *r, const struct work *w, const struct tl_entry *e,
                        const union tl_body *b, struct recalculation *plan)
{
    if (e->type == TL_ENTRY_UNDO) {
        plan->at = tl_timeline_undone(r, &plan->t, &b->undo);
        return;
    }
    plan->at = tl_timeline_row_at(&plan->t, b->overrule.entry_leaf);
    if (plan->at == plan->t.count && days_count(w))
        plan->inexact = TOO_OLD;
}

/* Part of the payment that is undone was refunded, and the debtor owes that part.  A rerun would
 * find nothing to refund, and so forgive it. */
static bool was_refunded(const struct run *r, const struct work *w,
                         const struct tl_timeline_row *row)
{
    struct told told;

    tl_timeline_read(row, &told);
    if (!tl_run_has(r, FIX_OWNER_UNDOES))
        return false;
    if (told.e.type == TL_ENTRY_PAYMENT_SHARE)
        return told.b.share.amount_minor > w->c.paid_minor;
    return told.e.type == TL_ENTRY_PAYMENT && told.b.payment.amount_minor > w->c.paid_minor;
}

/* Lists put their own entries in order (ADR 44), and take a list back with its due date. */
static bool lists_undo_it(const struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    return (!days_count(w) && w->c.list_rows.count != 0) ||
           (e->type == TL_ENTRY_UNDO && b->undo.about == TL_ENTRY_LISTED);
}

static const char *if_lateness_counts(const struct run *r, const struct work *w,
                                      const struct tl_entry *e, const char *cause)
{
    return e->value_date <= r->clock.closed_on && days_count(w) ? cause : NULL;
}

static enum recalculation_step step_of(struct run *r, const struct work *w,
                                       const struct tl_entry *e, const union tl_body *b,
                                       struct recalculation *plan)
{
    bool undo = takes_row_out(e->type);

    if (is_barrier(e->type))
        return RECALCULATION_RESTART;
    if (w->c.aside != TL_ASIDE_NONE) { /* a rerun would run the rules that rest */
        plan->inexact = if_lateness_counts(r, w, e, SET_ASIDE);
        return RECALCULATION_RESTART;
    }
    if (!tl_timeline_load(r, &w->c.id, &plan->t) || !tl_timeline_row_of(r, e, b, &plan->row) ||
        !room_make(r, w, plan)) {
        plan->inexact = if_lateness_counts(r, w, e, TOO_OLD);
        return RECALCULATION_RESTART;
    }
    if (undo)
        undone_find(r, w, e, b, plan);
    if (undo && plan->at == plan->t.count)
        return RECALCULATION_RESTART;
    if (undo && was_refunded(r, w, &plan->t.row[plan->at])) {
        plan->inexact = days_count(w) ? TANGLED : NULL;
        return RECALCULATION_RESTART;
    }
    if (undo && lists_undo_it(w, e, b))
        return tl_run_has(r, FIX_SAME_COMMISSION) ? RECALCULATION_KEEP : RECALCULATION_RESTART;
    if (!undo && !place_find(r, w, e, b, plan))
        return RECALCULATION_KEEP;
    if (past_repeats(r, w, plan))
        return rate_fits(r, w, e, plan) ? RECALCULATION_INSTEAD : RECALCULATION_RERUN;
    plan->inexact = TANGLED;
    return RECALCULATION_RESTART;
}

void tl_recalculation_begin(struct run *r, struct work *w, const struct tl_entry *e,
                            const union tl_body *b, struct recalculation *plan)
{
    plan->step = RECALCULATION_NONE;
    plan->inexact = NULL;
    if (!tl_run_has(r, FIX_SAME_FACTS) || r->rerun || tl_case_sold(r, w) ||
        w->restart != RESTART_NONE || is_weightless(r, w, e->type))
        return;
    w->paced = false;
    plan->refusals = w->c.denials + w->c.duplicates;
    plan->reversals = w->c.reversals;
    plan->paid_minor = w->c.paid_minor;
    plan->stood =
        e->type == TL_ENTRY_PROTECTION_ENDED && tl_protection_stands(w, &b->protection_end);
    plan->step = step_of(r, w, e, b, plan);
    w->provisional = plan->step == RECALCULATION_RERUN;
}

/* ---- after it ------------------------------------------------------------ */

/* An end can be accepted and lift nothing: it answers another owner's report, or another member's
 * report keeps the hold.  As a row it would lift, in a rerun, a protection that it did not mean. */
static bool had_effect(const struct run *r, const struct work *w, const struct tl_entry *e,
                       const union tl_body *b, const struct recalculation *plan)
{
    if (e->type == TL_ENTRY_PROTECTION_ENDED && tl_run_has(r, FIX_REPORT_SOURCE) &&
        (!plan->stood || tl_protection_stands(w, &b->protection_end)))
        return false;
    return w->c.denials + w->c.duplicates == plan->refusals &&
           (e->type != TL_ENTRY_PAYMENT_REVERSAL || w->c.reversals != plan->reversals);
}

/* Another member's refund stays at what counted, even if an undo leaves more to refund. */
static void refund_fix(struct run *r, const struct work *w, const struct tl_entry *e,
                       const union tl_body *b, struct recalculation *plan)
{
    union tl_body counted = *b;
    struct tl_timeline_row row;

    if (!tl_run_has(r, FIX_OWNER_UNDOES) || r->author.member == w->c.owner)
        return;
    counted.refund.amount_minor = plan->paid_minor - w->c.paid_minor;
    if (!tl_timeline_row_of(r, e, &counted, &row) && !tl_timeline_row_of(r, e, b, &row))
        TL_UNREACHABLE(); /* it had a row before */
    plan->row.entry = row.entry;
}

static void timeline_change(struct run *r, const struct work *w, const struct tl_entry *e,
                            const union tl_body *b, struct recalculation *plan)
{
    if (e->type == TL_ENTRY_SETTLEMENT_OFFER_PARTS && b->settlement_parts.amount_minor == 0) {
        /* The consumer was offered an amount, whatever the balance turns out to have been. */
        union tl_body offered = *b;
        struct tl_timeline_row row;

        offered.settlement_parts.amount_minor = w->c.deal_minor;
        offered.settlement_parts.share_bp = 0;
        if (!tl_timeline_row_of(r, e, &offered, &row))
            TL_UNREACHABLE(); /* TL_DEAL_PARTS_MAX days are far less than a row */
        plan->row.entry = row.entry;
    }
    if (e->type == TL_ENTRY_REFUND_PAID)
        refund_fix(r, w, e, b, plan);
    if (takes_row_out(e->type))
        tl_timeline_remove(&plan->t, plan->at, 1);
    else
        tl_timeline_insert(&plan->t, plan->at, &plan->row);
}

/* What the entry's plain effect had left to the rerun. */
static void rerun_failed(struct run *r, struct work *w, const struct tl_entry *e,
                         struct recalculation *plan)
{
    const struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.late_fact", "as if the fact had come on its day");

    plan->step = RECALCULATION_RESTART;
    plan->inexact = TANGLED;
    tl_case_settle(r, w, &why);
    tl_late_kept(r, w, e, &why);
}

static bool is_payment_before_judgment(const struct work *w, const struct tl_entry *e)
{
    return (e->type == TL_ENTRY_PAYMENT || e->type == TL_ENTRY_PAYMENT_SHARE) &&
           w->c.judged_on != TL_DATE_NONE && e->value_date < w->c.judged_on;
}

/* A backdated entry takes a later charge-off back, and the policy may not ask for it twice. */
static void loss_again(struct run *r, struct work *w, const struct tl_case *rerun)
{
    const struct why why = tl_why_entry(r, w->c.floor_on, "engine.charge_off",
                                        "it was charged off, but for the entry that is undone");

    if (rerun->charged_off && !tl_policy_blocked(w->policy, &w->c, TL_CLASS_CHARGE_OFF))
        (void)tl_case_charge_off(r, w, &why);
}

static void correct(struct run *r, struct work *w, const struct tl_entry *e,
                    struct recalculation *plan)
{
    if (plan->step == RECALCULATION_INSTEAD)
        w->c.terms_leaf = r->entry_leaf;
    tl_correct_to(r, w, &plan->t, &plan->rerun, plan->dates);
    if (e->type == TL_ENTRY_OVERRULE)
        loss_again(r, w, &plan->rerun.w->c);
    w->paced = steps_cost_money(w->policy);
    if (is_payment_before_judgment(w, e))
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "paid before the judgment, whose amounts stand: lower the debt with an "
                   "ADJUSTMENT if the court did not count this payment");
}

void tl_recalculation_end(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b, struct recalculation *plan)
{
    w->provisional = false;
    if (plan->step == RECALCULATION_NONE || !had_effect(r, w, e, b, plan) || r->status != TL_OK)
        return;
    if (plan->step == RECALCULATION_KEEP || plan->step == RECALCULATION_RERUN)
        timeline_change(r, w, e, b, plan);
    if (plan->step == RECALCULATION_RERUN && !rerun_fits(r, w, plan))
        rerun_failed(r, w, e, plan);
    if (plan->step == RECALCULATION_RERUN || plan->step == RECALCULATION_INSTEAD)
        correct(r, w, e, plan);
    if (plan->step != RECALCULATION_RESTART)
        tl_timeline_store(r, &w->c.id, &plan->t);
    else
        w->restart = e->type == TL_ENTRY_TAKEN_OVER ? RESTART_WHOLE : RESTART_TODAY;
    if (plan->inexact != NULL && tl_entry_weighs(e->type))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, plan->inexact);
}

static void restart(struct run *r, struct work *w)
{
    struct timeline t;

    if (!tl_run_has(r, FIX_SAME_FACTS) || w->restart == RESTART_NONE || r->status != TL_OK)
        return;
    t.base.on = r->clock.closed_on + 1;
    t.base.from_on = w->restart == RESTART_WHOLE ? TL_DATE_NONE : t.base.on;
    t.count = 0;
    w->restart = RESTART_NONE;
    if (tl_case_sold(r, w)) {
        tl_timeline_forget(r, &w->c.id);
        return;
    }
    tl_timeline_rebase(r, r->state, &w->c, &t);
    if (w->c.entries > 1)
        tl_timeline_store(r, &w->c.id, &t);
}

void tl_case_keep(struct run *r, struct work *w)
{
    tl_aside_keep(r, w);
    if (r->status == TL_OK)
        tl_work_store(r, w, tl_timers_next(w));
    restart(r, w);
}

/* ---- commissions (earnings.h) -------------------------------------------- */

/* False: the rerun does not tell what the payments have paid. */
static bool commission_correct(struct run *r, struct work *w, const struct timeline *t)
{
    struct tl_rule_use pace[TL_RULES_MAX];
    struct rerun rerun;
    bool ran;

    memcpy(pace, r->k->rerun.work.use, sizeof pace); /* the timers still read it: tl_pace_take */
    ran = tl_rerun(r, w, t, t->count, &rerun);
    memcpy(r->k->rerun.work.use, pace, sizeof pace);
    return ran && tl_earnings_restate(r, w, t, &rerun);
}

void tl_earnings_end(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b, const struct earnings_before *before)
{
    struct timeline t;
    bool followed;

    if (!tl_run_has(r, FIX_SAME_COMMISSION) || w->c.placements == 0 ||
        w->c.denials + w->c.duplicates != before->refusals)
        return;
    tl_earnings_note_days(r, w, e, before);
    if (r->rerun || r->status != TL_OK || !tl_entry_weighs(e->type) || tl_case_sold(r, w))
        return;
    followed = w->restart == RESTART_NONE && tl_timeline_load(r, &w->c.id, &t);
    if (followed && tl_earnings_order(r, w, e, before, &t))
        followed = commission_correct(r, w, &t);
    tl_earnings_doubt(r, w, e, b, before, followed ? &t : NULL);
}

/* A case takes over the money of a rerun.  Each difference is posted, and recorded with the
 * decisions that statements already know: interest, a fee, an adjustment, an allocation. */
#include "balance/balance.h"
#include "balance/placed.h"
#include "engine.h"
#include "lifecycle/lifecycle.h"
#include "policy/rules.h"
#include "timeline.h"

#include "tl/check.h"
#include "tl/tradeline.h"

#define CITATION "recalculated with all entries in the order of their dates"

static bool same_course(const struct work *a, const struct work *b)
{
    return a->c.paid_minor == b->c.paid_minor &&
           (a->c.legal == TL_LEGAL_JUDGED) == (b->c.legal == TL_LEGAL_JUDGED) &&
           a->c.instalments == b->c.instalments && a->c.waived_on == b->c.waived_on;
}

/* The holds that stop interest or fees, with `manual` as those that were set by hand. */
static uint32_t money_holds(const struct work *w, uint32_t manual)
{
    const uint32_t classes = 1u << TL_CLASS_INTEREST | 1u << TL_CLASS_FEE;
    uint32_t holds = manual | w->c.fact_holds | tl_tradeline_fraud_hold(&w->c);

    for (uint32_t i = 0; i < w->c.disputes.count; i++)
        holds |= 1u << w->dispute[i].hold;
    for (uint32_t i = 0; i < TL_HOLDS; i++)
        holds &= (w->policy->hold_masks[i] & classes) != 0 ? UINT32_MAX : ~(1u << i);
    return holds;
}

/* Two cases that were canceled or written off owe the same, whatever they were charged. */
static bool same_charges(const struct tl_case *x, const struct tl_case *y, int32_t today)
{
    return x->fee_charged_minor == y->fee_charged_minor &&
           x->interest_charged_minor + tl_case_pending(x, today) ==
               y->interest_charged_minor + tl_case_pending(y, today);
}

bool tl_cases_agree(const struct run *r, const struct work *a, const struct work *b)
{
    const int32_t today = r->clock.closed_on + 1;
    const struct tl_case *x = &a->c;
    const struct tl_case *y = &b->c;

    if (tl_run_has(r, FIX_SAME_CHARGES) && !same_charges(x, y, today))
        return false;
    return same_course(a, b) && x->principal_minor == y->principal_minor &&
           x->interest_minor + tl_case_pending(x, today) ==
               y->interest_minor + tl_case_pending(y, today) &&
           x->fee_minor == y->fee_minor && x->cost_minor == y->cost_minor &&
           x->tax_minor == y->tax_minor && x->unapplied_minor == y->unapplied_minor &&
           x->credit_minor == y->credit_minor && x->deal == y->deal &&
           x->manual_holds == y->manual_holds &&
           money_holds(a, x->manual_holds) == money_holds(b, y->manual_holds);
}

/* Money alone ends a case in these stages, and opens it again. */
static bool follows_money(const struct tl_case *c)
{
    return !tl_case_ended(c) || c->stage == TL_STAGE_PAID || c->stage == TL_STAGE_SETTLED;
}

bool tl_correctable(const struct work *w, const struct rerun *to)
{
    const struct tl_case *c = &to->w->c;

    return !to->refused && same_course(w, to->w) && !tl_amount_out_of_range(c) &&
           !tl_amount_out_of_range(&w->c) && (follows_money(&w->c) || tl_case_ended(c)) &&
           (c->stage != TL_STAGE_UNCOLLECTIBLE || !follows_money(&w->c)) &&
           money_holds(w, c->manual_holds) == money_holds(to->w, c->manual_holds);
}

/* ---- differences --------------------------------------------------------- */

/* How much more the rerun has. */
struct difference {
    int64_t charged[TL_BUCKETS];
    int64_t paid[TL_BUCKETS];
    int64_t applied;
    int64_t adjusted;
    int64_t credit;
    int64_t unexplained;
};

static struct difference difference_of(struct tl_case *from, struct tl_case *to)
{
    struct difference d = {.applied = from->unapplied_minor - to->unapplied_minor,
                           .adjusted = to->adjusted_minor - from->adjusted_minor,
                           .credit = to->credit_minor - from->credit_minor,
                           .unexplained = to->unexplained_minor - from->unexplained_minor};

    for (enum tl_bucket b = 0; b < TL_BUCKETS; b++) {
        d.charged[b] = *tl_bucket_charged(to, b) - *tl_bucket_charged(from, b);
        d.paid[b] = *tl_bucket_paid(to, b) - *tl_bucket_paid(from, b);
    }
    return d;
}

static struct side own(const struct work *w, enum tl_account_no account)
{
    return (struct side){account, w->c.owner};
}

static void difference_post(struct run *r, struct work *w, const struct difference *d)
{
    static const enum tl_account_no income[TL_BUCKETS] = {
        TL_ACCOUNT_PRINCIPAL, TL_ACCOUNT_INTEREST, TL_ACCOUNT_FEE, TL_ACCOUNT_COST, TL_ACCOUNT_TAX};
    const struct side adjustment = own(w, TL_ACCOUNT_ADJUSTMENT);
    const struct side unapplied = own(w, TL_ACCOUNT_UNAPPLIED);

    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        tl_claim_change(r, w, own(w, income[i]), d->charged[i]);
    tl_claim_change(r, w, adjustment, d->adjusted);
    tl_credit_change(r, w, d->credit, TL_ACCOUNT_ADJUSTMENT);
    tl_books_post(r, w->c.currency, adjustment, own(w, TL_ACCOUNT_UNEXPLAINED), d->unexplained);
    tl_claim_change(r, w, unapplied, -d->applied);
    if (w->c.charged_off) {
        int64_t recovered = -lesser(-d->applied, w->c.recovered_minor);

        w->c.recovered_minor += recovered;
        tl_books_post(r, w->c.currency, unapplied, own(w, TL_ACCOUNT_RECOVERY), recovered);
        tl_books_post(r, w->c.currency, unapplied, own(w, TL_ACCOUNT_INTEREST),
                      d->applied - recovered);
    }
}

/* Each fee that only the rerun assessed gets the decision of its rule, and leaves `d`. */
static void fees_record(struct run *r, struct work *w, const struct work *to, struct difference *d)
{
    const struct rerun_room *room = &r->k->rerun;
    uint32_t missing[TL_RULES_MAX];
    bool added[RERUN_FEES_MAX];

    for (uint32_t i = 0; i < TL_RULES_MAX; i++)
        missing[i] = to->use[i].fires - lesser_u32(to->use[i].fires, w->use[i].fires);
    for (uint32_t i = room->fees; i-- > 0;) {
        added[i] = missing[room->fee[i].rule] != 0;
        missing[room->fee[i].rule] -= added[i];
    }
    for (uint32_t i = 0; i < room->fees; i++) {
        const struct rerun_fee *fee = &room->fee[i];
        const struct tl_rule *rule = &w->policy->rule[fee->rule];
        const struct why why = tl_why_entry(r, fee->on, rule->id, rule->citation);

        if (!added[i])
            continue;
        w->c.penalty_leaf = tl_decide(r, w, TL_DECISION_FEE_ASSESSED, &why,
                                      &(struct tl_body_fee){rule->bucket, fee->amount_minor});
        d->charged[rule->bucket] -= fee->amount_minor;
    }
}

static void charge_record(struct run *r, struct work *w, enum tl_bucket bucket, int64_t amount,
                          const struct why *why)
{
    const struct tl_body_fee fee = {(uint8_t)bucket, amount};

    if (amount != 0 && bucket == TL_BUCKET_INTEREST && w->c.segments.count != 0)
        tl_interest_record(r, w, sooner(w->on, w->c.accrued_on), amount, why);
    else if (amount != 0)
        tl_decide(r, w, TL_DECISION_FEE_ASSESSED, why, &fee);
}

/* `settled`: the part of the adjustments that decisions about a settlement or loss state. */
static void difference_record(struct run *r, struct work *w, const struct difference *d,
                              int64_t settled, const struct why *why)
{
    const struct tl_body_allocation moved = tl_allocation_body(d->paid, 0, false);
    struct why reason = *why;
    bool moves = false;

    charge_record(r, w, TL_BUCKET_INTEREST, d->charged[TL_BUCKET_INTEREST], why);
    charge_record(r, w, TL_BUCKET_FEE, d->charged[TL_BUCKET_FEE], why);
    tl_adjusted_note(r, w,
                     d->charged[TL_BUCKET_PRINCIPAL] + d->charged[TL_BUCKET_COST] +
                         d->charged[TL_BUCKET_TAX] + d->adjusted - settled,
                     d->credit, why);
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        moves = moves || d->paid[i] != 0;
    reason.rule = "engine.credit"; /* to every reader: an allocation that is no new money */
    if (moves)
        tl_decide(r, w, TL_DECISION_ALLOCATION, &reason, &moved);
}

/* ---- what is taken over -------------------------------------------------- */

static void amounts_take(struct tl_case *c, struct tl_case *to)
{
    for (enum tl_bucket b = 0; b < TL_BUCKETS; b++) {
        *tl_bucket_owed(c, b) = *tl_bucket_owed(to, b);
        *tl_bucket_charged(c, b) = *tl_bucket_charged(to, b);
        *tl_bucket_paid(c, b) = *tl_bucket_paid(to, b);
        *tl_bucket_credited(c, b) = *tl_bucket_credited(to, b);
    }
    c->unapplied_minor = to->unapplied_minor;
    c->adjusted_minor = to->adjusted_minor;
    c->credits = to->credits;
    c->voided = to->voided;
    if (to->voided_by_fact && !c->voided_by_fact && c->stage == to->stage) {
        c->voided_by_fact = true;
        c->reopen_stage = to->reopen_stage;
    }
    c->instalments_due = to->instalments_due;
    c->instalment_on = to->instalment_on;
    c->advance_minor = to->advance_minor;
    c->unscheduled_minor = to->unscheduled_minor;
}

static void interest_take(struct tl_case *c, const struct tl_case *to)
{
    c->segments = to->segments;
    c->daycount = to->daycount;
    c->accrued_on = to->accrued_on;
    c->interest_booked_minor = to->interest_booked_minor;
    c->folded_minor = to->folded_minor;
    c->folded_part = to->folded_part;
    c->judged_minor = to->judged_minor;
    c->judged_left_minor = to->judged_left_minor;
    c->agreed_bp = to->agreed_bp;
}

static void listing_take(struct tl_case *c, const struct tl_case *to)
{
    c->unexplained_minor = to->unexplained_minor;
    c->list_base_on = to->list_base_on;
    c->list_base_minor = to->list_base_minor;
    c->list_own_minor = to->list_own_minor;
    c->movements = to->movements;
    c->list_rows = to->list_rows;
}

static void list_own(struct tl_list *list, struct tl_buf *room)
{
    size_t start = room->len;

    if (list->count == 0)
        return;
    tl_buf_put(room, list->raw.ptr, list->raw.len);
    TL_CHECK(!room->full);
    list->raw.ptr = tl_buf_bytes(room).ptr + start;
}

/* The next rerun overwrites what they borrow, and may come before the case is stored. */
static void lists_own(struct work *w)
{
    struct tl_buf segments = tl_buf(w->segments, sizeof w->segments);
    struct tl_buf credits = tl_buf(w->credits, sizeof w->credits);
    struct tl_buf listing = tl_buf(w->listing, sizeof w->listing);
    struct tl_buf voided = tl_buf(w->voided, sizeof w->voided);

    list_own(&w->c.segments, &segments);
    list_own(&w->c.credits, &credits);
    list_own(&w->c.movements, &listing);
    list_own(&w->c.list_rows, &listing);
    list_own(&w->c.voided, &voided);
}

/* Where charges differ, the steps that late_facts.c keeps of fees no longer say what stands. */
static void fees_take(struct run *r, struct work *w, const struct work *to,
                      const struct difference *d)
{
    bool differ = w->c.fees != to->c.fees;
    uint8_t place[TL_RULES_MAX];

    for (uint32_t i = 0; i < TL_RULES_MAX; i++) {
        bool fee = i < w->policy->rule_count && w->policy->rule[i].action == TL_ACTION_ASSESS_FEE;

        place[i] = fee ? UINT8_MAX : (uint8_t)i;
        differ = differ || (fee && d->charged[w->policy->rule[i].bucket] != 0);
        if (fee)
            w->use[i] = to->use[i];
    }
    w->c.fees = to->c.fees;
    w->c.penalty_on = to->c.penalty_on;
    if (differ)
        tl_traces_move(r, w, place);
}

void tl_pace_take(const struct run *r, struct work *w, uint64_t idle)
{
    const struct work *to = &r->k->rerun.work;

    for (uint32_t i = 0; w->paced && i < w->policy->rule_count; i++) {
        enum tl_action action = (enum tl_action)w->policy->rule[i].action;

        if ((action == TL_ACTION_SET_STAGE || action == TL_ACTION_CHARGE_OFF) &&
            (idle >> i & 1u) == 0 && w->use[i].fires == to->use[i].fires)
            w->use[i] = to->use[i];
    }
}

/* So that a reversal takes back what the payment goes to now.  Its commission stays. */
static void payment_take(struct run *r, const struct work *w, struct rerun *to,
                         const struct tl_state_key *key, bool loss)
{
    struct tl_paid paid;
    struct tl_paid now;

    if (tl_paid_load(r, key, &paid) != TL_OK || tl_paid_load(&to->run, key, &now) != TL_OK ||
        tl_paid_total(&paid) != tl_paid_total(&now))
        return;
    now.after_charge_off = loss ? now.after_charge_off : paid.after_charge_off;
    if (paid.principal_minor == now.principal_minor && paid.interest_minor == now.interest_minor &&
        paid.fee_minor == now.fee_minor && paid.cost_minor == now.cost_minor &&
        paid.tax_minor == now.tax_minor && paid.after_charge_off == now.after_charge_off)
        return;
    paid.principal_minor = now.principal_minor;
    paid.interest_minor = now.interest_minor;
    paid.fee_minor = now.fee_minor;
    paid.cost_minor = now.cost_minor;
    paid.tax_minor = now.tax_minor;
    paid.unapplied_minor = now.unapplied_minor;
    paid.after_charge_off = now.after_charge_off;
    tl_recovery_count(r, w, &paid, paid.reversed ? 0 : tl_paid_total(&paid) - paid.unapplied_minor);
    tl_run_put(r, key, &tl_paid_record, &paid);
}

static void payments_take(struct run *r, const struct work *w, const struct timeline *t,
                          struct rerun *to, bool loss)
{
    struct tl_state_key key;
    struct told told;

    for (uint32_t i = 0; i < t->count; i++) {
        tl_timeline_read(&t->row[i], &told);
        if (tl_told_payment(&told, &key))
            payment_take(r, w, to, &key, loss);
    }
}

/* Interest that was written off is income taken back, so that is what the loss trades with. */
static void loss_take(struct run *r, struct work *w, const struct tl_case *to)
{
    const struct side income = own(w, TL_ACCOUNT_INTEREST);

    tl_books_post(r, w->c.currency, own(w, TL_ACCOUNT_LOSS), income,
                  to->charged_off_minor - w->c.charged_off_minor);
    tl_books_post(r, w->c.currency, income, own(w, TL_ACCOUNT_RECOVERY),
                  to->recovered_minor - w->c.recovered_minor);
    w->c.charged_off_minor = to->charged_off_minor;
    w->c.recovered_minor = to->recovered_minor;
}

static void holds_take(struct run *r, struct work *w, const struct tl_case *to)
{
    if ((w->c.manual_holds & ~to->manual_holds) != 0)
        tl_finding(r, w, TL_DECISION_ALERT, TL_ENTRY_HOLD_SET,
                   "a release with a later date ends this hold: set it again if it still applies");
    if ((to->manual_holds & ~w->c.manual_holds) != 0)
        tl_finding(r, w, TL_DECISION_ALERT, TL_ENTRY_HOLD_RELEASE,
                   "the hold was set again after the date of this release, and still applies");
    w->c.manual_holds = to->manual_holds;
    tl_holds_gather(w);
}

/* A corrected due date of an invoice is no new one, so the letters that were sent stay sent. */
static void letters_follow(struct work *w, int32_t due_on)
{
    for (uint32_t i = 0; w->c.instalments == 0 && i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (tl_rule_is_outward(rule) && rule->anchor == TL_FEATURE_DUE_ON &&
            w->use[i].reviews != 0 && w->use[i].anchor == w->c.due_on)
            w->use[i].anchor = due_on;
    }
}

static void dates_take(struct work *w, const struct work *to, uint32_t dates)
{
    const struct tl_case *c = &to->c;
    bool pursued = w->c.stage >= TL_STAGE_OVERDUE && w->c.stage != TL_STAGE_RESOLUTION &&
                   !tl_case_ended(&w->c);

    if ((dates & CORRECT_DELINQUENCY) != 0 && (c->commenced_on != TL_DATE_NONE || !pursued))
        w->c.commenced_on = c->commenced_on;
    if ((dates & CORRECT_DUE) == 0)
        return;
    letters_follow(w, c->due_on);
    w->c.due_on = c->due_on;
    if (w->facets.f.returned_to_on != to->facets.f.returned_to_on)
        tl_work_facets(w)->f.returned_to_on = to->facets.f.returned_to_on;
}

/* Installments that fell due only in the rerun get their own decisions, and their debits. */
static void schedule_level(struct run *r, struct work *w, const struct tl_case *to)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.instalment", "the schedule agreed on");

    tl_why_add(&why, w->c.terms_leaf);
    while (w->c.instalments_due < to->instalments_due && r->status == TL_OK) {
        why.date = later(w->c.floor_on, w->c.instalment_on);
        if (tl_part_falls_due(r, w, &why) && w->c.instalments_due == to->instalments_due)
            tl_debit_due(r, w, tl_case_past_due(to), &why);
    }
}

/* Interest stays booked up to the same day. */
static void interest_level(struct rerun *to, const struct tl_case *c, const struct why *why)
{
    int32_t today = to->run.clock.closed_on + 1;

    if (c->segments.count == 0)
        return;
    to->w->on = today;
    tl_interest_book(&to->run, to->w, sooner(c->accrued_on, today), why);
    tl_case_settle(&to->run, to->w, why);
}

/* The case may have ended in another way than the rerun, and so have another cap on interest.
 * That cap holds from today: from the late entry's day it would undo the rerun's interest. */
static void cap_level(const struct run *r, struct work *w)
{
    const int32_t on = w->on;

    w->on = r->clock.closed_on + 1;
    tl_interest_follow(w);
    w->on = on;
}

void tl_correct_to(struct run *r, struct work *w, const struct timeline *t, struct rerun *to,
                   uint32_t dates)
{
    const struct why why = tl_why_entry(r, w->c.floor_on, "engine.recalculated", CITATION);
    struct tl_case *c = &to->w->c;
    bool loss = w->c.charged_off && c->charged_off && w->c.charged_off_on == c->charged_off_on;
    int64_t settled = 0;
    struct difference d;

    schedule_level(r, w, c);
    interest_level(to, &w->c, &why);
    if ((w->c.forgiven_on == TL_DATE_NONE) != (c->forgiven_on == TL_DATE_NONE))
        settled = tl_forgiven_sum(&w->c) - tl_forgiven_sum(c);
    d = difference_of(&w->c, c);
    difference_post(r, w, &d);
    amounts_take(&w->c, c);
    interest_take(&w->c, c);
    listing_take(&w->c, c);
    lists_own(w);
    fees_record(r, w, to->w, &d);
    settled += tl_loss_correct(r, w, c);
    difference_record(r, w, &d, settled, &why);
    fees_take(r, w, to->w, &d);
    payments_take(r, w, t, to, loss);
    if (loss)
        loss_take(r, w, c);
    holds_take(r, w, c);
    tl_correct_deals(r, w, t, to, &why);
    if ((dates & CORRECT_CHARGE_OFF) != 0 && w->c.charged_off && !c->charged_off)
        tl_charge_off_undo(r, w, TL_STAGE_INTERNAL, &why);
    if ((dates & CORRECT_STAGE) != 0)
        tl_correct_stage(r, w, to->w, dates, &why);
    dates_take(w, to->w, dates);
    cap_level(r, w);
    tl_run_fail(r, to->run.status);
    TL_INVARIANT(r->status != TL_OK || tl_work_ok(w));
}

/* A case takes over what a rerun found of its arrangements and promises, and the stage that goes
 * with them.  Each verdict that changes is recorded. */
#include "balance/balance.h"
#include "lifecycle/lifecycle.h"
#include "timeline.h"

#include "tl/check.h"
#include "tl/deadlines.h"
#include "tl/menu.h"

#include <string.h>

int64_t tl_forgiven_sum(const struct tl_case *c)
{
    if (c->forgiven_on == TL_DATE_NONE)
        return 0;
    return c->principal_forgiven_minor + c->interest_forgiven_minor + c->fee_forgiven_minor +
           c->cost_forgiven_minor + c->tax_forgiven_minor;
}

static uint64_t real_leaf(const struct timeline *t, const struct rerun *to, uint64_t leaf)
{
    for (uint32_t i = 0; i < t->count; i++) {
        if (to->leaf[i] == leaf)
            return t->row[i].leaf;
    }
    return leaf;
}

static void alert(struct run *r, struct work *w, const char *text, const struct why *why)
{
    const struct tl_body_finding body = {0, tl_bytes_str(text)};

    tl_decide(r, w, TL_DECISION_ALERT, why, &body);
}

/* ---- promises ------------------------------------------------------------ */

static void promise_take(struct tl_case *c, const struct tl_case *to)
{
    c->promise_minor = to->promise_minor;
    c->promise_on = to->promise_on;
    c->promise_wait_on = to->promise_wait_on;
    c->promise_base_minor = to->promise_base_minor;
    c->promise_listed_minor = to->promise_listed_minor;
    c->promises = to->promises;
    c->promises_kept = to->promises_kept;
    c->promises_broken = to->promises_broken;
    c->promise_kept_on = to->promise_kept_on;
    c->promise_over_minor = to->promise_over_minor;
    c->broken_promise_on = to->broken_promise_on;
}

static void promise_record(struct run *r, struct work *w, const struct tl_case *was,
                           const struct why *why)
{
    const struct tl_case *c = &w->c;
    bool kept = c->promise_kept_on != TL_DATE_NONE;
    bool was_kept = was->promise_kept_on != TL_DATE_NONE;
    bool broken = c->promises_broken > was->promises_broken && !kept &&
                  c->promise_on == TL_DATE_NONE && (was_kept || was->promise_on != TL_DATE_NONE);
    int64_t paid = kept ? c->promise_minor + c->promise_over_minor
                        : lesser(tl_promise_met(c), c->promise_minor);
    const struct tl_body_deal_end body = {c->promise_minor, paid, 0};
    struct why reason = *why;

    tl_why_add(&reason, c->promise_leaf);
    if (kept && !was_kept)
        w->c.promise_kept_leaf = tl_decide(r, w, TL_DECISION_PROMISE_KEPT, &reason, &body);
    else if (broken)
        tl_decide(r, w, TL_DECISION_PROMISE_BROKEN, &reason, &body);
    else if (c->promises_broken < was->promises_broken)
        alert(r, w, "an earlier promise was not broken", why);
    else if (c->promises_broken > was->promises_broken)
        alert(r, w, "an earlier promise was broken", why);
}

/* ---- arrangements -------------------------------------------------------- */

static void deal_take(struct tl_case *c, const struct tl_case *to)
{
    c->deal = to->deal;
    c->deal_minor = to->deal_minor;
    c->deal_parts = to->deal_parts;
    c->deal_done = to->deal_done;
    c->deal_step = to->deal_step;
    c->deal_grace_days = to->deal_grace_days;
    c->deal_due_on = to->deal_due_on;
    c->deal_expires_on = to->deal_expires_on;
    c->deal_next_on = to->deal_next_on;
    c->deal_debit_on = to->deal_debit_on;
    c->deal_base_minor = to->deal_base_minor;
    c->deal_listed_minor = to->deal_listed_minor;
    c->deal_rest_minor = to->deal_rest_minor;
    c->deal_deadline_on = to->deal_deadline_on;
    c->standing_offer_minor = to->standing_offer_minor;
    c->standing_offer_from_on = to->standing_offer_from_on;
    c->standing_offer_until_on = to->standing_offer_until_on;
    c->deal_total_minor = to->deal_total_minor;
    c->deal_down_minor = to->deal_down_minor;
    c->deal_then_on = to->deal_then_on;
    c->deal_second_day = to->deal_second_day;
    c->deal_spare = to->deal_spare;
    c->deal_moves = to->deal_moves;
    c->deals_broken = to->deals_broken;
    c->broken_deal = to->broken_deal;
    c->broken_deal_on = to->broken_deal_on;
    c->forgiven_on = to->forgiven_on;
    c->principal_forgiven_minor = to->principal_forgiven_minor;
    c->interest_forgiven_minor = to->interest_forgiven_minor;
    c->fee_forgiven_minor = to->fee_forgiven_minor;
    c->cost_forgiven_minor = to->cost_forgiven_minor;
    c->tax_forgiven_minor = to->tax_forgiven_minor;
}

static struct tl_list shifts_copy(uint8_t to[TL_DEAL_SHIFTS_MAX * 8u], struct tl_list shifts)
{
    TL_CHECK(shifts.raw.len <= (size_t)TL_DEAL_SHIFTS_MAX * 8u);
    if (shifts.count == 0)
        return (struct tl_list){TL_BYTES_NONE, 0};
    memcpy(to, shifts.raw.ptr, shifts.raw.len);
    return (struct tl_list){tl_bytes(to, shifts.raw.len), shifts.count};
}

/* They say which installments have been billed. */
static void parts_take(struct run *r, const struct work *w, struct rerun *to)
{
    const struct tl_state_key key = tl_key_deal(&w->c.id);
    struct tl_bytes value;

    if (w->c.deal_step != TL_STEP_LISTED)
        return;
    tl_run_fail(r, tl_overlay_get(to->run.state, tl_state_key_bytes(&key), &value));
    if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), value));
}

/* A debit that fell due only in the rerun is left to the case's own timer. */
static void debit_renew(struct run *r, struct work *w, const struct tl_case *was)
{
    int32_t closed_on = r->clock.closed_on;

    if (!tl_deal_in_parts(&w->c) || !w->facets.f.autopay ||
        (tl_deal_runs(was) &&
         (was->deal_debit_on == TL_DATE_NONE || was->deal_debit_on > closed_on)))
        return;
    for (uint32_t i = w->c.deal_done; i < w->c.deal_parts; i++) {
        int32_t debit_on = tl_part_at(r, w, i).due_on - 1;

        if (debit_on > closed_on)
            return;
        w->c.deal_debit_on = debit_on;
    }
}

static bool broke_anew(const struct tl_case *c, const struct tl_case *was)
{
    return c->broken_deal != TL_DEAL_NONE &&
           (was->broken_deal == TL_DEAL_NONE || was->broken_deal_on != c->broken_deal_on);
}

static void part_record(struct run *r, struct work *w, uint32_t index, bool kept,
                        const struct why *why)
{
    const struct part part = tl_part_at(r, w, index);
    /* Of the money that came in all, at most what was due counts for an installment. */
    const struct tl_body_instalment body = {(uint16_t)(index + 1u), part.due_on, part.amount_minor,
                                            lesser(tl_deal_met(&w->c), part.sum_minor)};

    tl_decide(r, w, kept ? TL_DECISION_INSTALMENT_KEPT : TL_DECISION_INSTALMENT_MISSED, why, &body);
}

/* The installments that the rerun judged and the case had not, or judged otherwise. */
static void parts_record(struct run *r, struct work *w, const struct tl_case *was,
                         const struct why *why)
{
    const struct tl_case *c = &w->c;
    bool missed = c->broken_deal != TL_DEAL_NONE;
    uint32_t from =
        was->deal_done - (was->broken_deal != TL_DEAL_NONE && was->deal_done != 0 ? 1u : 0u);

    if (c->deal_done == 0 || c->deal_leaf != was->deal_leaf || (missed && !broke_anew(c, was)))
        return;
    if (missed)
        from = lesser_u32(from, c->deal_done - 1u);
    for (uint32_t i = 0; i < c->deal_done; i++) {
        const bool deferred = tl_plan_deferred(c, i);

        if (i >= from || deferred != tl_plan_deferred(was, i))
            part_record(r, w, i, !deferred && (!missed || i + 1u < c->deal_done), why);
    }
}

/* 0: the arrangement has not ended, or has as the case knew. */
static enum tl_type deal_verdict(const struct tl_case *c, const struct tl_case *was)
{
    bool plan = was->deal == TL_DEAL_PLAN || was->broken_deal == TL_DEAL_PLAN;
    uint32_t broken_before = was->deals_broken - (was->broken_deal != TL_DEAL_NONE);

    if ((c->forgiven_on == TL_DATE_NONE) != (was->forgiven_on == TL_DATE_NONE))
        return c->forgiven_on != TL_DATE_NONE ? TL_DECISION_SETTLEMENT_COMPLETED
                                              : TL_DECISION_SETTLEMENT_VOID;
    if (broke_anew(c, was))
        return c->broken_deal == TL_DEAL_PLAN ? TL_DECISION_PLAN_BROKEN
                                              : TL_DECISION_SETTLEMENT_VOID;
    if (plan && c->deal == TL_DEAL_NONE && c->broken_deal == TL_DEAL_NONE &&
        c->deals_broken <= broken_before)
        return TL_DECISION_PLAN_COMPLETED;
    return 0;
}

static void deal_record(struct run *r, struct work *w, const struct tl_case *was,
                        const struct why *why)
{
    const struct tl_case *c = &w->c;
    const struct tl_body_deal_end body = {c->deal_minor, tl_deal_paid(c), tl_forgiven_sum(c)};
    enum tl_type verdict = deal_verdict(c, was);
    struct why reason = *why;

    tl_why_add(&reason, c->deal_leaf);
    if (tl_deal_runs(c) && !tl_deal_runs(was))
        alert(r, w, "the deal was not broken: it was paid in time, and goes on", &reason);
    else if (c->deals_broken < was->deals_broken && verdict == 0)
        alert(r, w, "an earlier arrangement was not broken", why);
    parts_record(r, w, was, &reason);
    if (verdict != 0)
        tl_decide(r, w, verdict, &reason, &body);
}

/* ---- the stage ----------------------------------------------------------- */

/* Ends the case as the rerun did; one that its owner ended stays as it is. */
static void stage_end(struct run *r, struct work *w, const struct tl_case *to,
                      const struct why *why)
{
    if (!tl_case_ended(&w->c))
        w->c.reopen_stage = w->c.stage;
    else if (w->c.stage == TL_STAGE_DISCHARGED) /* it was paid before that */
        w->c.reopen_stage = to->reopen_stage;
    else if (w->c.stage != TL_STAGE_PAID && w->c.stage != TL_STAGE_SETTLED)
        return;
    w->c.paid_up_on = to->paid_up_on;
    tl_stage_set(r, w, (enum tl_stage)to->stage, why);
}

void tl_correct_deals(struct run *r, struct work *w, const struct timeline *t, struct rerun *to,
                      const struct why *why)
{
    const struct tl_case *c = &to->w->c;
    struct tl_case was = w->c;
    uint8_t shifts[sizeof w->shifts];

    was.deal_shifts = shifts_copy(shifts, was.deal_shifts);
    if (tl_case_ended(&w->c) && !tl_case_ended(c))
        tl_case_reopen(r, w, why);
    promise_take(&w->c, c);
    deal_take(&w->c, c);
    tl_started_take(w, c);
    w->c.deal_shifts = shifts_copy(w->shifts, c->deal_shifts);
    w->c.promise_leaf = real_leaf(t, to, c->promise_leaf);
    w->c.deal_leaf = real_leaf(t, to, c->deal_leaf);
    parts_take(r, w, to);
    debit_renew(r, w, &was);
    promise_record(r, w, &was, why);
    deal_record(r, w, &was, why);
    if (tl_case_ended(c))
        stage_end(r, w, c, why);
    else if (tl_deal_runs(c) && !tl_deal_runs(&was))
        tl_collection_rests(r, w, why);
    else
        tl_stage_resume(r, w, why);
}

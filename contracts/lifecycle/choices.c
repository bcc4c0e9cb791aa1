/* What a debtor chooses from the policy's menu, and changes to a running plan (ADR 68).
 *
 * A choice is offer and acceptance in one entry, so it can never accept another offer. */
#include "balance/balance.h"
#include "lifecycle.h"

#include "tl/menu.h"
#include "tl/started.h"

static int32_t day_of(const struct run *r, const struct tl_entry *e)
{
    return later(e->value_date, r->clock.closed_on + 1);
}

static bool denied(struct run *r, struct work *w, const struct tl_entry *e, const char *fault)
{
    if (fault != NULL)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
    return fault != NULL;
}

/* ---- choosing ---- */

static const char *choice_fault(const struct run *r, const struct work *w, const struct tl_entry *e,
                                const union tl_body *b)
{
    struct tl_menu_limits limits;
    struct tl_plan_terms plan;

    /* What was agreed stands, whatever the balance turns out to have been. */
    if (r->rerun)
        return tl_case_ended(&w->c) ? "the debt has ended" : NULL;
    if (e->value_date > tl_day_before(r->block->time_ms) + 2)
        return "that day has not come yet";
    limits = tl_menu_limits_of(w->policy, &w->c, &w->facets, day_of(r, e),
                               e->type == TL_ENTRY_PLAN_CHANGE);
    if (e->type == TL_ENTRY_SETTLEMENT_CHOSEN)
        return tl_menu_settlement_fault(&limits, &b->promise);
    plan = tl_plan_terms_of(e->type, b);
    return tl_menu_plan_fault(&limits, &plan);
}

static void settlement_choose(struct run *r, struct work *w, const struct tl_body_promise *b)
{
    tl_offer_keep(r, w, TL_DEAL_SETTLEMENT_OFFERED, b->amount_minor);
    w->c.deal_due_on = b->pay_by_on;
    w->c.deal_expires_on = TL_DATE_NONE;
    w->c.deal_parts = 1;
    tl_deal_begin(r, w);
}

/* A change keeps the counts of the plan before, or changing would never end. */
static void plan_choose(struct run *r, struct work *w, uint16_t type, const union tl_body *b)
{
    const struct tl_plan_terms plan = tl_plan_terms_of(type, b);
    const bool change = type == TL_ENTRY_PLAN_CHANGE;
    const uint8_t moves = change ? (uint8_t)(w->c.deal_moves + 1u) : 0;
    const uint8_t spare = change && w->c.deal_total_minor != 0
                              ? w->c.deal_spare
                              : (uint8_t)(w->policy->menu.misses - 1u);

    if (tl_deal_runs(&w->c))
        w->c.deal = TL_DEAL_NONE;
    tl_offer_keep(r, w, TL_DEAL_PLAN_OFFERED, plan.part_minor);
    w->c.deal_due_on = plan.first_on;
    w->c.deal_expires_on = TL_DATE_NONE;
    w->c.deal_parts = (uint16_t)tl_plan_terms_parts(&plan);
    w->c.deal_step = (uint8_t)plan.step;
    w->c.deal_down_minor = plan.extras.down_minor;
    w->c.deal_then_on = plan.extras.then_on;
    w->c.deal_second_day = plan.extras.second_day;
    w->c.deal_grace_days = w->policy->menu.grace_days;
    w->c.deal_total_minor = plan.total_minor;
    w->c.deal_moves = moves;
    w->c.deal_spare = spare;
    tl_deal_begin(r, w);
}

/* ---- moving ---- */

static int32_t next_due_on(struct run *r, const struct work *w, uint32_t index)
{
    if (w->c.deal_step == TL_STEP_LISTED && index + 1u == w->c.deal_parts)
        return TL_DATE_MAX;
    return tl_part_at(r, w, index + 1u).due_on;
}

static const char *move_fault(struct run *r, const struct work *w, const struct tl_entry *e,
                              const struct tl_body_plan_move *b)
{
    const uint32_t index = b->number - 1u;
    int32_t until_on;
    int32_t due_on;

    if (w->c.deal != TL_DEAL_PLAN)
        return tl_menu_closed_text(TL_MENU_NO_PLAN);
    if (b->number <= w->c.deal_done || b->number > w->c.deal_parts)
        return "the plan has no such installment to come";
    due_on = tl_part_at(r, w, index).due_on;
    until_on = tl_menu_move_until(&w->policy->menu, &w->c, index, due_on, next_due_on(r, w, index));
    if (until_on == TL_DATE_NONE)
        return "the policy allows no further move of this installment";
    if (b->due_on <= later(due_on, day_of(r, e)) || b->due_on > until_on)
        return "an installment moves to a later day within the policy's limit, before the next one";
    return NULL;
}

static void plan_move(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_plan_move *b)
{
    const char *fault = move_fault(r, w, e, b);

    /* A late fact may show that the plan was over by then. */
    if ((r->rerun && fault != NULL) || denied(r, w, e, fault))
        return;
    tl_plan_shift(r, w, b->number - 1u, b->due_on);
    w->c.deal_moves++;
    w->c.deal_deadline_on = TL_DATE_NONE;
    w->c.deal_next_on = tl_part_until(r, w, w->c.deal_done);
    tl_deals_debit(r, w);
}

/* ---- ending ---- */

static void deal_drop(struct run *r, struct work *w, const char *rule, const char *citation)
{
    const struct why why = tl_why_entry(r, w->c.floor_on, rule, citation);

    w->c.deal = TL_DEAL_NONE;
    w->c.deal_next_on = w->c.deal_debit_on = TL_DATE_NONE;
    tl_stage_resume(r, w, &why);
}

static void plan_end(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (w->c.deal == TL_DEAL_PLAN)
        deal_drop(r, w, "engine.plan", "the plan was ended");
    else if (!r->rerun)
        (void)denied(r, w, e, tl_menu_closed_text(TL_MENU_NO_PLAN));
}

/* A debtor who has begun to pay keeps the settlement. */
static void settlement_end(struct run *r, struct work *w, const struct tl_entry *e)
{
    const bool begun = tl_deal_paid(&w->c) > 0 || tl_started_until(&w->c) != TL_DATE_NONE;

    if (w->c.deal == TL_DEAL_SETTLEMENT && (!begun || r->rerun))
        deal_drop(r, w, "engine.settlement", "the debtor took the settlement back");
    else if (!r->rerun)
        (void)denied(r, w, e, "no settlement is running, or a payment was made on it");
}

static void promise_end(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (w->c.promise_on != TL_DATE_NONE)
        w->c.promise_on = w->c.promise_wait_on = TL_DATE_NONE;
    else if (!r->rerun)
        (void)denied(r, w, e, "no promise is open");
}

/* The reason names what ends, so that a rerun cannot end something else (ADR 122).  These reasons
 * came with the rules that know started payments; under older ones, the entry ends a plan. */
static void end(struct run *r, struct work *w, const struct tl_entry *e, struct tl_bytes reason)
{
    const bool named = tl_run_has(r, FIX_STARTED);

    if (named && tl_bytes_eq(reason, tl_bytes_str("promise_withdrawn")))
        promise_end(r, w, e);
    else if (named && tl_bytes_eq(reason, tl_bytes_str("settlement_withdrawn")))
        settlement_end(r, w, e);
    else
        plan_end(r, w, e);
}

void tl_apply_choice(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    if (e->type == TL_ENTRY_PLAN_MOVE)
        plan_move(r, w, e, &b->plan_move);
    else if (e->type == TL_ENTRY_PLAN_END)
        end(r, w, e, b->answer.reason);
    else if (denied(r, w, e, choice_fault(r, w, e, b)))
        return;
    else if (e->type == TL_ENTRY_SETTLEMENT_CHOSEN)
        settlement_choose(r, w, &b->promise);
    else
        plan_choose(r, w, e->type, b);
}

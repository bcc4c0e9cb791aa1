/* Time: rules that fall due (a penalty so many days after a notice), rules that
 * watch facts.  Which day a rule falls due on is counted in
 * rules.c (tl_rule_due_with) and steps.c, which keeps the distance between steps;
 * from what, and how many days, is the policy's.
 *
 * A case's timers run in order of day, then of the policy.  They always run
 * before an entry touches the case, and again after it (an entry may lift what
 * held a rule back): a case that was touched has nothing due when the entry is
 * done.  A case nobody touches may have something due after a day was closed,
 * until a slice comes to it; that is what clock.work_left says.  work_bound.c
 * ends the timers of a case that would not end by themselves. */
#include "balance/balance.h"
#include "engine.h"
#include "lifecycle/lifecycle.h"

#include "tl/check.h"
#include "tl/debt_facts.h"

/* The leaf that set the date a rule counts from. */
static uint64_t anchor_leaf(const struct tl_case *c, enum tl_feature anchor)
{
    if (anchor == TL_FEATURE_NOTIFIED_ON)
        return c->notified_leaf;
    if (anchor == TL_FEATURE_PAID_ON)
        return c->paid_leaf;
    if (anchor == TL_FEATURE_DISPUTED_ON)
        return c->disputed_leaf;
    if (anchor == TL_FEATURE_PENALTY_ON)
        return c->penalty_leaf;
    if (anchor == TL_FEATURE_PLACED_ON)
        return c->placed_leaf;
    return c->opened_leaf;
}

static bool act_stage(struct run *r, struct work *w, const struct tl_rule *rule, struct why *why)
{
    if (!tl_stage_edge_ok((enum tl_stage)w->c.stage, (enum tl_stage)rule->stage) ||
        (rule->stage == TL_STAGE_REACTIVATED && w->facets.f.reactivation_stopped))
        return false;
    tl_held_missed(r, w, (enum tl_stage)rule->stage, why);
    tl_stage_reach(r, w, (enum tl_stage)rule->stage, why);
    return true;
}

static bool act_fee(struct run *r, struct work *w, const struct tl_rule *rule, struct why *why)
{
    int64_t amount = tl_run_has(r, FIX_MONEY)
                         ? tl_late_fee_amount(w->policy, rule, &w->c, why->date)
                         : tl_fee_amount(w->policy, rule, &w->c, why->date);
    struct tl_body_fee body = {rule->bucket, amount};

    if (tl_amount_out_of_range(&w->c) || tl_case_sold(r, w) ||
        tl_charge_waived(r, w, (enum tl_bucket)rule->bucket, why->date))
        return false;
    /* A fee of nothing (a fine of 0) is still a step that was taken. */
    tl_charge_add(r, w, (enum tl_bucket)rule->bucket, amount);
    w->c.fees++;
    w->c.penalty_on = why->date; /* of any fee a rule assesses, not of penalties alone */
    w->c.penalty_leaf = tl_decide(r, w, TL_DECISION_FEE_ASSESSED, why, &body);
    if (r->rerun && r->k->rerun.fees < RERUN_FEES_MAX)
        r->k->rerun.fee[r->k->rerun.fees++] =
            (struct rerun_fee){(uint8_t)(rule - w->policy->rule), why->date, amount};
    tl_case_settle(r, w, why);
    TL_INVARIANT(w->c.fees > 0 && amount >= 0);
    return true;
}

static bool act_due(struct run *r, struct work *w, const struct tl_rule *rule, struct why *why)
{
    struct tl_body_action body = {rule->kind, tl_schedule_asked(r, w)};

    tl_decide(r, w, TL_DECISION_ACTION_DUE, why, &body);
    return true;
}

static bool act_recall(struct run *r, struct work *w, struct why *why)
{
    if (w->c.placement == TL_PLACEMENT_NONE)
        return false;
    tl_placement_give_up(r, w, why);
    TL_INVARIANT(w->c.placement == TL_PLACEMENT_NONE);
    return true;
}

static bool act_eligible(struct run *r, struct work *w, struct why *why)
{
    struct tl_body_eligible body = {tl_case_commenced_on(&w->c), tl_case_balance(&w->c)};

    if (w->c.reporting != TL_REPORTING_NONE || body.commenced_on == TL_DATE_NONE ||
        !tl_law_allows(r, w, TL_ACT_FURNISH, w->c.holder, why->date))
        return false;
    w->c.reporting = TL_REPORTING_ELIGIBLE;
    w->c.eligible_on = why->date;
    tl_decide(r, w, TL_DECISION_FURNISH_ELIGIBLE, why, &body);
    TL_INVARIANT(w->c.reporting == TL_REPORTING_ELIGIBLE);
    return true;
}

/* One that the law dates waits for nobody, but somebody hears of it. */
static bool act_charge_off(struct run *r, struct work *w, struct why *why)
{
    if (w->policy->waiting && !tl_case_was_listed(&w->c) && !w->c.charged_off &&
        !tl_case_ended(&w->c) && tl_case_balance(&w->c) > 0)
        tl_task_review(r, w, why);
    return tl_case_charge_off(r, w, why);
}

static bool act_alert(struct run *r, struct work *w, struct why *why)
{
    struct tl_body_finding body = {0, tl_bytes_str(why->citation)};

    tl_decide(r, w, TL_DECISION_ALERT, why, &body);
    return true;
}

/* True: something was done. */
static bool act(struct run *r, struct work *w, const struct tl_rule *rule, struct why *why)
{
    switch ((enum tl_action)rule->action) {
    case TL_ACTION_SET_STAGE:
        return act_stage(r, w, rule, why);
    case TL_ACTION_ASSESS_FEE:
        return act_fee(r, w, rule, why);
    case TL_ACTION_ACTION_DUE:
        return act_due(r, w, rule, why);
    case TL_ACTION_OFFER_PLACEMENT:
        return tl_placement_by_rule(r, w, rule, why);
    case TL_ACTION_RECALL_PLACEMENT:
        return act_recall(r, w, why);
    case TL_ACTION_FURNISH_ELIGIBLE:
        return act_eligible(r, w, why);
    case TL_ACTION_CHARGE_OFF:
        return act_charge_off(r, w, why);
    case TL_ACTION_ALERT:
        return act_alert(r, w, why);
    case TL_ACTION_SCORE:
        return tl_score_act(r, w, why);
    case TL_ACTION_ANNOUNCE_RECALL:
        return tl_recall_announce(r, w, why);
    case TL_ACTION_PERMIT_SUIT:
    case TL_ACTION_PERMIT_SETTLEMENT:
    case TL_ACTION_PERMIT_PLAN:
    case TL_ACTION_PERMIT_ERASURE:
        break; /* asked, never done by itself */
    }
    TL_UNREACHABLE();
}

static void count_up(uint16_t *count)
{
    *count = (uint16_t)(*count + (*count < UINT16_MAX));
}

/* Steps that follow are not dated before that day. */
static void steps_from(const struct run *r, struct work *w, int32_t day)
{
    if (tl_run_has(r, FIX_STEP_DISTANCE))
        w->from_on = later(w->from_on, day);
}

static void rule_fire(struct run *r, struct work *w, uint32_t index, int32_t judged_on,
                      struct why *why)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    enum tl_stage from = (enum tl_stage)w->c.stage;

    TL_CHECK(index < w->policy->rule_count && why->date != TL_DATE_NONE);
    if (!tl_rule_guard_holds(rule, &w->c, judged_on) ||
        tl_step_is_passed(w->policy, rule, &w->c, w->use, why->date))
        return;
    tl_rule_watched(r, &w->c, index, judged_on);
    tl_notes_timer(r, w, why->date);
    w->on = why->date;
    if (rule->action != TL_ACTION_SET_STAGE && rule->action != TL_ACTION_ALERT &&
        rule->action != TL_ACTION_SCORE)
        tl_interest_book(r, w, w->on, why);
    r->refused = false;
    r->unreviewed[0] = r->unreviewed[1] = 0;
    if (!act(r, w, rule, why)) {
        tl_held_note(r, w, index, why);
        return;
    }
    tl_held_over(w, index);
    tl_interest_follow(w);
    count_up(&w->use[index].fires);
    w->use[index].fired_on = why->date;
    if (tl_run_has(r, FIX_STEP_DISTANCE))
        tl_step_taken(w->policy, index, &w->c, from, w->use, why->date);
    steps_from(r, w, why->date);
    TL_INVARIANT(tl_work_ok(w));
}

/* Tried, and remembered if a fact that comes late could have changed it. */
static void rule_try(struct run *r, struct work *w, uint32_t index, struct why *why)
{
    const uint16_t fires = w->use[index].fires;
    struct tl_trace step;
    int32_t judged_on;

    why->rule = w->policy->rule[index].id;
    why->citation = w->policy->rule[index].citation;
    judged_on = tl_rule_judged_on(r, w, index, why);
    if (judged_on == TL_DATE_NONE)
        return;
    step = tl_trace_begin(r, w, index, judged_on);
    rule_fire(r, w, index, judged_on, why);
    tl_trace_keep(r, w, &step, w->use[index].fires != fires);
}

/* The rule due first; false: none up to `until`. */
static bool first_due(const struct work *w, int32_t until, uint32_t *index, int32_t *due)
{
    *due =
        w->c.aside != TL_ASIDE_NONE ? TL_DATE_NONE : tl_step_first(w->policy, &w->c, w->use, index);
    return *due != TL_DATE_NONE && *due <= until;
}

static int32_t acts_on(const struct work *w, const struct tl_rule *rule, int32_t due)
{
    return tl_step_day(w->policy, rule, &w->c, due, w->from_on);
}

static void rule_review(struct run *r, struct work *w, uint32_t index, int32_t due)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    struct tl_rule_use *use = &w->use[index];
    struct why why = {.date = acts_on(w, rule, due)};

    TL_CHECK(due <= r->clock.closed_on);
    r->reviews++;
    tl_why_add(&why, anchor_leaf(&w->c, (enum tl_feature)rule->anchor));
    tl_why_add(&why, r->clock.leaf);
    if (w->policy->waiting &&
        tl_rule_is_step(rule)) /* those after it waited, whether it acts or not */
        steps_from(r, w, why.date);
    if (tl_step_needs_review(w->policy, rule, &w->c, why.date)) {
        tl_task_review(r, w, &why); /* the rule stays due, and waits for it */
        return;
    }
    tl_rule_reviewed(rule, &w->c, use);
    rule_try(r, w, index, &why);
    if (tl_run_has(r, FIX_STEP_DISTANCE) && use->fires == 0)
        use->fired_on = why.date; /* judged: a payment it counted on may come back */
}

/* Returns `idle` with the rule's bit set if it did nothing, and cleared if it acted. */
static uint64_t review_noting_idle(struct run *r, struct work *w, uint32_t index, int32_t due,
                                   uint64_t idle)
{
    uint64_t bit = (uint64_t)1 << index;
    uint16_t fires = w->use[index].fires;

    rule_review(r, w, index, due);
    return w->use[index].fires == fires ? idle | bit : idle & ~bit;
}

/* Asked before anything is booked for it: most tries are in vain. */
static bool leave_comes(struct run *r, const struct work *w, const struct tl_rule *rule, int32_t on)
{
    uint32_t agency;

    r->refused = false;
    if (rule->action == TL_ACTION_OFFER_PLACEMENT)
        return tl_placement_choose(r, w, rule, on, &agency);
    return rule->action != TL_ACTION_FURNISH_ELIGIBLE ||
           tl_law_allows(r, w, TL_ACT_FURNISH, w->c.holder, on);
}

/* What found no leave, once more; true: it was the next thing due, and is rule *tried. */
static bool held_tried(struct run *r, struct work *w, int32_t before, uint32_t *tried)
{
    const struct tl_rule *rule;
    struct why why;
    uint32_t index = 0;
    bool waits;
    int32_t due = tl_held_due(w, &index);

    if (due == TL_DATE_NONE || due > r->clock.closed_on || (before != TL_DATE_NONE && due > before))
        return false;
    *tried = index;
    rule = &w->policy->rule[index];
    why = (struct why){.date = acts_on(w, rule, due), .rule = rule->id, .citation = rule->citation};
    tl_why_add(&why, anchor_leaf(&w->c, (enum tl_feature)rule->anchor));
    tl_why_add(&why, r->clock.leaf);
    r->reviews++;
    waits = tl_step_must_wait(w->policy, rule, &w->c, why.date);
    tl_held_tried(w, index, due, waits);
    if (waits)
        return true; /* that day has its step; tomorrow again */
    if (leave_comes(r, w, rule, why.date))
        rule_try(r, w, index, &why);
    else
        tl_held_note(r, w, index, &why);
    return true;
}

enum round { ROUND_NONE, ROUND_OF_RULE, ROUND_OF_CALENDAR };

/* Does the one thing that is due first; *index: its rule. */
static enum round round_run(struct run *r, struct work *w, uint64_t *idle, uint32_t *index)
{
    const int32_t closed_on = r->clock.closed_on;
    const int32_t deal = tl_deals_due(&w->c);
    const int32_t term = tl_terms_due(w);
    int32_t due = TL_DATE_NONE;
    bool found;

    tl_task_keep(r, w);
    tl_pace_take(r, w, *idle);
    found = first_due(w, closed_on, index, &due);
    r->unreviewed[0] = r->unreviewed[1] = 0; /* what comes next rests on its own rows */
    if (held_tried(r, w, sooner(sooner(found ? due : TL_DATE_NONE, deal), term), index))
        return ROUND_OF_RULE;
    if (term != TL_DATE_NONE && term <= closed_on && (!found || term < due) &&
        (deal == TL_DATE_NONE || term < deal)) {
        tl_notes_timer(r, w, term);
        tl_terms_judge(r, w, term);
        steps_from(r, w, term + 1);
        return ROUND_OF_CALENDAR;
    }
    if (deal != TL_DATE_NONE && deal <= closed_on && (!found || deal <= due)) {
        tl_notes_timer(r, w, deal);
        tl_deals_judge(r, w, deal);
        steps_from(r, w, deal);
        return ROUND_OF_CALENDAR;
    }
    if (found) {
        *idle = review_noting_idle(r, w, *index, due, *idle);
        return ROUND_OF_RULE;
    }
    tl_traces_flush(r, w); /* a report may be a late fact, which reads them */
    if (!tl_person_follow(r, w))
        return ROUND_NONE;
    tl_task_keep(r, w);
    tl_timers_on_fact(r, w);
    return ROUND_OF_CALENDAR;
}

void tl_timers_run(struct run *r, struct work *w)
{
    uint64_t idle = 0;

    TL_INVARIANT(tl_work_ok(w));
    while (r->status == TL_OK && w->c.aside != TL_ASIDE_ALL) {
        const uint32_t before = r->decisions;
        uint32_t index = 0;
        const enum round round = round_run(r, w, &idle, &index);

        if (round == ROUND_NONE)
            return;
        if (round == ROUND_OF_RULE)
            tl_effort_of_rule(r, w, index, r->decisions - before);
        else
            tl_effort_of_calendar(r, w, r->decisions - before);
    }
    tl_traces_flush(r, w);
    if (r->status == TL_OK) /* protections reach a case whose timers rest, too */
        (void)tl_person_follow(r, w);
}

/* Trigger FACTS watches from the start, BOTH once its timer has been. */
static bool watches(const struct run *r, const struct work *w, uint32_t index)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    int64_t anchor = TL_DATE_NONE;

    if (rule->trigger != TL_TRIGGER_BOTH)
        return rule->trigger == TL_TRIGGER_FACTS;
    if (w->use[index].reviews == 0)
        return false;
    return !tl_run_has(r, FIX_STEP_DISTANCE) || /* its timer has been for that date */
           (tl_case_feature(&w->c, (enum tl_feature)rule->anchor, 0, &anchor) &&
            anchor == w->use[index].anchor);
}

static void watchers_try(struct run *r, struct work *w, bool only_targeted)
{
    for (uint32_t i = 0; i < w->policy->rule_count && w->c.aside == TL_ASIDE_NONE; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        struct why why = tl_why_entry(r, w->c.floor_on, rule->id, rule->citation);

        if (!watches(r, w, i) || (only_targeted && !tl_rule_is_targeted(rule)) ||
            tl_rule_spent(rule, &w->use[i]) ||
            (rule->from_stages & tl_stage_bit((enum tl_stage)w->c.stage)) == 0 ||
            tl_policy_blocked(w->policy, &w->c, (enum tl_class)rule->action_class))
            continue;
        why.date = acts_on(w, rule, why.date);
        w->use[i].waits = (tl_step_must_wait(w->policy, rule, &w->c, why.date) &&
                           tl_rule_guard_holds(rule, &w->c, why.date)) ||
                          tl_step_needs_review(w->policy, rule, &w->c, why.date);
        if (!w->use[i].waits)
            rule_try(r, w, i, &why);
    }
    tl_traces_flush(r, w);
}

void tl_timers_on_fact(struct run *r, struct work *w)
{
    watchers_try(r, w, false);
}

void tl_timers_on_band(struct run *r, struct work *w)
{
    watchers_try(r, w, true);
}

int32_t tl_timers_next(const struct work *w)
{
    uint32_t index;
    int32_t due = TL_DATE_NONE;

    if (w->c.aside == TL_ASIDE_ALL)
        return TL_DATE_NONE;
    if (!first_due(w, TL_DATE_MAX, &index, &due))
        due = TL_DATE_NONE;
    due = sooner(due, tl_held_due(w, &index));
    return sooner(sooner(due, tl_deals_due(&w->c)), tl_terms_due(w));
}

/* The next step of a case.  The forecast runs the policy's timers on a copy of the record, with
 * the engine's own functions, up to the first thing that somebody would notice. */
#include "tl/next_step.h"

#include "money/lesser.h"
#include "rules.h"

#include "tl/deadlines.h"
#include "tl/facets.h"
#include "tl/law.h"
#include "tl/started.h"

#include <string.h>

struct forecast {
    const struct tl_policy *policy;
    struct tl_case c;
    struct tl_rule_use use[TL_RULES_MAX];
    struct tl_facet facet;
    int32_t from_on; /* no step is dated before */
};

static void begin(struct forecast *f, const struct tl_policy *policy, const struct tl_case *c)
{
    struct tl_list facets = c->facets;
    struct tl_list rules = c->rules;
    struct tl_rule_use use;

    *f = (struct forecast){.policy = policy, .c = *c, .from_on = TL_DATE_NONE};
    if (!tl_list_next(&facets, &tl_facet_record, &f->facet))
        memset(&f->facet, 0, sizeof f->facet);
    while (tl_list_next(&rules, &tl_rule_use_record, &use))
        f->use[use.rule] = use;
}

/* ---- the step ------------------------------------------------------------ */

static void found(struct tl_next_step *next, enum tl_next step, uint32_t rule, int32_t on)
{
    next->step = (uint8_t)step;
    next->rule = (uint8_t)rule;
    next->on = on;
}

static void move_stage(struct forecast *f, enum tl_stage to, int32_t on)
{
    if (f->c.deal >= TL_DEAL_SETTLEMENT && to >= TL_STAGE_OVERDUE &&
        f->c.stage < TL_STAGE_OVERDUE) {
        f->c.resume_stage = (uint8_t)to;
        to = TL_STAGE_RESOLUTION;
    }
    if (f->c.stage != (uint8_t)to)
        f->c.stage_on = on;
    f->c.stage = (uint8_t)to;
    if (to >= TL_STAGE_OVERDUE && f->c.commenced_on == TL_DATE_NONE)
        f->c.commenced_on = f->c.due_on;
}

/* What the rule would do that is a step to report. */
static enum tl_next visible_as(const struct tl_rule *rule, const struct tl_case *c)
{
    bool owes = tl_case_balance(c) > 0;

    if (rule->action == TL_ACTION_ACTION_DUE)
        return TL_NEXT_TASK;
    if (rule->action == TL_ACTION_OFFER_PLACEMENT && owes && c->placement == TL_PLACEMENT_NONE)
        return TL_NEXT_PLACEMENT;
    if (rule->action == TL_ACTION_ANNOUNCE_RECALL && c->placement == TL_PLACEMENT_PLACED &&
        c->recall_notice_on == TL_DATE_NONE)
        return TL_NEXT_RECALL_NOTICE;
    if (rule->action == TL_ACTION_RECALL_PLACEMENT && c->placement != TL_PLACEMENT_NONE)
        return TL_NEXT_RECALL;
    if (rule->action == TL_ACTION_CHARGE_OFF && owes && !c->charged_off)
        return TL_NEXT_CHARGE_OFF;
    return TL_NEXT_NONE;
}

/* Carries out what later rules count from; false: the rule does nothing of the kind. */
static bool act_quietly(struct forecast *f, const struct tl_rule *rule, int32_t on)
{
    if (rule->action == TL_ACTION_ASSESS_FEE) {
        if (f->c.waived_on != TL_DATE_NONE && f->c.waived_on <= on)
            return false;
        f->c.fee_minor += tl_late_fee_amount(f->policy, rule, &f->c, on);
        f->c.fees++;
        f->c.penalty_on = on;
    } else if (rule->action == TL_ACTION_SET_STAGE) {
        if (!tl_stage_edge_ok((enum tl_stage)f->c.stage, (enum tl_stage)rule->stage) ||
            (rule->stage == TL_STAGE_REACTIVATED && f->facet.reactivation_stopped))
            return false;
        move_stage(f, (enum tl_stage)rule->stage, on);
    }
    return rule->action == TL_ACTION_ASSESS_FEE || rule->action == TL_ACTION_SET_STAGE ||
           rule->action == TL_ACTION_ACTION_DUE;
}

/* It was tried, and the law or the lack of an agency blocks it. */
static bool held_back(const struct forecast *f, uint32_t index, struct tl_held_back *held)
{
    struct tl_list list = f->facet.held;

    while (tl_list_next(&list, &tl_held_back_record, held)) {
        if (held->rule == index && held->why != TL_HELD_BY_HOLD)
            return true;
    }
    return false;
}

static void review(struct forecast *f, uint32_t index, int32_t on, struct tl_next_step *next)
{
    const struct tl_rule *rule = &f->policy->rule[index];
    enum tl_stage from = (enum tl_stage)f->c.stage;
    struct tl_held_back held;
    enum tl_next step = held_back(f, index, &held) ? TL_NEXT_NONE : visible_as(rule, &f->c);

    if (f->policy->waiting && tl_rule_is_step(rule))
        f->from_on = later(f->from_on, on);
    if (tl_step_needs_review(f->policy, rule, &f->c, on)) {
        next->kind = TL_DUE_REVIEW;
        tl_task_begin(&f->c, f->use, UINT8_MAX, TL_DUE_REVIEW, on);
        if (f->c.task_open)
            found(next, TL_NEXT_TASK, UINT8_MAX, on);
        return;
    }
    tl_rule_reviewed(rule, &f->c, &f->use[index]);
    if (!tl_rule_guard_holds(rule, &f->c, on) ||
        tl_step_is_passed(f->policy, rule, &f->c, f->use, on))
        return;
    if (act_quietly(f, rule, on)) {
        f->use[index].fires++;
        f->use[index].fired_on = on;
        tl_step_taken(f->policy, index, &f->c, from, f->use, on);
        f->from_on = later(f->from_on, on);
    }
    if (tl_rule_sets_task(f->policy, rule) && !f->c.task_open)
        return; /* done ahead of its day */
    next->kind = rule->kind;
    if (step != TL_NEXT_NONE)
        found(next, step, index, on);
}

/* What is paid ahead moves the due date on that day, also while a charge is past due. */
static int32_t next_installment(const struct tl_case *c)
{
    bool on_time = tl_case_past_due(c) == 0 || c->due_on == c->instalment_on;

    return on_time ? c->instalment_on : TL_DATE_NONE;
}

/* The first day on which something other than a rule changes what the rules see. */
static int32_t horizon(const struct forecast *f, int32_t today)
{
    struct tl_list list = f->facet.timed;
    struct tl_timed timed;
    int32_t day = later(today, f->c.due_on) + TL_NEXT_STEP_DAYS;

    while (tl_list_next(&list, &tl_timed_record, &timed))
        day = sooner(day, timed.until_on);
    day = sooner(day, next_installment(&f->c));
    day = sooner(day, tl_started_until(&f->c));
    return sooner(day, sooner(f->c.promise_on, f->c.deal_next_on));
}

/* No more rounds than one rule has reviews for each of the policy's: a policy that keeps moving its
 * own dates must not stall a member's reports. */
static void forecast(struct forecast *f, int32_t today, struct tl_next_step *next)
{
    const int32_t until = horizon(f, today);
    uint32_t rounds = f->policy->rule_count * TL_RULE_REVIEWS_MAX;
    uint32_t index;
    int32_t due;

    while (rounds-- > 0 && next->step == TL_NEXT_NONE && !tl_case_ended(&f->c) &&
           (due = tl_step_first(f->policy, &f->c, f->use, &index)) != TL_DATE_NONE && due < until)
        review(f, index, tl_step_day(f->policy, &f->policy->rule[index], &f->c, due, f->from_on),
               next);
}

/* ---- the reason to wait -------------------------------------------------- */

static bool waits_for(struct tl_next_step *next, enum tl_wait_reason wait, int32_t until_on)
{
    next->wait = (uint8_t)wait;
    next->until_on = until_on;
    return true;
}

static bool on_hold(const struct forecast *f, const struct tl_case *c, struct tl_next_step *next)
{
    const uint32_t stops = 1u << TL_CLASS_CONTACT | 1u << TL_CLASS_ESCALATE | 1u << TL_CLASS_PLACE;
    struct tl_list list = f->facet.timed;
    struct tl_timed timed;
    uint8_t hold = 0;

    while (hold < TL_HOLDS &&
           ((c->holds >> hold & 1u) == 0 || (f->policy->hold_masks[hold] & stops) == 0))
        hold++;
    if (hold == TL_HOLDS && !c->unconfirmed)
        return false;
    next->hold = hold; /* TL_HOLDS: the unconfirmed report */
    while (tl_list_next(&list, &tl_timed_record, &timed)) {
        if (timed.hold == hold)
            return waits_for(next, TL_REASON_HOLD, timed.until_on);
    }
    return waits_for(next, TL_REASON_HOLD, TL_DATE_NONE);
}

static bool paused(const struct forecast *f, const struct tl_case *c, struct tl_next_step *next)
{
    if (c->disputes.count > 0)
        return waits_for(next, TL_REASON_DISPUTE, TL_DATE_NONE);
    if (on_hold(f, c, next))
        return true;
    if (c->deal >= TL_DEAL_SETTLEMENT)
        return waits_for(next, c->deal == TL_DEAL_PLAN ? TL_REASON_PLAN : TL_REASON_SETTLEMENT,
                         c->deal_next_on);
    if (c->promise_on != TL_DATE_NONE)
        return waits_for(next, TL_REASON_PROMISE, later(c->promise_on, c->promise_wait_on));
    if (tl_started_covers(c))
        return waits_for(next, TL_REASON_PAYMENT, tl_started_until(c));
    return tl_credit_covers_due(c) && waits_for(next, TL_REASON_CREDIT, TL_DATE_NONE);
}

static bool elsewhere(const struct tl_case *c, struct tl_next_step *next)
{
    if (c->stage == TL_STAGE_LEGAL)
        return waits_for(next, TL_REASON_SUIT, TL_DATE_NONE);
    if (c->placement == TL_PLACEMENT_OFFERED)
        return waits_for(next, TL_REASON_AGENCY_ANSWER, TL_DATE_NONE);
    return c->placement == TL_PLACEMENT_PLACED &&
           waits_for(next, TL_REASON_WITH_AGENCY, TL_DATE_NONE);
}

static bool blocked(const struct forecast *f, const struct tl_case *c, struct tl_next_step *next)
{
    struct tl_held_back held;

    for (uint32_t i = 0; f->facet.held.count != 0 && i < f->policy->rule_count; i++) {
        const struct tl_rule *rule = &f->policy->rule[i];

        if (!tl_rule_is_step(rule) ||
            (rule->from_stages & tl_stage_bit((enum tl_stage)c->stage)) == 0 ||
            !held_back(f, i, &held))
            continue;
        next->law = held.law;
        next->why = held.why;
        return waits_for(next, TL_REASON_BLOCKED, TL_DATE_NONE);
    }
    return false;
}

static bool needs_more_money(const struct tl_rule *rule, const struct tl_case *c, int32_t today)
{
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        const struct tl_clause *clause = &rule->guard[i];

        if (clause->left_count == 1 && clause->right_count == 0 && clause->op >= TL_OP_GE &&
            (clause->left[0] == TL_FEATURE_BALANCE || clause->left[0] == TL_FEATURE_PAST_DUE) &&
            !tl_clause_holds(clause, c, today))
            return true;
    }
    return false;
}

/* Too little is owed for every letter, call and placement of the policy. */
static bool below_minimum(const struct tl_policy *policy, const struct tl_case *c, int32_t today)
{
    bool any = false;

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        if (!tl_rule_is_outward(&policy->rule[i]))
            continue;
        if (!needs_more_money(&policy->rule[i], c, today))
            return false;
        any = true;
    }
    return any;
}

/* The step is then forecast for the day on which the wait ends without them. */
static bool awaits_books(const struct forecast *f, const struct tl_case *c,
                         const struct tl_next_step *next)
{
    const struct tl_rule_use use = tl_rule_use_of(c, next->rule);

    return tl_rule_awaits_books(f->policy, c, &use);
}

static void reason(const struct forecast *f, const struct tl_case *c, int32_t today,
                   struct tl_next_step *next)
{
    if (!(next->ready && c->task_open) && (paused(f, c, next) || elsewhere(c, next)))
        return;
    if (blocked(f, c, next))
        return;
    if (c->no_calls && !c->task_open && next->step == TL_NEXT_NONE) {
        next->law = TL_LAW_RF_14;
        next->why = TL_BROKEN;
        waits_for(next, TL_REASON_BLOCKED, TL_DATE_NONE);
        return;
    }
    if (c->task_open)
        waits_for(next, TL_REASON_TASK, TL_DATE_NONE);
    else if (awaits_books(f, c, next))
        waits_for(next, TL_REASON_BOOKS, next->on);
    else if (c->rest_until_on >= today)
        waits_for(next, TL_REASON_DEADLINE, c->rest_until_on);
    else if (below_minimum(f->policy, c, today))
        waits_for(next, TL_REASON_BELOW_MINIMUM, TL_DATE_NONE);
    else if (next->step == TL_NEXT_NONE && next_installment(c) != TL_DATE_NONE)
        waits_for(next, TL_REASON_INSTALLMENT, c->instalment_on);
    else if (next->step == TL_NEXT_NONE)
        waits_for(next, c->due_on == TL_DATE_NONE ? TL_REASON_NO_DUE_DATE : TL_REASON_NO_RULE,
                  TL_DATE_NONE);
}

static void assign(const struct tl_case *c, struct tl_next_step *next)
{
    next->member = c->holder;
    if (next->step == TL_NEXT_TASK) {
        if (next->kind == TL_DUE_REVIEW || next->kind == TL_DUE_LEGAL_REVIEW)
            next->owner = TL_NEXT_BY_PERSON;
        return;
    }
    next->kind = 0;
    if (next->step != TL_NEXT_NONE) {
        next->owner = TL_NEXT_BY_CONTRACT;
        next->member = c->owner;
    } else if (next->wait == TL_REASON_AGENCY_ANSWER) {
        next->member = c->agency;
    } else if (next->wait == TL_REASON_SET_ASIDE) {
        next->owner = TL_NEXT_BY_PERSON;
        next->member = c->owner;
    }
}

struct tl_next_step tl_next_step(const struct tl_policy *policy, const struct tl_case *c,
                                 int32_t today)
{
    struct tl_next_step next = {.rule = UINT8_MAX, .on = TL_DATE_NONE, .until_on = TL_DATE_NONE};
    struct forecast f;

    begin(&f, policy, c);
    if (tl_case_ended(c)) {
        next.wait = TL_REASON_ENDED;
    } else if (c->aside != TL_ASIDE_NONE) {
        next.wait = TL_REASON_SET_ASIDE;
    } else if (c->task_open) {
        found(&next, TL_NEXT_TASK, c->task_rule, c->task_on);
        next.kind = c->task;
        next.ready = !tl_task_paused(policy, c);
    } else {
        forecast(&f, today, &next);
        /* The contract asks when the day of arrival is closed; the clerk need not wait for it. */
        next.ready = next.step == TL_NEXT_TASK && policy->waiting && next.on <= today &&
                     c->came_on == today && !(f.c.task_open && tl_task_paused(policy, &f.c));
    }
    if (next.wait == TL_REASON_NONE)
        reason(&f, c, today, &next);
    assign(c, &next);
    return next;
}

/* ---- several days -------------------------------------------------------- */

#define KIND(name) (1u << TL_DUE_##name)
#define REMINDS    (KIND(REMINDER) | KIND(PREDUE_REMINDER))

static void end_steps(struct tl_steps_ahead *steps, uint32_t kinds)
{
    steps->ended |= kinds;
    for (uint32_t kind = 0; kind <= TL_DUE_LAST; kind++)
        if ((kinds >> kind & 1u) != 0)
            steps->due_on[kind] = TL_DATE_NONE;
}

/* Does to the case what the act's entry would do in engine/tasks.c. */
static void suppose_act(struct forecast *f, struct tl_supposed_act act,
                        struct tl_steps_ahead *steps)
{
    const uint32_t kind = 1u << act.kind;
    const uint32_t kinds = (kind & (REMINDS | KIND(DEMAND))) != 0 ? kind | REMINDS : kind;
    const bool was_open = f->c.task_open;

    if ((kinds & REMINDS) != 0)
        f->c.reminder_done_on = act.on;
    if (act.kind == TL_DUE_DEMAND) {
        f->c.demand_done_on = f->c.demanded_on = act.on;
        if (f->c.rest_until_on < act.on)
            f->c.rest_until_on = sooner(act.on + f->policy->demand_days, TL_DATE_MAX);
    }
    if (act.kind == TL_DUE_NOTICE)
        f->c.notice_done_on = act.on;
    if (act.kind == TL_DUE_CALL || act.kind == TL_DUE_CAMPAIGN)
        f->c.call_done_on = act.on;
    if (act.kind == TL_DUE_SETTLEMENT_OFFER)
        f->c.review_done_on = act.on;
    tl_task_settle(&f->c, f->use);
    if (!act.only_task)
        end_steps(steps, kinds);
    else if (was_open && !f->c.task_open)
        end_steps(steps, 1u << f->c.task);
}

/* The work list keeps a step through these two changes of stage. */
static bool keeps_steps(uint8_t from, uint8_t to)
{
    return from == to || (from == TL_STAGE_OVERDUE && to == TL_STAGE_REMINDING) ||
           (from == TL_STAGE_CURRENT && to == TL_STAGE_PREDUE);
}

/* Does what lifecycle/confirmation.c does with a deadline that the books have not reached. */
static bool begins_to_wait(struct forecast *f, uint32_t index, int32_t on)
{
    const struct tl_rule *rule = &f->policy->rule[index];
    struct tl_rule_use *use = &f->use[index];

    if (use->deadline_on != 0 || !tl_rule_is_deadline(rule) ||
        tl_books_reach(f->policy, &f->c, on) || !tl_rule_guard_holds(rule, &f->c, on) ||
        tl_step_needs_review(f->policy, rule, &f->c, on))
        return false;
    tl_rule_reviewed(rule, &f->c, use);
    use->waits = true;
    use->deadline_on = on;
    return true;
}

/* A fee that has waited for the books is judged by its own day. */
static int32_t judged_on(struct forecast *f, uint32_t index, int32_t on)
{
    const int32_t deadline_on = f->use[index].deadline_on;

    f->use[index].deadline_on = 0;
    return deadline_on != 0 && f->policy->rule[index].action == TL_ACTION_ASSESS_FEE &&
                   tl_books_reach(f->policy, &f->c, deadline_on)
               ? deadline_on
               : on;
}

/* Runs the timers of one day.  False: the debt goes to another holder, where the forecast ends. */
static bool suppose_day(struct forecast *f, int32_t day, struct tl_steps_ahead *steps)
{
    const uint8_t stage = f->c.stage;
    const uint32_t task = f->c.task_open ? 1u << f->c.task : 0;
    uint32_t rounds = f->policy->rule_count * TL_RULE_REVIEWS_MAX;
    uint32_t asked = 0;
    uint32_t left;
    uint32_t index;
    int32_t due;

    while (rounds-- > 0 &&
           (due = tl_step_first(f->policy, &f->c, f->use, &index)) != TL_DATE_NONE && due <= day) {
        const struct tl_rule *rule = &f->policy->rule[index];
        const int32_t on = tl_step_day(f->policy, rule, &f->c, due, f->from_on);
        const uint16_t fires = f->use[index].fires;
        struct tl_next_step next = {.step = TL_NEXT_NONE};

        if (begins_to_wait(f, index, on))
            continue;
        review(f, index, judged_on(f, index, on), &next);
        steps->reminders += f->use[index].fires != fires && rule->action == TL_ACTION_ACTION_DUE &&
                            rule->kind == TL_DUE_REMINDER;
        if (next.step == TL_NEXT_PLACEMENT || next.step == TL_NEXT_RECALL)
            return false;
        if (next.step != TL_NEXT_TASK)
            continue;
        asked |= 1u << next.kind;
        steps->due_on[next.kind] = next.on;
        steps->rule[next.kind] = next.rule;
    }
    steps->ended |= asked;
    left = task | (keeps_steps(stage, f->c.stage) ? 0 : REMINDS | KIND(DEMAND));
    end_steps(steps, left & ~asked & ~(f->c.task_open ? 1u << f->c.task : 0));
    return true;
}

/* Does what lifecycle/promises.c does at the end of that day.  False: no promise ends on it. */
static bool ends_promise(struct forecast *f, int32_t day, struct tl_steps_ahead *steps)
{
    struct tl_case *c = &f->c;
    const bool kept = tl_promise_counted(c) >= c->promise_minor;

    if (c->promise_on == TL_DATE_NONE || day < later(c->promise_on, c->promise_wait_on) ||
        c->started.count != 0 || c->aside != TL_ASIDE_NONE ||
        (!kept && !tl_books_reach(f->policy, c, c->promise_on)))
        return false;
    c->promises_kept += kept;
    c->promises_broken += !kept;
    c->promise_on = TL_DATE_NONE;
    c->broken_promise_on = kept ? TL_DATE_NONE : day;
    f->from_on = later(f->from_on, day);
    if (c->task_open && c->task != TL_DUE_NOTICE) { /* the promise had paused it */
        steps->due_on[c->task] = c->task_on;
        steps->rule[c->task] = c->task_rule;
    }
    return true;
}

struct tl_steps_ahead tl_case_ahead(const struct tl_policy *policy, struct tl_case *c,
                                    const struct tl_days_ahead *days)
{
    struct tl_steps_ahead steps = {.ended = 0};
    struct forecast f;
    int32_t until;

    begin(&f, policy, c);
    until =
        tl_case_ended(c) || c->aside != TL_ASIDE_NONE ? days->from_on : horizon(&f, days->from_on);
    for (uint32_t kind = 0; kind <= TL_DUE_LAST; kind++)
        steps.due_on[kind] = TL_DATE_NONE;
    for (int32_t day = days->from_on; day <= days->through_on + 1; day++) {
        for (size_t i = 0; i < days->acts; i++)
            if (days->act[i].on == day)
                suppose_act(&f, days->act[i], &steps);
        if (day <= days->through_on && ends_promise(&f, day, &steps))
            until = horizon(&f, day);
        if (day <= days->through_on && day < until && !suppose_day(&f, day, &steps))
            until = day;
    }
    if (f.c.task_open && tl_task_paused(policy, &f.c))
        steps.due_on[f.c.task] = TL_DATE_NONE;
    *c = f.c;
    return steps;
}

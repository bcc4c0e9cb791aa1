/* POLICY_MOVE: the owner moves an open case to the version of its policy that is in force, or
 * since rules 16 to that of another of the owner's policies (ADR 105).
 *
 * The case knows rules and commission terms by their place in the policy, so each is looked up
 * again: a rule by its id, terms by their content. */
#include "balance/placed.h"
#include "engine.h"
#include "run/policy_of.h"

#include "tl/check.h"

#include <string.h>

#define GONE UINT8_MAX

/* ---- commission ---------------------------------------------------------- */

static bool same_terms(const struct tl_commission_terms *a, const struct tl_commission_terms *b)
{
    return a->kind == b->kind && a->mode == b->mode && a->tail_days == b->tail_days &&
           a->costs_first == b->costs_first && a->steps == b->steps &&
           memcmp(a->up_to, b->up_to, a->steps * sizeof a->up_to[0]) == 0 &&
           memcmp(a->rate_bp, b->rate_bp, a->steps * sizeof a->rate_bp[0]) == 0;
}

/* Terms count from 1; 0: the case has none, or `to` does not have them. */
static uint8_t terms_in(const struct tl_policy *to, const struct tl_policy *from, uint8_t terms)
{
    if (terms == 0 || terms > from->commission_count)
        return 0;
    for (uint8_t i = 0; i < to->commission_count; i++) {
        if (same_terms(&to->commission[i], &from->commission[terms - 1u]))
            return (uint8_t)(i + 1u);
    }
    return 0;
}

/* One side cannot change what an agency was offered, or still earns. */
static bool terms_lost(const struct work *w, const struct tl_policy *to, int32_t today)
{
    const struct tl_case *c = &w->c;
    struct tl_placed all[TL_EARLIER_MAX + 1u];
    const uint32_t count = tl_placed_all(c, all);

    if (c->placement == TL_PLACEMENT_OFFERED && c->terms_offered != 0 &&
        terms_in(to, w->policy, c->terms_offered) == 0)
        return true;
    for (const struct tl_placed *p = all; p < all + count; p++) {
        if (p->commission != 0 && terms_in(to, w->policy, p->commission) == 0 &&
            (p->until_on == TL_DATE_NONE ||
             today - w->policy->commission[p->commission - 1u].tail_days <= p->until_on))
            return true;
    }
    return false;
}

static void terms_move(struct work *w, const struct tl_policy *to)
{
    struct tl_placed all[TL_EARLIER_MAX + 1u];
    const uint32_t count = tl_placed_all(&w->c, all);

    for (uint32_t i = 0; i < count; i++) {
        all[i].commission = terms_in(to, w->policy, all[i].commission);
        tl_placed_keep(w, &all[i]);
    }
    w->c.terms_offered = terms_in(to, w->policy, w->c.terms_offered);
}

/* ---- rules --------------------------------------------------------------- */

static uint8_t rule_in(const struct tl_policy *to, const struct tl_rule *rule)
{
    for (uint8_t i = 0; i < to->rule_count; i++) {
        const struct tl_rule *other = &to->rule[i];

        if (strcmp(other->id, rule->id) == 0 && other->action == rule->action &&
            other->kind == rule->kind && other->bucket == rule->bucket)
            return i;
    }
    return GONE;
}

static bool anchor_of(const struct tl_case *c, const struct tl_rule *rule, int64_t *anchor)
{
    return rule->anchor != TL_FEATURE_NONE &&
           tl_case_feature(c, (enum tl_feature)rule->anchor, 0, anchor);
}

/* A step that was taken stays taken on its day.  A rule that never acted is judged again by its
 * new conditions, except a fee: the move charges nothing for the past. */
static struct tl_rule_use use_moved(const struct tl_case *c, struct tl_rule_use use,
                                    const struct tl_rule *from, const struct tl_rule *to)
{
    int64_t taken_on = (int64_t)use.anchor + from->days + use.taken - 1;
    int64_t anchor;

    if (to->times != 0 && use.fires > to->times)
        use.fires = to->times;
    if (use.fires == 0 && to->action != TL_ACTION_ASSESS_FEE)
        use.reviews = 0;
    if (use.reviews != 0 && to->anchor != from->anchor && anchor_of(c, to, &anchor))
        use.anchor = (int32_t)anchor;
    if (use.taken != 0) {
        int64_t late = taken_on - use.anchor - to->days;

        use.taken = late > 0 ? (uint32_t)late + 1u : 1u;
    }
    return use;
}

static bool later_step_taken(const struct work *w, const struct tl_rule *rule, int64_t anchor)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *other = &w->policy->rule[i];

        if (w->use[i].taken != 0 && w->use[i].anchor == anchor && other->anchor == rule->anchor &&
            other->days >= rule->days && tl_rule_is_outward(other))
            return true;
    }
    return false;
}

/* A letter or call that the case is already past, and a fee of a day that is over. */
static void pass_what_is_behind(struct work *w, int32_t today)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        int64_t anchor;

        if (w->use[i].reviews != 0 || !anchor_of(&w->c, rule, &anchor))
            continue;
        if (rule->action == TL_ACTION_ASSESS_FEE && anchor + rule->days < today) {
            int64_t past = rule->every_days == 0
                               ? 1
                               : (today - 1 - anchor - rule->days) / rule->every_days + 1;

            w->use[i].reviews = (uint16_t)lesser(past, TL_RULE_REVIEWS_MAX);
        } else if (rule->action == TL_ACTION_ACTION_DUE && later_step_taken(w, rule, anchor)) {
            w->use[i].reviews = 1;
        } else {
            continue;
        }
        w->use[i].anchor = (int32_t)anchor;
    }
}

static void rules_move(struct run *r, struct work *w, const struct tl_policy *to)
{
    const struct tl_policy *from = w->policy;
    struct tl_rule_use use[TL_RULES_MAX] = {{0}};
    uint8_t place[TL_RULES_MAX];
    uint32_t kept = 0;

    memset(place, GONE, sizeof place);
    for (uint32_t i = 0; i < from->rule_count; i++) {
        place[i] = rule_in(to, &from->rule[i]);
        if (place[i] != GONE)
            use[place[i]] = use_moved(&w->c, w->use[i], &from->rule[i], &to->rule[place[i]]);
    }
    for (uint32_t i = 0; i < w->facets.f.held.count; i++) {
        struct tl_held_back held = w->facets.held[i];

        held.rule = place[held.rule];
        if (held.rule != GONE)
            w->facets.held[kept++] = held;
    }
    w->facets.f.held.count = kept;
    if (w->c.task_rule < TL_RULES_MAX)
        w->c.task_rule = place[w->c.task_rule];
    tl_traces_move(r, w, place);
    memcpy(w->use, use, sizeof use);
}

/* The old version asked for a demand and went on without it. */
static bool demand_unsent(const struct work *w)
{
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];

        if (rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_DEMAND &&
            w->use[i].fires != 0 && w->c.demanded_on == TL_DATE_NONE && !w->c.charged_off)
            return true;
    }
    return false;
}

/* ---- steps that a policy lacks ------------------------------------------- */

/* What the new policy would never have asked for is no longer asked.  The law dates a notice. */
static void task_withdraw(struct work *w, bool had_rule)
{
    struct tl_case *c = &w->c;

    if ((had_rule && c->task_rule == GONE && c->task != TL_DUE_NOTICE) ||
        (c->task == TL_DUE_DEMAND && tl_task_never_demands(w)))
        c->task_open = c->task_again = false;
}

/* A policy in between may have lacked the rule, and so forgotten that it acted. */
static void pass_what_was_done(struct work *w)
{
    const struct tl_case *c = &w->c;

    for (uint32_t i = 0; i < w->policy->rule_count && c->due_on != TL_DATE_NONE; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        const int32_t done_on = rule->kind == TL_DUE_REMINDER ? c->reminder_done_on
                                : rule->kind == TL_DUE_CALL   ? c->call_done_on
                                                              : TL_DATE_NONE;

        if (w->use[i].reviews == 0 && rule->action == TL_ACTION_ACTION_DUE &&
            rule->anchor == TL_FEATURE_DUE_ON && done_on != TL_DATE_NONE &&
            c->due_on + rule->days <= done_on) {
            w->use[i].reviews = 1;
            w->use[i].anchor = c->due_on;
        }
    }
}

/* ---- the entry ----------------------------------------------------------- */

static void move(struct run *r, struct work *w, const struct tl_policy *to)
{
    const int32_t today = r->clock.closed_on + 1;
    const bool had_rule = w->c.task_rule < TL_RULES_MAX;
    const bool renamed = strcmp(to->name, w->policy->name) != 0;
    bool unsent = to->waiting && !w->policy->waiting && demand_unsent(w);

    terms_move(w, to);
    rules_move(r, w, to);
    w->policy = to;
    tl_case_bring_back(r, w);
    w->c.floor_on = later(w->c.floor_on, today); /* the new version decides nothing before */
    w->on = today;
    pass_what_is_behind(w, today);
    if (renamed) {
        memcpy(w->policy_name, to->name, strlen(to->name));
        w->c.policy_name = tl_bytes(w->policy_name, strlen(to->name));
        pass_what_was_done(w);
    }
    if (tl_run_has(r, FIX_OTHER_POLICY))
        task_withdraw(w, had_rule);
    if (!to->waiting)
        w->c.task_open = w->c.task_again = false;
    if (unsent)
        tl_task_demand_again(w, today);
}

static const char *move_fault(const struct work *w, const struct tl_hash *wanted,
                              const struct tl_hash *in_force)
{
    const bool aside = w->c.aside != TL_ASIDE_NONE; /* any move brings it back */

    if (tl_case_ended(&w->c))
        return "the debt has ended; only open cases move to another version";
    if (!tl_hash_eq(wanted, in_force))
        return "that is not the version of the case's policy that is in force";
    return tl_hash_eq(wanted, &w->c.policy) && !aside ? "the case is under that version already"
                                                      : NULL;
}

static bool is_adopted(struct run *r, const struct work *w)
{
    struct tl_bytes value;

    return tl_run_get(r, tl_key_policy_adopted(w->c.policy_name), &value);
}

/* Replaces the choice by what the owner has in force under the name of the wanted version.  A move
 * takes no copy, and does not lead out of a policy that the members adopted. */
static void other_choose(struct run *r, const struct work *w, const struct tl_hash *wanted,
                         struct tl_policy_choice *in_force)
{
    struct tl_policy_choice other;
    const struct tl_policy *to;
    struct tl_bytes value;

    if (!tl_run_has(r, FIX_OTHER_POLICY) || tl_hash_eq(wanted, &in_force->policy) ||
        !tl_run_get(r, tl_key_policy(wanted), &value) || is_adopted(r, w))
        return;
    to = tl_policy_cached(r, wanted);
    if (to != NULL && tl_policy_of(r, tl_bytes_str(to->name), w->c.owner, &other) &&
        other.source != TL_POLICY_TO_COPY)
        *in_force = other;
}

void tl_apply_policy_move(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_policy_move *b)
{
    struct tl_policy_choice in_force;
    const struct tl_policy *to = NULL;
    const char *fault;

    if (!tl_policy_of(r, w->c.policy_name, w->c.owner, &in_force))
        return; /* the store failed: the case was opened under that name */
    other_choose(r, w, &b->policy, &in_force);
    fault = move_fault(w, &b->policy, &in_force.policy);
    /* The cache gives up its oldest policy, and the case's own was used last. */
    if (fault == NULL)
        to = tl_policy_cached(r, &in_force.policy);
    if (to != NULL && terms_lost(w, to, r->clock.closed_on + 1))
        fault = "that version lacks the commission terms agreed with the case's agency; "
                "keep them in it, under any name";
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
    } else if (to != NULL) {
        move(r, w, to);
        w->c.policy = in_force.policy;
    }
}

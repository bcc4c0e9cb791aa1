/* Finds the rules that can never fire, and the stages that no rule leaves.
 *
 * It starts from a new debt, and adds each rule that can act in a stage that is reached so far,
 * until nothing more is added.  A rule that is left over never fires. */
#include "conditions.h"
#include "faults.h"

#include "base/mem.h"
#include "office_settings/schedule_form.h"

#include "tl/tiers.h"

#define STAGE(name)  tl_stage_bit(TL_STAGE_##name)
#define ENDED_STAGES (TL_STAGES_ALL & ~TL_STAGES_OPEN)

struct reach {
    const struct tl_policy *policy;
    bool has_guests;
    uint32_t reached;              /* stages */
    uint32_t actions;              /* of the rules that can act, as bits */
    uint32_t stages[TL_RULES_MAX]; /* in which each can */
};

/* Features that keep one value unless a rule with that action can act.  A date stays unset. */
static const struct {
    enum tl_action action;
    enum tl_feature feature;
    int64_t value;
} set_by[] = {{TL_ACTION_ASSESS_FEE, TL_FEATURE_PENALTY_ON, 0},
              {TL_ACTION_ASSESS_FEE, TL_FEATURE_FEES, 0},
              {TL_ACTION_SCORE, TL_FEATURE_SCORED_ON, 0},
              {TL_ACTION_SCORE, TL_FEATURE_BAND, UINT8_MAX},
              {TL_ACTION_PERMIT_SUIT, TL_FEATURE_RELEASED_ON, 0},
              {TL_ACTION_PERMIT_SUIT, TL_FEATURE_IS_RELEASED, 0}};

static bool can(const struct reach *at, enum tl_action action)
{
    return (at->actions >> action & 1u) != 0;
}

static bool is_timer(const struct tl_rule *rule)
{
    return rule->trigger == TL_TRIGGER_TIMER || rule->trigger == TL_TRIGGER_BOTH;
}

static void ranges_of(const struct reach *at, const struct tl_rule *rule,
                      struct tl_feature_ranges *ranges)
{
    tl_feature_ranges_init(ranges, rule);
    for (size_t i = 0; i < TL_COUNT(set_by); i++)
        if (!can(at, set_by[i].action) && tl_feature_kind(set_by[i].feature) != TL_FEATURE_IS_DATE)
            ranges->of[set_by[i].feature] =
                (struct tl_feature_range){set_by[i].value, set_by[i].value};
}

/* ---- why a rule cannot act: each gives the caller a text, or NULL ---- */

static char *clash_words(const struct tl_rule *rule, const struct tl_feature_ranges *ranges)
{
    const struct tl_clause *clause = tl_conditions_clash(rule, ranges);
    char text[512];
    struct tl_buf out = tl_buf(text, sizeof text);

    if (clause == NULL)
        return NULL;
    tl_clause_text(&out, clause);
    return tl_text_print("'%.*s'", (int)out.len, text);
}

static char *impossible_condition(const struct reach *at, const struct tl_rule *rule)
{
    struct tl_feature_ranges ranges;

    for (size_t i = 0; i < TL_COUNT(set_by); i++)
        if (rule->anchor == set_by[i].feature && !can(at, set_by[i].action))
            return tl_text_print("it counts from %s, which only a rule with %s sets",
                                 tl_name_of(&tl_feature_names, rule->anchor),
                                 tl_name_of(&tl_action_names, set_by[i].action));
    ranges_of(at, rule, &ranges);
    TL_SCOPED const char *clash = clash_words(rule, &ranges);

    if (clash == NULL)
        return NULL;
    return tl_text_print("%s cannot be true%s", clash,
                         rule->guard_count > 1 ? " together with its other conditions" : "");
}

/* The stages in which the rule's action does anything. */
static uint32_t stages_for_action(const struct tl_rule *rule)
{
    if (rule->action == TL_ACTION_OFFER_PLACEMENT)
        return TL_STAGES_OPEN & ~STAGE(PLACED);
    if (rule->action == TL_ACTION_CHARGE_OFF)
        return TL_STAGES_OPEN & ~STAGE(CHARGED_OFF) & ~STAGE(REACTIVATED);
    if (rule->action == TL_ACTION_ANNOUNCE_RECALL)
        return TL_STAGES_ALL & ~(STAGE(RESOLUTION) - 1u) & ~STAGE(INTERNAL);
    return TL_STAGES_ALL;
}

/* A rule that moves every debt that `rule` is meant for out of the stage before its day. */
static const struct tl_rule *overtaker(const struct reach *at, const struct tl_rule *rule,
                                       uint32_t stage_bit)
{
    const struct tl_policy *policy = at->policy;
    struct tl_feature_ranges ranges;

    ranges_of(at, rule, &ranges);
    ranges.of[TL_FEATURE_BALANCE].least = 1;
    for (const struct tl_rule *other = policy->rule; other < policy->rule + policy->rule_count;
         other++)
        if (is_timer(rule) && is_timer(other) && other->action == TL_ACTION_SET_STAGE &&
            other->stage != TL_STAGE_CURRENT && (other->from_stages & stage_bit) != 0 &&
            other->anchor == rule->anchor && rule->anchor != TL_FEATURE_STAGE_ON &&
            rule->anchor != TL_FEATURE_WORKED_ON &&
            (other->days < rule->days || (other->days == rule->days && other < rule)) &&
            tl_conditions_imply(rule, other, &ranges))
            return other;
    return NULL;
}

static uint32_t usable_stages(const struct reach *at, const struct tl_rule *rule)
{
    uint32_t stages = rule->from_stages & at->reached & stages_for_action(rule);

    for (uint32_t bit = 1; bit < STAGE(RESOLUTION); bit <<= 1u)
        if ((stages & bit) != 0 && overtaker(at, rule, bit) != NULL)
            stages &= ~bit;
    return stages;
}

/* The one agency of an earlier rule is the only one that this rule has, and may not have it again.
 */
static const struct tl_rule *takes_its_agency(const struct tl_policy *policy,
                                              const struct tl_rule *rule)
{
    uint32_t count;
    const struct tl_policy_agency *own = tl_rule_agencies(policy, rule, &count);

    if (count != 1 || rule->anchor != TL_FEATURE_RECALLED_ON ||
        tl_rule_tier(policy, rule)->again != TL_AGAIN_NEVER)
        return NULL;
    for (const struct tl_rule *other = policy->rule; other < rule; other++) {
        const struct tl_policy_agency *its = tl_rule_agencies(policy, other, &count);

        if (other->action == TL_ACTION_OFFER_PLACEMENT)
            return count == 1 && strcmp(its->id, own->id) == 0 ? other : NULL;
    }
    return NULL;
}

static char *no_agency(const struct reach *at, const struct tl_rule *rule)
{
    const struct tl_rule *first;
    uint32_t count;

    if (rule->action != TL_ACTION_OFFER_PLACEMENT || at->has_guests)
        return NULL;
    (void)tl_rule_agencies(at->policy, rule, &count);
    if (count == 0)
        return tl_text_copy("it has no agency; list some under 'agencies', unless your guests "
                            "take the debts");
    first = takes_its_agency(at->policy, rule);
    return first == NULL ? NULL
                         : tl_text_print("its only agency has already had the debt from '%s'; name "
                                         "another, or add 'again: true'",
                                         first->id);
}

static char *wrong_stages(const struct reach *at, const struct tl_rule *rule)
{
    const uint32_t wanted = rule->from_stages & stages_for_action(rule);
    const uint32_t reached = wanted & at->reached;
    const struct tl_rule *other;
    TL_EMPTY_TEXT(names);

    if (usable_stages(at, rule) != 0)
        return NULL;
    if (wanted == 0)
        return tl_text_print("%s does nothing in its stages",
                             tl_name_of(&tl_action_names, rule->action));
    other = overtaker(at, rule, reached & (0u - reached));
    if (other != NULL)
        return tl_text_print("'%s' moves the debt to the stage %s first, on day %d; add that stage "
                             "to its 'stages', or give it an earlier day",
                             other->id, tl_name_of(&tl_stage_names, other->stage),
                             (int)other->days);
    for (uint32_t stage = 0; stage <= TL_STAGE_UNCOLLECTIBLE; stage++)
        if ((wanted & tl_stage_bit((enum tl_stage)stage)) != 0)
            tl_text_add(&names, "%s%s", names[0] != '\0' ? " or " : "",
                        tl_name_of(&tl_stage_names, stage));
    return tl_text_print("no rule that can fire brings a debt to the stage %s", names);
}

/* A debt comes back from an agency as `internal`, and so has left the stages before that.  An offer
 * that a rule withdraws leaves it where it was. */
static char *too_early_for_a_recall(const struct tl_policy *policy, const struct tl_rule *rule)
{
    if (!is_timer(rule) || rule->anchor != TL_FEATURE_RECALLED_ON ||
        rule->from_stages >= STAGE(RESOLUTION))
        return NULL;
    for (const struct tl_rule *other = policy->rule; other < policy->rule + policy->rule_count;
         other++)
        if ((other->action == TL_ACTION_SET_STAGE && other->stage == TL_STAGE_CURRENT) ||
            (other->action == TL_ACTION_RECALL_PLACEMENT && other->anchor != TL_FEATURE_PLACED_ON &&
             other->anchor != TL_FEATURE_RECALL_NOTICE_ON))
            return NULL;
    return tl_text_copy("it counts from a recall, after which a debt's stage is internal; add that "
                        "stage to its 'stages'");
}

static char *why_dead(const struct reach *at, const struct tl_rule *rule)
{
    char *why = impossible_condition(at, rule);

    why = why != NULL ? why : no_agency(at, rule);
    why = why != NULL ? why : too_early_for_a_recall(at->policy, rule);
    return why != NULL ? why : wrong_stages(at, rule);
}

/* ---- what can be reached ---- */

static uint32_t leads_to(const struct tl_rule *rule, uint32_t from)
{
    if (rule->action == TL_ACTION_SET_STAGE)
        return tl_stage_bit((enum tl_stage)rule->stage);
    if (rule->action == TL_ACTION_OFFER_PLACEMENT)
        return STAGE(PLACED) | STAGE(INTERNAL); /* where it comes back to */
    if (rule->action == TL_ACTION_CHARGE_OFF)
        return STAGE(CHARGED_OFF);
    if (rule->action == TL_ACTION_PERMIT_SUIT)
        return STAGE(LEGAL);
    return rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_DEMAND &&
                   (from & STAGE(CONTACT)) != 0
               ? STAGE(DEMAND)
               : 0;
}

static void spread(struct reach *at)
{
    for (bool grew = true; grew;) {
        const uint32_t before[2] = {at->reached, at->actions};

        for (uint32_t i = 0; i < at->policy->rule_count; i++) {
            const struct tl_rule *rule = &at->policy->rule[i];
            TL_SCOPED const char *why = why_dead(at, rule);

            if (why != NULL)
                continue;
            at->stages[i] = usable_stages(at, rule);
            at->actions |= 1u << rule->action;
            at->reached |= leads_to(rule, at->stages[i]);
        }
        grew = before[0] != at->reached || before[1] != at->actions;
    }
}

/* A timer that is judged once sees the debt on its own day, unless something delays it. */
static void check_single_look(struct tl_fault_search *search, const struct reach *at,
                              const struct tl_rule *rule)
{
    const int64_t days = tl_greater(rule->days, 0);
    struct tl_feature_ranges ranges;

    if (rule->trigger != TL_TRIGGER_TIMER || rule->every_days != 0 ||
        rule->anchor != TL_FEATURE_DUE_ON)
        return;
    ranges_of(at, rule, &ranges);
    ranges.of[TL_FEATURE_DAYS_PAST_DUE] = (struct tl_feature_range){days, days};
    TL_SCOPED const char *clash = clash_words(rule, &ranges);

    if (clash != NULL)
        tl_fault_add(search, TL_FAULT_RULE, false, rule->id,
                     "the rule '%s' is judged once, on day %d, when %s is false; change its day, "
                     "or add 'every'",
                     rule->id, (int)rule->days, clash);
}

static void check_later_tier(struct tl_fault_search *search, const struct reach *at,
                             const struct tl_rule *rule)
{
    if (rule->action == TL_ACTION_OFFER_PLACEMENT && rule->anchor == TL_FEATURE_RECALLED_ON &&
        !can(at, TL_ACTION_RECALL_PLACEMENT))
        tl_fault_add(search, TL_FAULT_RULE, false, rule->id,
                     "the rule '%s' fires only after staff have recalled the debt or an agency has "
                     "returned it; add a rule with recall_placement",
                     rule->id);
}

/* ---- stages ---- */

/* Some rule moves the debt on from there, or keeps asking for work on it. */
static bool has_way_on(const struct reach *at, uint32_t stage_bit)
{
    for (uint32_t i = 0; i < at->policy->rule_count; i++) {
        const struct tl_rule *rule = &at->policy->rule[i];

        if ((at->stages[i] & stage_bit) != 0 &&
            (leads_to(rule, stage_bit) > stage_bit ||
             (rule->action == TL_ACTION_ACTION_DUE && rule->every_days != 0 && rule->times > 1)))
            return true;
    }
    return false;
}

/* A policy may end with its last reminder.  One with rules for later stages is not meant to. */
static bool means_to_go_on(const struct tl_policy *policy, uint32_t stage_bit)
{
    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++)
        if (leads_to(rule, 0) > stage_bit || ((rule->from_stages & (2u * stage_bit - 1u)) == 0 &&
                                              (rule->from_stages & TL_STAGES_OPEN) != 0))
            return true;
    return false;
}

static void find_dead_ends(struct tl_fault_search *search, const struct reach *at)
{
    uint32_t set = 0;

    for (uint32_t i = 0; i < at->policy->rule_count; i++)
        if (at->stages[i] != 0 && at->policy->rule[i].action != TL_ACTION_OFFER_PLACEMENT)
            set |= leads_to(&at->policy->rule[i], at->stages[i]);
    for (uint32_t stage = TL_STAGE_PREDUE; stage <= TL_STAGE_INTERNAL; stage++) {
        const uint32_t bit = tl_stage_bit((enum tl_stage)stage);
        const char *name = tl_name_of(&tl_stage_names, stage);

        if ((set & bit) != 0 && !has_way_on(at, bit))
            tl_fault_add(search, TL_FAULT_STAGE, means_to_go_on(at->policy, bit), name,
                         "nothing leaves the stage %s, so a debt that is not paid stays there and "
                         "is forgotten; add a rule for that stage that moves it on, places it, "
                         "charges it off or repeats",
                         name);
    }
}

/* A schedule's writer chooses only days and amounts, and cannot mend the rules made from them. */
static bool is_schedule(const struct tl_policy *policy)
{
    struct tl_json *values = tl_schedule_values(policy);
    const bool found = values != NULL;

    tl_json_free(values);
    return found;
}

/* `helped`: the rule can fire once staff have charged off or reactivated the debt.  A stage that
 * the debt skips does no harm by itself, since the rules that need it are named as well. */
static void report_dead(struct tl_fault_search *search, const struct reach *own,
                        const struct tl_rule *rule, bool helped, const char *why)
{
    const bool skipped = rule->action == TL_ACTION_SET_STAGE && usable_stages(own, rule) == 0 &&
                         (rule->from_stages & own->reached) != 0;

    if ((helped || skipped) && is_schedule(own->policy))
        return;
    tl_fault_add(search, TL_FAULT_RULE, !helped && !skipped, rule->id, "the rule '%s' %s: %s",
                 rule->id,
                 helped ? "fires only after staff have charged off or reactivated the debt"
                        : "can never fire",
                 why);
}

void tl_find_dead_rules(struct tl_fault_search *search)
{
    const struct tl_policy *policy = search->policy;
    /* Facts lead to these stages under any policy, and so does a placement by hand. */
    struct reach own = {.policy = policy,
                        .has_guests = search->has_guests,
                        .reached =
                            STAGE(CURRENT) | STAGE(RESOLUTION) | STAGE(PLACED) | ENDED_STAGES};
    struct reach helped;

    spread(&own);
    helped = own;
    helped.reached |= STAGE(CHARGED_OFF) | STAGE(REACTIVATED);
    spread(&helped);
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];
        TL_SCOPED const char *why = why_dead(&own, rule);

        search->stages[i] = helped.stages[i];
        if (why != NULL) {
            report_dead(search, &own, rule, helped.stages[i] != 0, why);
            continue;
        }
        check_single_look(search, &own, rule);
        check_later_tier(search, &own, rule);
    }
    if (!tl_schedule_is_gentle(policy))
        find_dead_ends(search, &own);
}

/* Judging a rule: is it due, does its guard hold, what does it cost. */
#include "rules.h"

#include "money/lesser.h"

#include "tl/check.h"
#include "tl/deadlines.h"

#include <stdckdint.h>

static const uint8_t stage_order[TL_STAGES] = {
    TL_STAGE_CURRENT,   TL_STAGE_PREDUE,        TL_STAGE_OVERDUE,     TL_STAGE_REMINDING,
    TL_STAGE_CONTACT,   TL_STAGE_DEMAND,        TL_STAGE_RESOLUTION,  TL_STAGE_INTERNAL,
    TL_STAGE_PLACED,    TL_STAGE_LEGAL,         TL_STAGE_CHARGED_OFF, TL_STAGE_REACTIVATED,
    TL_STAGE_PAID,      TL_STAGE_SETTLED,       TL_STAGE_SOLD,        TL_STAGE_DISCHARGED,
    TL_STAGE_CANCELLED, TL_STAGE_UNCOLLECTIBLE,
};

uint32_t tl_stage_bit(enum tl_stage stage)
{
    for (uint32_t i = 0; i < TL_STAGES; i++) {
        if (stage_order[i] == (uint8_t)stage)
            return 1u << i;
    }
    return 0;
}

/* What a rule may do to the stage by itself: go forward, or back to CURRENT.
 * Other machines own the rest: disputes RESOLUTION, placement PLACED, a human
 * release LEGAL, charge-off CHARGED_OFF, and facts the end. */
bool tl_stage_edge_ok(enum tl_stage from, enum tl_stage to)
{
    if (from >= TL_STAGE_PAID || from == TL_STAGE_RESOLUTION || from == TL_STAGE_PLACED)
        return false;
    if (to == TL_STAGE_UNCOLLECTIBLE)
        return from >= TL_STAGE_CHARGED_OFF;
    if (to == TL_STAGE_RESOLUTION || to == TL_STAGE_PLACED || to == TL_STAGE_LEGAL ||
        to == TL_STAGE_CHARGED_OFF || to >= TL_STAGE_PAID)
        return false;
    if (to == TL_STAGE_REACTIVATED)
        return from == TL_STAGE_CHARGED_OFF;
    if (from >= TL_STAGE_CHARGED_OFF)
        return false;
    return to > from || to == TL_STAGE_CURRENT;
}

/* Ten thousand times an int64, six times over, fits. */
__extension__ typedef __int128 scaled;
enum { WHOLE_BP = 10000 };

static bool add(scaled *total, int64_t value, int32_t bp)
{
    *total += (scaled)value * bp;
    return *total <= (scaled)INT64_MAX * WHOLE_BP && *total >= (scaled)INT64_MIN * WHOLE_BP;
}

/* In ten-thousandths, so that no share is rounded.  False: a term is unknown, or the sum is no
 * int64. */
static bool sum(const uint8_t *terms, const uint16_t *share_bp, uint32_t count,
                const struct tl_case *c, int32_t today, scaled *total)
{
    TL_CHECK(count <= TL_TERMS_MAX);
    *total = 0;
    for (uint32_t i = 0; i < count; i++) {
        int64_t value;

        if (!tl_case_feature(c, (enum tl_feature)terms[i], today, &value) ||
            !add(total, value, share_bp[i] == 0 ? WHOLE_BP : share_bp[i]))
            return false;
    }
    return true;
}

static bool compare(enum tl_op op, scaled left, scaled right)
{
    switch (op) {
    case TL_OP_LT:
        return left < right;
    case TL_OP_LE:
        return left <= right;
    case TL_OP_EQ:
        return left == right;
    case TL_OP_NE:
        return left != right;
    case TL_OP_GE:
        return left >= right;
    case TL_OP_GT:
        return left > right;
    }
    TL_UNREACHABLE();
}

bool tl_clause_holds(const struct tl_clause *clause, const struct tl_case *c, int32_t today)
{
    scaled left;
    scaled right;

    if (!sum(clause->left, clause->share_bp[0], clause->left_count, c, today, &left) ||
        !sum(clause->right, clause->share_bp[1], clause->right_count, c, today, &right) ||
        !add(&right, clause->constant, WHOLE_BP))
        return false;
    return compare((enum tl_op)clause->op, left, right);
}

/* A guest's debt follows a policy of its host, which only collects it.  Whether the debt is a loss,
 * or has ended as one, is for its owner to say, and no fee is added while nobody collects it. */
static bool is_owners_to_do(const struct tl_rule *rule, const struct tl_case *c)
{
    if (!c->hosts_policy)
        return false;
    if (rule->action == TL_ACTION_ASSESS_FEE)
        return c->placement != TL_PLACEMENT_PLACED;
    return rule->action == TL_ACTION_CHARGE_OFF ||
           (rule->action == TL_ACTION_SET_STAGE && rule->stage == TL_STAGE_UNCOLLECTIBLE);
}

static bool clauses_hold(const struct tl_rule *rule, const struct tl_case *c, int32_t today)
{
    if (is_owners_to_do(rule, c) ||
        (c->no_calls && rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_CALL))
        return false;
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        if (!tl_clause_holds(&rule->guard[i], c, today))
            return false;
    }
    return true;
}

bool tl_rule_guard_holds(const struct tl_rule *rule, const struct tl_case *c, int32_t today)
{
    struct tl_case rest;

    if (c->covered_minor == 0 || !tl_rule_is_deadline(rule))
        return clauses_hold(rule, c, today);
    rest = tl_case_less_credit(c);
    return !tl_credit_covers_due(c) && clauses_hold(rule, &rest, today);
}

bool tl_policy_blocked(const struct tl_policy *policy, const struct tl_case *c,
                       enum tl_class action_class)
{
    const uint32_t collecting = 1u << TL_CLASS_CONTACT | 1u << TL_CLASS_ESCALATE |
                                1u << TL_CLASS_PLACE | 1u << TL_CLASS_SUE;

    if (action_class == TL_CLASS_NONE)
        return false;
    if (c->aside != TL_ASIDE_NONE && (collecting >> action_class & 1u) != 0)
        return true;
    if (c->unconfirmed && (TL_UNCONFIRMED_BLOCKS >> action_class & 1u) != 0)
        return true;
    for (uint32_t hold = 0; hold < TL_HOLDS; hold++) {
        if ((c->holds >> hold & 1u) != 0 && (policy->hold_masks[hold] >> action_class & 1u) != 0)
            return true;
    }
    return false;
}

const struct tl_rule *tl_policy_permit(const struct tl_policy *policy, enum tl_action action,
                                       const struct tl_case *c, int32_t today)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (rule->action != (uint8_t)action)
            continue;
        TL_CHECK(rule->trigger == TL_TRIGGER_ASKED); /* gates are asked and nothing else is */
        if ((rule->from_stages & tl_stage_bit((enum tl_stage)c->stage)) != 0 &&
            !tl_policy_blocked(policy, c, (enum tl_class)rule->action_class) &&
            tl_rule_guard_holds(rule, c, today))
            return rule;
    }
    return NULL;
}

struct tl_rule_use tl_rule_use_of(const struct tl_case *c, uint32_t rule)
{
    struct tl_list list = c->rules;
    struct tl_rule_use use;

    while (tl_list_next(&list, &tl_rule_use_record, &use)) {
        if (use.rule == rule)
            return use;
    }
    return (struct tl_rule_use){.rule = (uint8_t)rule, .anchor = TL_DATE_NONE};
}

bool tl_rule_spent(const struct tl_rule *rule, const struct tl_rule_use *use)
{
    return rule->times != 0 && use->fires >= rule->times;
}

/* Answers, notices and reviews are not the policy's to begin. */
bool tl_rule_is_outward(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_OFFER_PLACEMENT ||
           (rule->action == TL_ACTION_ACTION_DUE &&
            (rule->kind == TL_DUE_REMINDER || rule->kind == TL_DUE_CALL ||
             rule->kind == TL_DUE_DEMAND || rule->kind == TL_DUE_CAMPAIGN ||
             rule->kind == TL_DUE_PREDUE_REMINDER || rule->kind == TL_DUE_SETTLEMENT_OFFER));
}

/* What no hold may stop has its own time, too: a penalty the law counts from a notice. */
bool tl_rule_is_step(const struct tl_rule *rule)
{
    if (tl_rule_is_outward(rule))
        return !tl_rule_is_targeted(rule);
    return (rule->action_class != TL_CLASS_NONE &&
            (rule->action == TL_ACTION_SET_STAGE || rule->action == TL_ACTION_ASSESS_FEE ||
             rule->action == TL_ACTION_ACTION_DUE));
}

bool tl_rule_follows_demand(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_OFFER_PLACEMENT ||
           (rule->action == TL_ACTION_SET_STAGE && rule->stage > TL_STAGE_DEMAND);
}

void tl_rule_reviewed(const struct tl_rule *rule, const struct tl_case *c, struct tl_rule_use *use)
{
    int64_t anchor = TL_DATE_NONE;
    bool known = tl_case_feature(c, (enum tl_feature)rule->anchor, 0, &anchor);

    TL_CHECK(known || use->waits);
    if (!use->waits) {
        if (use->anchor != anchor)
            *use = (struct tl_rule_use){
                .rule = use->rule, .fires = use->fires, .fired_on = use->fired_on};
        use->anchor = (int32_t)anchor;
        use->reviews = (uint16_t)(use->reviews + (use->reviews < UINT16_MAX));
    }
    use->waits = false;
}

/* It reminds of a day that was over when the debt came. */
static bool comes_too_late(const struct tl_rule *rule, const struct tl_case *c)
{
    return rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_PREDUE_REMINDER &&
           c->came_on != TL_DATE_NONE && c->due_on != TL_DATE_NONE && c->due_on <= c->came_on;
}

int32_t tl_rule_due_with(const struct tl_policy *policy, const struct tl_rule *rule,
                         const struct tl_case *c, const struct tl_rule_use *use, int32_t late)
{
    int64_t anchor;
    int64_t due;
    bool reviewed;

    if ((rule->trigger == TL_TRIGGER_FACTS && !use->waits) || rule->trigger == TL_TRIGGER_ASKED ||
        tl_rule_spent(rule, use) || use->fires >= TL_RULE_FIRES_MAX || comes_too_late(rule, c) ||
        is_owners_to_do(rule, c))
        return TL_DATE_NONE;
    if ((rule->from_stages & tl_stage_bit((enum tl_stage)c->stage)) == 0)
        return TL_DATE_NONE;
    if (use->waits) /* since a day that is over */
        return tl_policy_blocked(policy, c, (enum tl_class)rule->action_class) ? TL_DATE_NONE
                                                                               : TL_DATE_MIN;
    if (!tl_case_feature(c, (enum tl_feature)rule->anchor, 0, &anchor))
        return TL_DATE_NONE;
    reviewed = use->reviews != 0 && use->anchor == anchor;
    if (reviewed && (rule->every_days == 0 || use->reviews >= TL_RULE_REVIEWS_MAX))
        return TL_DATE_NONE;
    if (tl_policy_blocked(policy, c, (enum tl_class)rule->action_class))
        return TL_DATE_NONE;
    due = anchor + late + rule->days + (reviewed ? (int64_t)use->reviews * rule->every_days : 0);
    if (due < c->came_on) /* what was due before is due on the day the debt came */
        due = c->came_on;
    return due > TL_DATE_MAX ? TL_DATE_NONE : (int32_t)due;
}

/* value * bp / 10000, half away from zero; values are far below 2^63 / 10^5. */
static int64_t percent(int64_t value, uint32_t bp)
{
    int64_t product;

    TL_CHECK(value >= 0);
    if (ckd_mul(&product, value, (int64_t)bp))
        return 0;
    return product / 10000 + (product % 10000 >= 5000 ? 1 : 0);
}

static int64_t tariff_total(const struct tl_tariff *tariff, int64_t basis)
{
    for (uint32_t i = 0; i < tariff->rows; i++) {
        if (tariff->row[i].basis_minor == basis)
            return tariff->row[i].total_minor;
    }
    return percent(basis, tariff->default_bp);
}

static int64_t fee_on(const struct tl_policy *policy, const struct tl_rule *rule, int64_t basis)
{
    int64_t amount = rule->amount_minor;

    if (basis < 0) /* what is in the debtor's favour costs nothing */
        basis = 0;
    if (rule->fee == TL_FEE_PERCENT)
        amount = percent(basis, rule->rate_bp);
    else if (rule->fee == TL_FEE_TARIFF)
        amount = tariff_total(&policy->tariff[rule->tariff], basis) - basis;
    if (rule->cap_minor != 0 && amount > rule->cap_minor)
        amount = rule->cap_minor;
    return amount < 0 ? 0 : amount > TL_AMOUNT_MAX ? TL_AMOUNT_MAX : amount;
}

int64_t tl_fee_amount(const struct tl_policy *policy, const struct tl_rule *rule,
                      const struct tl_case *c, int32_t today)
{
    int64_t basis = 0;

    return tl_case_feature(c, (enum tl_feature)rule->basis, today, &basis)
               ? fee_on(policy, rule, basis)
               : 0;
}

static int64_t late_fee(const struct tl_policy *policy, const struct tl_rule *rule,
                        const struct tl_case *c, int32_t today)
{
    bool owed = rule->basis == TL_FEATURE_BALANCE || rule->basis == TL_FEATURE_PRINCIPAL;
    int64_t basis = 0;
    int64_t late = 0;

    /* 16 CFR 444.4: no late fee where only earlier charges are late, and none on top of them. */
    if (c->unscheduled_minor > 0 && rule->bucket == TL_BUCKET_FEE && tl_case_past_due(c) > 0 &&
        tl_case_past_due(c) <= c->unscheduled_minor)
        return 0;
    if ((!owed && rule->basis != TL_FEATURE_PAST_DUE) || c->instalments == 0 ||
        !tl_case_feature(c, (enum tl_feature)rule->basis, today, &basis) ||
        !tl_case_feature(c, TL_FEATURE_PAST_DUE, today, &late))
        return tl_fee_amount(policy, rule, c, today);
    return fee_on(policy, rule, lesser(basis, late - c->unscheduled_minor));
}

int64_t tl_late_fee_amount(const struct tl_policy *policy, const struct tl_rule *rule,
                           const struct tl_case *c, int32_t today)
{
    struct tl_case rest;

    if (c->covered_minor == 0)
        return late_fee(policy, rule, c, today);
    rest = tl_case_less_credit(c);
    return late_fee(policy, rule, &rest, today);
}

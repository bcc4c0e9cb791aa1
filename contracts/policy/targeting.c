/* Targeted rules: what a risk band or an experiment's arm may decide (ADR 133).
 *
 * They ask for reminders and calls, and those leave marks in the case.  So in a policy that has
 * one, only reminders and calls may read such a mark. */
#include "rules.h"

/* A scorecard may count contacts, so a score is such a mark too. */
static const uint8_t marks_of_contact[] = {
    TL_FEATURE_NOTICES,      TL_FEATURE_RECORDS,   TL_FEATURE_VIOLATIONS,
    TL_FEATURE_REMINDED_ON,  TL_FEATURE_CONTACTS,  TL_FEATURE_CONVERSATIONS,
    TL_FEATURE_CONTACTED_ON, TL_FEATURE_TALKED_ON, TL_FEATURE_ACTIVITY_ON,
    TL_FEATURE_RESPONSE,     TL_FEATURE_WORKED_ON, TL_FEATURE_AGENCY_WORKED_ON,
    TL_FEATURE_IS_REACHED,   TL_FEATURE_SCORE,     TL_FEATURE_BAND};

static bool has_term(const uint8_t *terms, uint32_t count, uint32_t first, uint32_t last)
{
    for (uint32_t i = 0; i < count && i < TL_TERMS_MAX; i++) {
        if (terms[i] >= first && terms[i] <= last)
            return true;
    }
    return false;
}

/* Any of the features from `first` to `last`.  The rule need not have been checked. */
static bool reads(const struct tl_rule *rule, uint32_t first, uint32_t last)
{
    for (uint32_t i = 0; i < rule->guard_count && i < TL_CLAUSES_MAX; i++) {
        const struct tl_clause *clause = &rule->guard[i];

        if (has_term(clause->left, clause->left_count, first, last) ||
            has_term(clause->right, clause->right_count, first, last))
            return true;
    }
    return rule->anchor >= first && rule->anchor <= last;
}

static bool reads_mark_of_contact(const struct tl_rule *rule)
{
    for (size_t i = 0; i < sizeof marks_of_contact; i++) {
        if (reads(rule, marks_of_contact[i], marks_of_contact[i]))
            return true;
    }
    return false;
}

bool tl_rule_is_targeted(const struct tl_rule *rule)
{
    return reads(rule, TL_FEATURE_RISK, TL_FEATURE_CALL_ARM);
}

bool tl_policy_reads(const struct tl_policy *policy, enum tl_feature feature)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        if (reads(&policy->rule[i], feature, feature))
            return true;
    }
    return false;
}

static bool asks_for(const struct tl_rule *rule, enum tl_action_kind kind)
{
    return rule->action == TL_ACTION_ACTION_DUE && rule->kind == (uint8_t)kind;
}

static bool has_targeted_rule(const struct tl_policy *policy)
{
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        if (tl_rule_is_targeted(&policy->rule[i]))
            return true;
    }
    return false;
}

const char *tl_targeting_fault(const struct tl_policy *policy, const struct tl_rule *rule)
{
    const bool contacts = asks_for(rule, TL_DUE_REMINDER) ||
                          asks_for(rule, TL_DUE_PREDUE_REMINDER) || asks_for(rule, TL_DUE_CALL);

    if (tl_rule_is_targeted(rule) && !contacts)
        return "risk, timing_arm and call_arm may decide only reminders and calls";
    if (tl_rule_is_targeted(rule) && rule->action_class != TL_CLASS_CONTACT)
        return "a rule that reads risk, timing_arm or call_arm must be of the class contact";
    /* How long records are kept counts from the last activity, whatever caused it. */
    if (!contacts && rule->action != TL_ACTION_PERMIT_ERASURE && reads_mark_of_contact(rule) &&
        has_targeted_rule(policy))
        return "another rule reads risk, timing_arm or call_arm, so only reminders and calls may "
               "depend on past reminders, contacts or a score";
    return NULL;
}

/* Which version of the rules a block is executed by, and what came with which.
 *
 * The version is part of what an epoch agrees on (epoch.h), so a quorum chooses it
 * and it begins at a height.  Older versions stay: a ledger is replayed by the rules
 * each of its blocks was made by.  What differs between two versions asks for the
 * correction by name (tl_run_has) where it differs; since which rules there is one, a
 * type of entry, a feature, is said here and nowhere else. */
#include "run.h"

#include "law/late_fixes.h"

#include "tl/days.h"
#include "tl/law.h"
#include "tl/loss.h"
#include "tl/policy_choice.h"

static_assert(TL_RULES_OLDEST <= TL_RULES_RELEASED && TL_RULES_RELEASED <= TL_RULES_NEWEST,
              "there is a version to begin a ledger by");

bool tl_rules_known(uint32_t version)
{
    return version >= TL_RULES_OLDEST && version <= TL_RULES_NEWEST;
}

bool tl_rules_raised(uint32_t now, uint32_t next)
{
    return next > now;
}

bool tl_rules_within(uint32_t version, uint32_t oldest, uint32_t newest)
{
    return version >= oldest && version <= newest;
}

bool tl_rules_preview(uint32_t version)
{
    return version > TL_RULES_RELEASED;
}

/* PROTOCOL A.10-7: A block MUST be executed by the version of the contract's rules that its epoch's
 * configuration names, and its `contract_hash` is made of that version; no plan names an earlier
 * one. */
void tl_rules_start(struct run *r)
{
    /* Going on by other rules than those in force would be to diverge. */
    r->rules = r->k->epoch.genesis.rules;
    if (r->status == TL_OK && !tl_rules_known(r->rules))
        tl_run_fail(r, TL_ERR_REFUSED);
}

static const uint32_t fix_since[FIXES] = {
    [FIX_STATEMENT_LINES] = 15, [FIX_PART_ON_ITS_DAY] = 13,
    [FIX_DEBIT_IN_GRACE] = 13,  [FIX_PAID_ON_BUSINESS_DAY] = 13,
    [FIX_REFUND_DUE] = 13,      [FIX_REMOVED_HOLDERS] = 14,
    [FIX_MEMBER_DAY] = 14,      [FIX_CONTACT_LAW] = 14,
    [FIX_DISPUTE_LAW] = 14,     [FIX_PERSON_LAW] = 14,
    [FIX_LOCAL_TIME] = 14,      [FIX_STEP_DISTANCE] = 14,
    [FIX_TAKEN_OVER] = 14,      [FIX_LATE_FACTS] = 14,
    [FIX_MONEY] = 14,           [FIX_LAW_TABLES] = 14,
    [FIX_OPEN_ITEMS] = 15,      [FIX_DEBITS] = 15,
    [FIX_TRADELINES] = 15,      [FIX_PRODUCTS] = 15,
    [FIX_CAME_BACK] = 15,       [FIX_VERDICT] = 15,
    [FIX_ONE_PERSON] = 15,      [FIX_SAME_FACTS] = 15,
    [FIX_UNSCHEDULED] = 15,     [FIX_AUTHORITY] = 16,
    [FIX_KNOWN_SINCE] = 16,     [FIX_OWNER_UNDOES] = 16,
    [FIX_REPORT_SOURCE] = 16,   [FIX_PUBLISHER] = 16,
    [FIX_LOSSES] = 16,          [FIX_DAY_IS_OVER] = 16,
    [FIX_WORK_BOUND] = 16,      [FIX_STARTED] = 16,
    [FIX_OTHER_POLICY] = 16,    [FIX_OWN_FEE] = 16,
    [FIX_AFTER_JUDGMENT] = 16,  [FIX_GUESTS] = 16,
    [FIX_SAME_CHARGES] = 16,    [FIX_DEADLINES] = 17,
    [FIX_HOST_KEEPS] = 17,      [FIX_DEBT_FACTS] = 17,
    [FIX_MANDATES] = 17,        [FIX_WAITING_PLANS] = 17,
    [FIX_SALES] = 18,           [FIX_SAME_COMMISSION] = 18,
    [FIX_RETURNED_FEE] = 18,    [FIX_CLIENTS_BOOKS] = 18,
    [FIX_ENVELOPE_BYTES] = 18,  [FIX_TRAILS] = 18,
    [FIX_OWN_NEWS] = 18,        [FIX_NODES_CLOSE] = 18,
    [FIX_TIERS] = 18,           [FIX_BUREAU_DISPUTES] = 18,
};

bool tl_rules_include(uint32_t rules, enum fix fix)
{
    return rules >= fix_since[fix];
}

bool tl_run_has(const struct run *r, enum fix fix)
{
    return tl_rules_include(r->rules, fix);
}

uint32_t tl_law_fixes(uint32_t rules)
{
    return (tl_rules_include(rules, FIX_VERDICT) ? TL_LAW_FIX_VERDICT : 0u) |
           (tl_rules_include(rules, FIX_CONTACT_LAW) ? TL_LAW_FIX_CONTACT : 0u) |
           (tl_rules_include(rules, FIX_DISPUTE_LAW) ? TL_LAW_FIX_DISPUTE : 0u) |
           (tl_rules_include(rules, FIX_DEBITS) ? TL_LAW_FIX_DEBITS : 0u) |
           (tl_rules_include(rules, FIX_PERSON_LAW) ? TL_LAW_FIX_PERSON : 0u) |
           (tl_rules_include(rules, FIX_BUREAU_DISPUTES) ? TL_LAW_FIX_THEFT : 0u) |
           (tl_rules_include(rules, FIX_SALES) ? TL_LAW_FIX_SOLD : 0u) |
           (tl_rules_have_losses(rules) ? TL_LAW_FIX_CHARGE_OFF : 0u) |
           (tl_rules_have_debt_facts(rules) ? TL_LAW_FIX_JOINT : 0u) |
           (tl_rules_include(rules, FIX_LOCAL_TIME) ? TL_LAW_FIX_TIME : 0u);
}

bool tl_rules_have_publishers(uint32_t version)
{
    return tl_rules_include(version, FIX_PUBLISHER);
}

bool tl_rules_have_losses(uint32_t version)
{
    return tl_rules_include(version, FIX_LOSSES);
}

bool tl_rules_have_deadlines(uint32_t version)
{
    return tl_rules_include(version, FIX_DEADLINES);
}

bool tl_rules_have_debt_facts(uint32_t version)
{
    return tl_rules_include(version, FIX_DEBT_FACTS);
}

bool tl_days_must_be_over(const struct tl_epoch *epoch)
{
    return tl_rules_include(epoch->genesis.rules, FIX_DAY_IS_OVER) &&
           epoch->genesis.members.count - tl_popcount32(epoch->removed) > 1;
}

bool tl_nodes_close_days(const struct tl_epoch *epoch)
{
    const struct tl_genesis *genesis = &epoch->genesis;

    return tl_rules_include(genesis->rules, FIX_NODES_CLOSE) &&
           (genesis->time_source == TL_TIME_BLOCK ||
            (genesis->nodes_close_days && tl_days_must_be_over(epoch)));
}

int32_t tl_day_due_to_close(const struct tl_epoch *epoch, int32_t closed_on, uint64_t time_ms)
{
    const struct tl_genesis *genesis = &epoch->genesis;
    const int32_t over_on = tl_last_day_over(genesis, time_ms);
    const bool history = closed_on < tl_last_day_over(genesis, genesis->created_ms);

    return tl_nodes_close_days(epoch) && !history && over_on > closed_on ? over_on : closed_on;
}

bool tl_rules_have_room(uint32_t version)
{
    return version >= 14;
}

/* The first version that knows entries of a type. */
static uint32_t type_since(uint16_t type)
{
    switch (type) {
    case TL_ENTRY_PAYMENT_SHARE:
    case TL_ENTRY_BILLING_ERROR:
    case TL_ENTRY_DISPUTE_ACKNOWLEDGED:
    case TL_ENTRY_DISPUTE_INFORMATION:
    case TL_ENTRY_SETTLEMENT_OFFER_PARTS:
    case TL_ENTRY_PLAN_OFFER_INTEREST:
        return 13;
    case TL_ENTRY_LAW_PUBLISH:
    case TL_ENTRY_LAW_PROPOSE:
    case TL_ENTRY_LAW_APPROVE:
    case TL_ENTRY_PREFERENCES_END:
    case TL_ENTRY_ZONES_FOUND:
    case TL_ENTRY_TAKEN_OVER:
        return 14;
    case TL_ENTRY_REMITTANCE_RECEIVED:
    case TL_ENTRY_DOCUMENT_ATTACHED:
    case TL_ENTRY_DOCUMENT_WITHDRAWN:
    case TL_ENTRY_LISTED:
    case TL_ENTRY_DUE_DATE:
    case TL_ENTRY_CREDIT_MOVED:
    case TL_ENTRY_RETURN_CODE:
    case TL_ENTRY_DEBIT_NOTICE:
    case TL_ENTRY_UNDO:
    case TL_ENTRY_PROTECTION_ENDED:
    case TL_ENTRY_HOURS_CONSENT:
    case TL_ENTRY_WRONG_NUMBER:
    case TL_ENTRY_MOVED:
    case TL_ENTRY_QUIET_DAYS:
    case TL_ENTRY_LOCATION_CALL:
    case TL_ENTRY_PERSON_MATCH:
    case TL_ENTRY_POLICY_MOVE:
    case TL_ENTRY_SETTLEMENT_CHOSEN:
    case TL_ENTRY_PLAN_CHOSEN:
    case TL_ENTRY_PLAN_CHANGE:
    case TL_ENTRY_PLAN_MOVE:
    case TL_ENTRY_PLAN_END:
        return 15;
    case TL_ENTRY_OVERRULE:
    case TL_ENTRY_REVIEWED:
    case TL_ENTRY_ENGAGEMENT:
    case TL_ENTRY_GUEST:
    case TL_ENTRY_PAYMENT_STARTED:
    case TL_ENTRY_REPORT_ANSWERED:
    case TL_ENTRY_RISK_BAND:
    case TL_ENTRY_EXPERIMENT:
    case TL_ENTRY_EXPERIMENT_END:
        return 16;
    case TL_ENTRY_CONFIRMED:
    case TL_ENTRY_DEBT_FACTS:
    case TL_ENTRY_MANDATE:
    case TL_ENTRY_FORWARDED:
    case TL_ENTRY_COST_ADVANCED:
    case TL_ENTRY_PLAN_CUSTOM:
        return 17;
    case TL_ENTRY_ACDV_OPENED:
    case TL_ENTRY_ACDV_DOCUMENT:
    case TL_ENTRY_ACDV_ANSWER:
    case TL_ENTRY_ACDV_TOLD:
    case TL_ENTRY_TRADELINE_CERTIFIED:
    case TL_ENTRY_METRO2_SENT:
    case TL_ENTRY_METRO2_RECEIVED:
    case TL_ENTRY_DEBT_SALE_WITHDRAW:
    case TL_ENTRY_DEBT_SALE_DECLINE:
        return 18;
    }
    return TL_RULES_OLDEST;
}

bool tl_rules_have_packs(uint32_t version)
{
    return version >= 15;
}

bool tl_rules_have_type(uint32_t version, uint16_t type)
{
    return version >= type_since(type);
}

bool tl_rules_have_feature(uint32_t version, enum tl_feature feature)
{
    if (feature >= TL_FEATURE_RISK)
        return version >= 16;
    if (feature >= TL_FEATURE_WORKED_ON)
        return version >= 15;
    return version >= 13 || feature < TL_FEATURE_INSTALMENTS;
}

static bool knows_features(uint32_t version, const uint8_t *features, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (!tl_rules_have_feature(version, (enum tl_feature)features[i]))
            return false;
    }
    return true;
}

static bool knows_rule(uint32_t version, const struct tl_rule *rule)
{
    const uint8_t named[] = {rule->anchor, rule->basis};

    if ((version < 13 && rule->action == TL_ACTION_ANNOUNCE_RECALL) ||
        (version < 15 && rule->kind == TL_DUE_SETTLEMENT_OFFER))
        return false;
    for (uint32_t i = 0; i < rule->guard_count; i++) {
        const struct tl_clause *clause = &rule->guard[i];

        if (!knows_features(version, clause->left, clause->left_count) ||
            !knows_features(version, clause->right, clause->right_count))
            return false;
    }
    return knows_features(version, named, sizeof named);
}

/* More days to answer a dispute came with 13. */
bool tl_rules_have_row(uint32_t version, const struct tl_law_row *row)
{
    bool more = (row->rule == TL_LAW_FC_08 && row->number[2] != 0) ||
                (row->rule == TL_LAW_FC_09 && row->number[1] != 0);

    if (row->rule >= TL_LAW_DF_01 || (row->rule == TL_LAW_RF_19 && row->number[3] != 0))
        return tl_rules_have_debt_facts(version);
    if (row->rule > TL_LAW_US_18 || (row->rule == TL_LAW_RF_19 && row->number[2] != 0))
        return version >= 15;
    return version >= 13 || (row->rule < TL_LAW_FC_16 && !more);
}

bool tl_rules_have_policy(uint32_t version, const struct tl_policy *policy)
{
    if ((version < 13 && policy->by_instalment) ||
        (version < 15 && tl_policy_is_extended(policy)) ||
        (tl_policy_has_tiers(policy) && !tl_rules_include(version, FIX_TIERS)) ||
        (policy->confirm_days != 0 && !tl_rules_have_deadlines(version)))
        return false;
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const bool only_guests =
            policy->rule[i].action == TL_ACTION_OFFER_PLACEMENT && policy->agency_count == 0;

        if (!knows_rule(version, &policy->rule[i]) || (version < 16 && only_guests))
            return false;
    }
    for (uint32_t i = 0; i < policy->law_count; i++) {
        if (!tl_rules_have_row(version, &policy->law[i]))
            return false;
    }
    return true;
}

uint32_t tl_rules_for_policy(const struct tl_policy *policy)
{
    uint32_t version = TL_RULES_OLDEST;

    while (version < TL_RULES_NEWEST && !tl_rules_have_policy(version, policy))
        version++;
    return version;
}

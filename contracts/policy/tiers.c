/* The tiers of a policy, and the recovery that moves their weights.  See tl/tiers.h. */
#include "tl/tiers.h"

#include "money/lesser.h"

#include "tl/check.h"
#include "tl/hash.h"

enum { KEY_BYTES = 20, WHOLE_BP = 10000, RATE_BP_MAX = 100 * WHOLE_BP };

TL_DEFINE_RECORD(tl_recovered, TL_RECOVERED_FIELDS)
TL_DEFINE_RECORD(tl_recovery_month, TL_RECOVERY_MONTH_FIELDS)

const struct tl_tier *tl_rule_tier(const struct tl_policy *policy, const struct tl_rule *rule)
{
    static const struct tl_tier plain;

    return rule == NULL || rule->tier == 0 ? &plain : &policy->tier[rule->tier - 1u];
}

const struct tl_policy_agency *tl_rule_agencies(const struct tl_policy *policy,
                                                const struct tl_rule *rule, uint32_t *count)
{
    const struct tl_tier *tier = tl_rule_tier(policy, rule);

    *count = tier->agency_count != 0 ? tier->agency_count : policy->agency_count;
    return tier->agency_count != 0 ? tier->agency : policy->agency;
}

const struct tl_policy_agency *tl_policy_agency_at(const struct tl_policy *policy, uint32_t nth)
{
    if (nth < policy->agency_count)
        return &policy->agency[nth];
    nth -= policy->agency_count;
    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_tier *tier = tl_rule_tier(policy, &policy->rule[i]);

        if (nth < tier->agency_count)
            return &tier->agency[nth];
        nth -= tier->agency_count;
    }
    return NULL;
}

static uint8_t terms_among(const struct tl_policy_agency *agency, uint32_t count,
                           struct tl_bytes id)
{
    for (uint32_t i = 0; i < count; i++) {
        if (tl_bytes_eq(tl_bytes_str(agency[i].id), id))
            return agency[i].commission;
    }
    return 0;
}

uint8_t tl_rule_commission(const struct tl_policy *policy, const struct tl_rule *rule,
                           struct tl_bytes agency)
{
    const struct tl_tier *tier = tl_rule_tier(policy, rule);
    const uint8_t own = terms_among(tier->agency, tier->agency_count, agency);

    if (own != 0)
        return own;
    return tier->commission != 0 ? tier->commission
                                 : terms_among(policy->agency, policy->agency_count, agency);
}

uint64_t tl_tier_id(const struct tl_policy *policy, const struct tl_rule *rule)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/tier/v1");
    tl_hasher_u64(&hasher, tl_bytes_str(policy->name).len);
    tl_hasher_put(&hasher, tl_bytes_str(policy->name));
    tl_hasher_put(&hasher, tl_bytes_str(rule->id));
    tl_hasher_done(&hasher, &hash);
    return tl_get_u64be(hash.b) | 1u;
}

/* ---- recovery ------------------------------------------------------------ */

uint32_t tl_month_number(int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    return (uint32_t)(civil.year * 12 + civil.month - 1);
}

struct tl_state_key tl_key_recovery(const struct tl_recovery_name *name, uint32_t month)
{
    struct tl_state_key key = {{TL_STATE_RECOVERY, (uint8_t)name->owner}, KEY_BYTES};

    tl_put_u16be(key.b + 2, name->currency);
    tl_put_u64be(key.b + 4, name->tier);
    tl_put_u32be(key.b + 12, name->agency);
    tl_put_u32be(key.b + 16, month);
    return key;
}

bool tl_recovery_name_read(struct tl_recovery_name *out, struct tl_bytes key)
{
    if (key.len != KEY_BYTES || key.ptr[0] != TL_STATE_RECOVERY)
        return false;
    *out = (struct tl_recovery_name){key.ptr[1], tl_get_u16be(key.ptr + 2),
                                     tl_get_u64be(key.ptr + 4), tl_get_u32be(key.ptr + 12)};
    return true;
}

enum tl_status tl_recovery_read(struct tl_recovery *out, struct tl_overlay *state,
                                const struct tl_recovery_name *name, uint32_t month,
                                uint32_t months)
{
    struct tl_recovery sum = {0};

    TL_CHECK(months >= 1 && months <= TL_TIER_MONTHS_MAX);
    /* The nth month has seen n + 1 months of placements, so it has as many ages that count. */
    for (uint32_t n = 0; n < months; n++) {
        const struct tl_state_key key =
            tl_key_recovery(name, month - TL_RECOVERY_LAG_MONTHS - (months - 1u - n));
        struct tl_recovery_month booked;
        struct tl_recovered part;
        struct tl_bytes value;
        const enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&key), &value);

        if (status == TL_ERR_NOT_FOUND)
            continue;
        if (status != TL_OK)
            return status;
        if (tl_record_decode(&tl_recovery_month_record, &booked, value) != TL_OK)
            return TL_ERR_CORRUPT;
        sum.debts += booked.debts;
        sum.placed_minor += booked.placed_minor;
        for (uint32_t age = 0;
             age <= n && tl_list_next(&booked.recovered, &tl_recovered_record, &part); age++)
            sum.recovered_minor += part.amount_minor;
    }
    *out = sum;
    return TL_OK;
}

uint32_t tl_recovery_bp(const struct tl_recovery *recovery)
{
    __extension__ typedef __int128 wide;
    wide rate;

    if (recovery->placed_minor <= 0 || recovery->recovered_minor <= 0)
        return 0;
    rate = (wide)recovery->recovered_minor * WHOLE_BP / recovery->placed_minor;
    return rate < RATE_BP_MAX ? (uint32_t)rate : RATE_BP_MAX;
}

uint32_t tl_tier_percent(const struct tl_tier *tier, const struct tl_recovery *own,
                         uint32_t average_bp)
{
    uint32_t percent;

    if (tier->months == 0 || own->debts < tier->min_debts || average_bp == 0)
        return 100;
    percent = lesser_u32(tl_recovery_bp(own) * 100u / average_bp, tier->ceiling_percent);
    return percent < tier->floor_percent ? tier->floor_percent : percent;
}

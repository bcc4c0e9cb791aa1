/* tl/tiers.h -- whom a rule offers a debt to, on which terms, and how recovery moves the weights.
 *
 * Each rule that offers placements is a tier.  The ledger adds up, by month, what a tier placed
 * with each agency and what was recovered of it.  The figures of a month count only sums that
 * could no longer change when that month began, so every debt gets the same weights whenever its
 * timers run, and again in a rerun (ADR 183).
 *
 * Pure. */
#ifndef TL_TIERS_H
#define TL_TIERS_H

#include "tl/policy.h"

/* tl_rule_tier gives what a rule says about its offers.  It is all zero for a plain
 * `offer_placement`. */
const struct tl_tier *tl_rule_tier(const struct tl_policy *policy, const struct tl_rule *rule);
/* tl_rule_agencies gives the agencies that a rule names, or else those of the policy. */
const struct tl_policy_agency *tl_rule_agencies(const struct tl_policy *policy,
                                                const struct tl_rule *rule, uint32_t *count);
/* tl_policy_agency_at gives the nth agency that the policy or one of its rules names, from 0, or
 * NULL after the last.  One that is named several times comes several times. */
const struct tl_policy_agency *tl_policy_agency_at(const struct tl_policy *policy, uint32_t nth);
/* tl_rule_commission gives the terms, from 1, on which a rule offers a debt to that member: those
 * that the rule gives the agency, the rule's own, or those that the policy gives the agency.
 * Without a rule it gives the last of these.  0: there are none. */
uint8_t tl_rule_commission(const struct tl_policy *policy, const struct tl_rule *rule,
                           struct tl_bytes agency);
/* tl_tier_id names a tier by its policy's name and its rule's id, so that it outlasts versions.  It
 * is never 0. */
uint64_t tl_tier_id(const struct tl_policy *policy, const struct tl_rule *rule);

/* ---- recovery ---- */

/* The figures of a month end with the month before last. */
#define TL_RECOVERY_LAG_MONTHS 2u
/* They cover so many months, unless the rule says otherwise. */
#define TL_TIER_MONTHS_USUAL 6u

/* Whose sums these are.  With the owner as `agency`, they are those of all its agencies. */
struct tl_recovery_name {
    uint32_t owner; /* a member */
    uint16_t currency;
    uint64_t tier;
    uint32_t agency; /* a party */
};

/* What was booked in one month.  `recovered` has a sum for each age: the first is for debts that
 * were placed in the same month, the second for those of the month before, and so on. */
#define TL_RECOVERED_FIELDS(FIELD, T) FIELD(T, I64, amount_minor, 0, NULL)
#define TL_RECOVERY_MONTH_FIELDS(FIELD, T)                                                         \
    FIELD(T, U64, debts, UINT64_MAX, NULL)                                                         \
    FIELD(T, I64, placed_minor, 0, NULL)                                                           \
    FIELD(T, LIST, recovered, TL_TIER_MONTHS_MAX, &tl_recovered_record)
TL_DECLARE_RECORD(tl_recovered, TL_RECOVERED_FIELDS)
TL_DECLARE_RECORD(tl_recovery_month, TL_RECOVERY_MONTH_FIELDS)

/* tl_month_number numbers the month of a day: 12 times its year, plus 0 for January. */
uint32_t tl_month_number(int32_t day);
/* 'V' ‖ owner u8 ‖ currency u16be ‖ tier u64be ‖ agency u32be ‖ month u32be */
struct tl_state_key tl_key_recovery(const struct tl_recovery_name *name, uint32_t month);
TL_MUST_USE bool tl_recovery_name_read(struct tl_recovery_name *out, struct tl_bytes key);

/* The debts that were placed in some months, and what was recovered of them in those months. */
struct tl_recovery {
    uint64_t debts;
    int64_t placed_minor;
    int64_t recovered_minor;
};
/* tl_recovery_read gives the figures that are in force in `month`, over 1 to TL_TIER_MONTHS_MAX
 * months.  TL_ERR_STORE, TL_ERR_CORRUPT. */
TL_MUST_USE enum tl_status tl_recovery_read(struct tl_recovery *out, struct tl_overlay *state,
                                            const struct tl_recovery_name *name, uint32_t month,
                                            uint32_t months);
/* tl_recovery_bp is what was recovered, in basis points of what was placed, rounded down. */
uint32_t tl_recovery_bp(const struct tl_recovery *recovery);
/* tl_tier_percent is the percentage of its weight that an agency gets: its rate as a percentage of
 * the rate of all agencies, within the tier's limits.  It is 100 while there is too little to
 * judge by. */
uint32_t tl_tier_percent(const struct tl_tier *tier, const struct tl_recovery *own,
                         uint32_t average_bp);

#endif

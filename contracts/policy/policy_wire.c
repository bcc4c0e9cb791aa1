/* A policy's canonical bytes: what is published, hashed and cited. */
#include "rules.h"

#include "tl/check.h"
#include "tl/contract.h"
#include "tl/hash.h"
#include "tl/law.h"
#include "tl/tiers.h"
#include "tl/vault.h"

#include <string.h>

#define CLAUSE_FIELDS(FIELD, T)                                                                    \
    FIELD(T, BIN, left, TL_TERMS_MAX, NULL) /* one feature a byte */                               \
    FIELD(T, ENUM, op, TL_OP_GT, &tl_op_names)                                                     \
    FIELD(T, BIN, right, TL_TERMS_MAX, NULL)                                                       \
    FIELD(T, I64, constant, 0, NULL)
#define RULE_FIELDS(FIELD, T)                                                                      \
    FIELD(T, STR, id, TL_RULE_ID_MAX, NULL)                                                        \
    FIELD(T, STR, citation, TL_CITATION_MAX, NULL)                                                 \
    FIELD(T, U32, from_stages, TL_STAGES_ALL, NULL)                                                \
    FIELD(T, ENUM, trigger, TL_TRIGGER_ASKED, &tl_trigger_names)                                   \
    FIELD(T, ENUM, anchor, TL_FEATURE_COUNT - 1u, &tl_feature_names)                               \
    FIELD(T, I32, days, 0, NULL)                                                                   \
    FIELD(T, U16, every_days, UINT16_MAX, NULL)                                                    \
    FIELD(T, U16, times, UINT16_MAX, NULL)                                                         \
    FIELD(T, ENUM, action_class, TL_CLASS_ERASE, &tl_class_names)                                  \
    FIELD(T, LIST, guard, TL_CLAUSES_MAX, &tl_wire_clause_record)                                  \
    FIELD(T, ENUM, action, TL_ACTION_ANNOUNCE_RECALL, &tl_action_names)                            \
    FIELD(T, ENUM, stage, TL_STAGE_UNCOLLECTIBLE, &tl_stage_names)                                 \
    FIELD(T, ENUM, kind, TL_DUE_LAST, &tl_action_kind_names)                                       \
    FIELD(T, ENUM, bucket, TL_BUCKET_TAX, &tl_bucket_names)                                        \
    FIELD(T, ENUM, fee, TL_FEE_TARIFF, &tl_fee_names)                                              \
    FIELD(T, ENUM, basis, TL_FEATURE_COUNT - 1u, &tl_feature_names)                                \
    FIELD(T, U8, tariff, TL_TARIFFS_MAX - 1u, NULL)                                                \
    FIELD(T, U32, rate_bp, UINT32_MAX, NULL)                                                       \
    FIELD(T, I64, amount_minor, 0, NULL)                                                           \
    FIELD(T, I64, cap_minor, 0, NULL)
#define ROW_FIELDS(FIELD, T)                                                                       \
    FIELD(T, I64, basis_minor, 0, NULL)                                                            \
    FIELD(T, I64, total_minor, 0, NULL)
#define TARIFF_FIELDS(FIELD, T)                                                                    \
    FIELD(T, STR, name, 32, NULL)                                                                  \
    FIELD(T, U32, default_bp, UINT32_MAX, NULL)                                                    \
    FIELD(T, LIST, rows, TL_TARIFF_ROWS_MAX, &tl_wire_row_record)
#define AGENCY_FIELDS(FIELD, T)                                                                    \
    FIELD(T, STR, id, TL_MEMBER_ID_MAX, NULL)                                                      \
    FIELD(T, U32, weight, 10000, NULL)                                                             \
    FIELD(T, U8, commission, TL_COMMISSIONS_MAX, NULL)
#define STEP_FIELDS(FIELD, T)                                                                      \
    FIELD(T, I64, up_to, 0, NULL)                                                                  \
    FIELD(T, U32, rate_bp, 10000, NULL)
#define COMMISSION_FIELDS(FIELD, T)                                                                \
    FIELD(T, STR, name, 32, NULL)                                                                  \
    FIELD(T, ENUM, kind, TL_COMMISSION_BRACKETS, &tl_commission_kind_names)                        \
    FIELD(T, ENUM, mode, TL_REMIT_COMBINED, &tl_remit_mode_names)                                  \
    FIELD(T, U16, tail_days, UINT16_MAX, NULL)                                                     \
    FIELD(T, BOOL, costs_first, 0, NULL)                                                           \
    FIELD(T, LIST, steps, TL_COMMISSION_STEPS_MAX, &tl_wire_step_record)
#define MASK_FIELDS(FIELD, T)   FIELD(T, U16, mask, (1u << TL_CLASSES) - 1u, NULL)
#define NUMBER_FIELDS(FIELD, T) FIELD(T, I64, value, 0, NULL)
#define LAW_FIELDS(FIELD, T)                                                                       \
    FIELD(T, STR, rule, 8, NULL) /* its id */                                                      \
    FIELD(T, STR, area, 8, NULL)                                                                   \
    FIELD(T, I32, from_on, 0, NULL)                                                                \
    FIELD(T, I32, until_on, 0, NULL)                                                               \
    FIELD(T, STR, reviewed, 96, NULL)                                                              \
    FIELD(T, LIST, numbers, TL_LAW_NUMBERS_MAX, &tl_wire_number_record)
/* By day of the month, or (day 0) by the nth weekday, 5 the last. */
#define HOLIDAY_FIELDS(FIELD, T)                                                                   \
    FIELD(T, U8, month, 12, NULL)                                                                  \
    FIELD(T, U8, day, 31, NULL)                                                                    \
    FIELD(T, U8, weekday, 6, NULL)                                                                 \
    FIELD(T, U8, nth, 5, NULL)                                                                     \
    FIELD(T, U16, since_year, 9999, NULL)
/* A byte behind the buckets says that instalments are paid one by one. */
#define BY_INSTALMENT 1u
/* A term of a clause that counts in part; `term` counts the right side from TL_TERMS_MAX. */
#define SHARE_FIELDS(FIELD, T)                                                                     \
    FIELD(T, U8, rule, TL_RULES_MAX - 1u, NULL)                                                    \
    FIELD(T, U8, clause, TL_CLAUSES_MAX - 1u, NULL)                                                \
    FIELD(T, U8, term, 2u * TL_TERMS_MAX - 1u, NULL)                                               \
    FIELD(T, U16, share_bp, TL_SHARE_BP_MAX, NULL)
#define MENU_FIELDS(FIELD, T)                                                                      \
    FIELD(T, BIN, installments, TL_MENU_PLANS_MAX, NULL) /* one number a byte */                   \
    FIELD(T, U8, steps, UINT8_MAX, NULL)                                                           \
    FIELD(T, I64, smallest_minor, 0, NULL)                                                         \
    FIELD(T, U8, first_within_days, UINT8_MAX, NULL)                                               \
    FIELD(T, U8, grace_days, UINT8_MAX, NULL)                                                      \
    FIELD(T, U8, misses, UINT8_MAX, NULL)                                                          \
    FIELD(T, U8, moves, UINT8_MAX, NULL)                                                           \
    FIELD(T, U8, move_days, UINT8_MAX, NULL)                                                       \
    FIELD(T, U8, tries, UINT8_MAX, NULL)                                                           \
    FIELD(T, U8, settle_percent, UINT8_MAX, NULL)                                                  \
    FIELD(T, U16, settle_after_days, UINT16_MAX, NULL)                                             \
    FIELD(T, U16, pause_days, UINT16_MAX, NULL)
#define TIER_FIELDS(FIELD, T)                                                                      \
    FIELD(T, U8, rule, TL_RULES_MAX - 1u, NULL)                                                    \
    FIELD(T, LIST, agencies, TL_POLICY_AGENCIES_MAX, &tl_wire_agency_record)                       \
    FIELD(T, U8, commission, TL_COMMISSIONS_MAX, NULL)                                             \
    FIELD(T, ENUM, again, TL_AGAIN_ALWAYS, &tl_again_names)                                        \
    FIELD(T, U8, months, TL_TIER_MONTHS_MAX, NULL)                                                 \
    FIELD(T, U16, min_debts, UINT16_MAX, NULL)                                                     \
    FIELD(T, U16, floor_percent, 100, NULL)                                                        \
    FIELD(T, U16, ceiling_percent, TL_TIER_PERCENT_MAX, NULL)
#define CLAUSE_TERMS (2u * TL_TERMS_MAX)
#define RULE_TERMS   (TL_CLAUSES_MAX * CLAUSE_TERMS)
/* The fields of rules 15 are written if and only if the policy uses one, so each policy has one
 * encoding, and older policies keep their bytes.  `waiting` tells a reader that they are absent.
 * The same goes for `tiers`, and for `confirm_days` unless tiers follow it. */
#define NOT_EXTENDED     2
#define EXTENSION_FIELDS 6u
#define NOT_CONFIRMING   UINT16_MAX
#define POLICY_FIELDS(FIELD, T)                                                                    \
    FIELD(T, U16, format, 1, NULL)                                                                 \
    FIELD(T, STR, name, TL_POLICY_NAME_MAX, NULL)                                                  \
    FIELD(T, STR, title, 128, NULL)                                                                \
    FIELD(T, U32, version, UINT32_MAX, NULL)                                                       \
    FIELD(T, BIN, allocation, TL_BUCKETS + 1u, NULL)                                               \
    FIELD(T, LIST, hold_masks, TL_HOLDS, &tl_wire_mask_record)                                     \
    FIELD(T, BIN, regime_holds, TL_REGIME_APPEAL + 1u, NULL)                                       \
    FIELD(T, LIST, agencies, TL_POLICY_AGENCIES_MAX, &tl_wire_agency_record)                       \
    FIELD(T, LIST, tariffs, TL_TARIFFS_MAX, &tl_wire_tariff_record)                                \
    FIELD(T, LIST, rules, TL_RULES_MAX, &tl_wire_rule_record)                                      \
    FIELD(T, U32, scra_cap_bp, TL_CAP_NONE, NULL)                                                  \
    FIELD(T, LIST, commissions, TL_COMMISSIONS_MAX, &tl_wire_commission_record)                    \
    FIELD(T, LIST, law, TL_LAW_ROWS_MAX, &tl_wire_law_record)                                      \
    FIELD(T, LIST, holidays, TL_HOLIDAYS_MAX, &tl_wire_holiday_record)                             \
    FIELD(T, U8, waiting, 1, NULL, 15, NOT_EXTENDED)                                               \
    FIELD(T, U16, demand_days, UINT16_MAX, NULL, 15, 0)                                            \
    FIELD(T, U16, call_days, UINT16_MAX, NULL, 15, 0)                                              \
    FIELD(T, U64, never_wait, UINT64_MAX, NULL, 15, 0) /* bit per rule */                          \
    FIELD(T, LIST, shares, TL_RULES_MAX *RULE_TERMS, &tl_wire_share_record, 15)                    \
    FIELD(T, LIST, menu, 1, &tl_wire_menu_record, 15)                                              \
    FIELD(T, U16, confirm_days, UINT16_MAX - 1u, NULL, 17, NOT_CONFIRMING)                         \
    FIELD(T, LIST, tiers, TL_TIERS_MAX, &tl_wire_tier_record, 18)

TL_DECLARE_RECORD(tl_wire_clause, CLAUSE_FIELDS)
TL_DECLARE_RECORD(tl_wire_rule, RULE_FIELDS)
TL_DECLARE_RECORD(tl_wire_row, ROW_FIELDS)
TL_DECLARE_RECORD(tl_wire_tariff, TARIFF_FIELDS)
TL_DECLARE_RECORD(tl_wire_agency, AGENCY_FIELDS)
TL_DECLARE_RECORD(tl_wire_step, STEP_FIELDS)
TL_DECLARE_RECORD(tl_wire_commission, COMMISSION_FIELDS)
TL_DECLARE_RECORD(tl_wire_mask, MASK_FIELDS)
TL_DECLARE_RECORD(tl_wire_number, NUMBER_FIELDS)
TL_DECLARE_RECORD(tl_wire_law, LAW_FIELDS)
TL_DECLARE_RECORD(tl_wire_holiday, HOLIDAY_FIELDS)
TL_DECLARE_RECORD(tl_wire_share, SHARE_FIELDS)
TL_DECLARE_RECORD(tl_wire_menu, MENU_FIELDS)
TL_DECLARE_RECORD(tl_wire_tier, TIER_FIELDS)
TL_DECLARE_RECORD(tl_wire_policy, POLICY_FIELDS)
TL_DEFINE_RECORD(tl_wire_clause, CLAUSE_FIELDS)
TL_DEFINE_RECORD(tl_wire_rule, RULE_FIELDS)
TL_DEFINE_RECORD(tl_wire_row, ROW_FIELDS)
TL_DEFINE_RECORD(tl_wire_tariff, TARIFF_FIELDS)
TL_DEFINE_RECORD(tl_wire_agency, AGENCY_FIELDS)
TL_DEFINE_RECORD(tl_wire_step, STEP_FIELDS)
TL_DEFINE_RECORD(tl_wire_commission, COMMISSION_FIELDS)
TL_DEFINE_RECORD(tl_wire_mask, MASK_FIELDS)
TL_DEFINE_RECORD(tl_wire_number, NUMBER_FIELDS)
TL_DEFINE_RECORD(tl_wire_law, LAW_FIELDS)
TL_DEFINE_RECORD(tl_wire_holiday, HOLIDAY_FIELDS)
TL_DEFINE_RECORD(tl_wire_share, SHARE_FIELDS)
TL_DEFINE_RECORD(tl_wire_menu, MENU_FIELDS)
TL_DEFINE_RECORD(tl_wire_tier, TIER_FIELDS)
TL_DEFINE_RECORD(tl_wire_policy, POLICY_FIELDS)

/* ---- writing ----------------------------------------------------------- */

/* A list is written in place, count first, so records that hold one are
 * written field by field; decoding them back checks the order. */
static void put_clause(const struct tl_clause *clause, struct tl_buf *out)
{
    const struct tl_wire_clause wire = {
        .left = tl_bytes(clause->left, clause->left_count),
        .op = clause->op,
        .right = tl_bytes(clause->right, clause->right_count),
        .constant = clause->constant,
    };

    tl_record_write(&tl_wire_clause_record, &wire, out);
}

static void put_rule(const struct tl_rule *rule, struct tl_buf *out)
{
    tl_write_array(out, (uint32_t)tl_wire_rule_record.count);
    tl_write_str(out, tl_bytes_str(rule->id));
    tl_write_str(out, tl_bytes_str(rule->citation));
    tl_write_uint(out, rule->from_stages);
    tl_write_uint(out, rule->trigger);
    tl_write_uint(out, rule->anchor);
    tl_write_int(out, rule->days);
    tl_write_uint(out, rule->every_days);
    tl_write_uint(out, rule->times);
    tl_write_uint(out, rule->action_class);
    tl_write_array(out, rule->guard_count);
    for (uint32_t i = 0; i < rule->guard_count; i++)
        put_clause(&rule->guard[i], out);
    tl_write_uint(out, rule->action);
    tl_write_uint(out, rule->stage);
    tl_write_uint(out, rule->kind);
    tl_write_uint(out, rule->bucket);
    tl_write_uint(out, rule->fee);
    tl_write_uint(out, rule->basis);
    tl_write_uint(out, rule->tariff);
    tl_write_uint(out, rule->rate_bp);
    tl_write_int(out, rule->amount_minor);
    tl_write_int(out, rule->cap_minor);
}

static void put_tariff(const struct tl_tariff *tariff, struct tl_buf *out)
{
    tl_write_array(out, (uint32_t)tl_wire_tariff_record.count);
    tl_write_str(out, tl_bytes_str(tariff->name));
    tl_write_uint(out, tariff->default_bp);
    tl_write_array(out, tariff->rows);
    for (uint32_t i = 0; i < tariff->rows; i++) {
        const struct tl_wire_row row = {tariff->row[i].basis_minor, tariff->row[i].total_minor};

        tl_record_write(&tl_wire_row_record, &row, out);
    }
}

static void put_commission(const struct tl_commission_terms *terms, struct tl_buf *out)
{
    tl_write_array(out, (uint32_t)tl_wire_commission_record.count);
    tl_write_str(out, tl_bytes_str(terms->name));
    tl_write_uint(out, terms->kind);
    tl_write_uint(out, terms->mode);
    tl_write_uint(out, terms->tail_days);
    tl_write_bool(out, terms->costs_first);
    tl_write_array(out, terms->steps);
    for (uint32_t i = 0; i < terms->steps; i++) {
        const struct tl_wire_step step = {terms->up_to[i], terms->rate_bp[i]};

        tl_record_write(&tl_wire_step_record, &step, out);
    }
}

static void put_law_row(const struct tl_law_row *row, struct tl_buf *out)
{
    tl_write_array(out, (uint32_t)tl_wire_law_record.count);
    tl_write_str(out, tl_bytes_str(tl_law_rule((enum tl_law)row->rule)->id));
    tl_write_str(out, tl_bytes_str(row->area));
    tl_write_int(out, row->from_on);
    tl_write_int(out, row->until_on);
    tl_write_str(out, tl_bytes_str(row->reviewed));
    tl_write_array(out, TL_LAW_NUMBERS_MAX);
    for (uint32_t i = 0; i < TL_LAW_NUMBERS_MAX; i++) {
        const struct tl_wire_number number = {row->number[i]};

        tl_record_write(&tl_wire_number_record, &number, out);
    }
}

static void put_law(const struct tl_policy *policy, struct tl_buf *out)
{
    tl_write_array(out, policy->law_count);
    for (uint32_t i = 0; i < policy->law_count; i++)
        put_law_row(&policy->law[i], out);
    tl_write_array(out, policy->holiday_count);
    for (uint32_t i = 0; i < policy->holiday_count; i++) {
        const struct tl_holiday *day = &policy->holiday[i];
        const struct tl_wire_holiday wire = {day->month, day->day, day->weekday, day->nth,
                                             (uint16_t)day->since_year};

        tl_record_write(&tl_wire_holiday_record, &wire, out);
    }
}

static void put_agencies(const struct tl_policy_agency *agency, uint32_t count, struct tl_buf *out)
{
    tl_write_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct tl_wire_agency wire = {tl_bytes_str(agency[i].id), agency[i].weight,
                                            agency[i].commission};

        tl_record_write(&tl_wire_agency_record, &wire, out);
    }
}

static void put_lists(const struct tl_policy *policy, struct tl_buf *out)
{
    put_agencies(policy->agency, policy->agency_count, out);
    tl_write_array(out, policy->tariff_count);
    for (uint32_t i = 0; i < policy->tariff_count; i++)
        put_tariff(&policy->tariff[i], out);
    tl_write_array(out, policy->rule_count);
    for (uint32_t i = 0; i < policy->rule_count; i++)
        put_rule(&policy->rule[i], out);
    tl_write_uint(out, policy->scra_cap_bp);
    tl_write_array(out, policy->commission_count);
    for (uint32_t i = 0; i < policy->commission_count; i++)
        put_commission(&policy->commission[i], out);
    put_law(policy, out);
}

static void put_allocation(const struct tl_policy *policy, struct tl_buf *out)
{
    uint8_t order[TL_BUCKETS + 1] = {0};

    memcpy(order, policy->allocation, TL_BUCKETS);
    order[TL_BUCKETS] = BY_INSTALMENT;
    tl_write_bin(out, tl_bytes(order, TL_BUCKETS + (policy->by_instalment ? 1u : 0u)));
}

/* Counts the shares in order, and writes them if there is a buffer. */
static uint32_t put_shares(const struct tl_policy *policy, struct tl_buf *out)
{
    uint32_t count = 0;

    for (uint8_t i = 0; i < policy->rule_count; i++) {
        for (uint32_t at = 0; at < policy->rule[i].guard_count * CLAUSE_TERMS; at++) {
            struct tl_wire_share share = {i, (uint8_t)(at / CLAUSE_TERMS),
                                          (uint8_t)(at % CLAUSE_TERMS), 0};

            share.share_bp = policy->rule[i]
                                 .guard[share.clause]
                                 .share_bp[share.term / TL_TERMS_MAX][share.term % TL_TERMS_MAX];
            count += share.share_bp != 0;
            if (share.share_bp != 0 && out != NULL)
                tl_record_write(&tl_wire_share_record, &share, out);
        }
    }
    return count;
}

/* A tier that says nothing is not written, so the rule has the bytes of a plain one. */
static bool says_anything(const struct tl_tier *tier)
{
    return tier->agency_count != 0 || tier->commission != 0 || tier->again != TL_AGAIN_NEVER ||
           tier->months != 0;
}

/* Counts the tiers in the order of their rules, and writes them if there is a buffer. */
static uint32_t put_tiers(const struct tl_policy *policy, struct tl_buf *out)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_tier *tier = tl_rule_tier(policy, &policy->rule[i]);

        count += says_anything(tier);
        if (!says_anything(tier) || out == NULL)
            continue;
        tl_write_array(out, (uint32_t)tl_wire_tier_record.count);
        tl_write_uint(out, i);
        put_agencies(tier->agency, tier->agency_count, out);
        tl_write_uint(out, tier->commission);
        tl_write_uint(out, tier->again);
        tl_write_uint(out, tier->months);
        tl_write_uint(out, tier->min_debts);
        tl_write_uint(out, tier->floor_percent);
        tl_write_uint(out, tier->ceiling_percent);
    }
    return count;
}

bool tl_policy_has_tiers(const struct tl_policy *policy)
{
    return put_tiers(policy, NULL) != 0;
}

static bool writes_confirm_days(const struct tl_policy *policy)
{
    return policy->confirm_days != 0 || tl_policy_has_tiers(policy);
}

bool tl_policy_is_extended(const struct tl_policy *policy)
{
    return policy->waiting || policy->has_menu || writes_confirm_days(policy) ||
           put_shares(policy, NULL) != 0;
}

static void put_menu(const struct tl_menu *menu, struct tl_buf *out)
{
    const struct tl_wire_menu wire = {.installments =
                                          tl_bytes(menu->installments, menu->installment_count),
                                      .steps = menu->steps,
                                      .smallest_minor = menu->smallest_minor,
                                      .first_within_days = menu->first_within_days,
                                      .grace_days = menu->grace_days,
                                      .misses = menu->misses,
                                      .moves = menu->moves,
                                      .move_days = menu->move_days,
                                      .tries = menu->tries,
                                      .settle_percent = menu->settle_percent,
                                      .settle_after_days = menu->settle_after_days,
                                      .pause_days = menu->pause_days};

    tl_record_write(&tl_wire_menu_record, &wire, out);
}

static void put_extension(const struct tl_policy *policy, struct tl_buf *out)
{
    uint64_t never_wait = 0;

    for (uint32_t i = 0; i < policy->rule_count; i++)
        never_wait |= (uint64_t)policy->rule[i].never_waits << i;
    tl_write_uint(out, policy->waiting);
    tl_write_uint(out, policy->demand_days);
    tl_write_uint(out, policy->call_days);
    tl_write_uint(out, never_wait);
    tl_write_array(out, put_shares(policy, NULL));
    (void)put_shares(policy, out);
    tl_write_array(out, policy->has_menu ? 1u : 0u);
    if (policy->has_menu)
        put_menu(&policy->menu, out);
    if (writes_confirm_days(policy))
        tl_write_uint(out, policy->confirm_days);
    if (tl_policy_has_tiers(policy)) {
        tl_write_array(out, put_tiers(policy, NULL));
        (void)put_tiers(policy, out);
    }
}

bool tl_policy_encode(const struct tl_policy *policy, struct tl_buf *out)
{
    const bool extended = tl_policy_is_extended(policy);
    const uint32_t absent = (extended ? 0u : EXTENSION_FIELDS) + !writes_confirm_days(policy) +
                            !tl_policy_has_tiers(policy);

    tl_write_array(out, (uint32_t)tl_wire_policy_record.count - absent);
    tl_write_uint(out, 1);
    tl_write_str(out, tl_bytes_str(policy->name));
    tl_write_str(out, tl_bytes_str(policy->title));
    tl_write_uint(out, policy->version);
    put_allocation(policy, out);
    tl_write_array(out, TL_HOLDS);
    for (uint32_t i = 0; i < TL_HOLDS; i++) {
        const struct tl_wire_mask mask = {policy->hold_masks[i]};

        tl_record_write(&tl_wire_mask_record, &mask, out);
    }
    tl_write_bin(out, tl_bytes(policy->regime_holds, sizeof policy->regime_holds));
    put_lists(policy, out);
    if (extended)
        put_extension(policy, out);
    return !out->full;
}

/* ---- reading ----------------------------------------------------------- */

/* The records bound every view, so it fits with its terminator. */
static void take_text(char *out, size_t size, struct tl_bytes text)
{
    TL_CHECK(text.len < size);
    if (text.len != 0)
        memcpy(out, text.ptr, text.len);
    out[text.len] = '\0';
}

static uint8_t take_terms(uint8_t out[TL_TERMS_MAX], struct tl_bytes terms)
{
    TL_CHECK(terms.len <= TL_TERMS_MAX);
    if (terms.len != 0)
        memcpy(out, terms.ptr, terms.len);
    return (uint8_t)terms.len;
}

static void take_rule(struct tl_rule *rule, const struct tl_wire_rule *wire)
{
    struct tl_list guard = wire->guard;
    struct tl_wire_clause clause;

    take_text(rule->id, sizeof rule->id, wire->id);
    take_text(rule->citation, sizeof rule->citation, wire->citation);
    rule->from_stages = wire->from_stages;
    rule->trigger = wire->trigger;
    rule->anchor = wire->anchor;
    rule->days = wire->days;
    rule->every_days = wire->every_days;
    rule->times = wire->times;
    rule->action_class = wire->action_class;
    while (tl_list_next(&guard, &tl_wire_clause_record, &clause)) {
        struct tl_clause *to = &rule->guard[rule->guard_count++];

        to->left_count = take_terms(to->left, clause.left);
        to->right_count = take_terms(to->right, clause.right);
        to->op = clause.op;
        to->constant = clause.constant;
    }
    rule->action = wire->action;
    rule->stage = wire->stage;
    rule->kind = wire->kind;
    rule->bucket = wire->bucket;
    rule->fee = wire->fee;
    rule->basis = wire->basis;
    rule->tariff = wire->tariff;
    rule->rate_bp = wire->rate_bp;
    rule->amount_minor = wire->amount_minor;
    rule->cap_minor = wire->cap_minor;
}

static void take_tariffs(struct tl_policy *policy, struct tl_list list)
{
    struct tl_wire_tariff wire;
    struct tl_wire_row row;

    while (tl_list_next(&list, &tl_wire_tariff_record, &wire)) {
        struct tl_tariff *tariff = &policy->tariff[policy->tariff_count++];

        take_text(tariff->name, sizeof tariff->name, wire.name);
        tariff->default_bp = wire.default_bp;
        while (tl_list_next(&wire.rows, &tl_wire_row_record, &row))
            tariff->row[tariff->rows++] = (struct tl_tariff_row){row.basis_minor, row.total_minor};
    }
}

static void take_commissions(struct tl_policy *policy, struct tl_list list)
{
    struct tl_wire_commission wire;
    struct tl_wire_step step;

    while (tl_list_next(&list, &tl_wire_commission_record, &wire)) {
        struct tl_commission_terms *terms = &policy->commission[policy->commission_count++];

        take_text(terms->name, sizeof terms->name, wire.name);
        terms->kind = wire.kind;
        terms->mode = wire.mode;
        terms->tail_days = wire.tail_days;
        terms->costs_first = wire.costs_first;
        while (tl_list_next(&wire.steps, &tl_wire_step_record, &step)) {
            terms->up_to[terms->steps] = step.up_to;
            terms->rate_bp[terms->steps++] = step.rate_bp;
        }
    }
}

static uint8_t take_agencies(struct tl_policy_agency out[TL_POLICY_AGENCIES_MAX],
                             struct tl_list list)
{
    struct tl_wire_agency agency;
    uint8_t count = 0;

    while (tl_list_next(&list, &tl_wire_agency_record, &agency)) {
        struct tl_policy_agency *to = &out[count++];

        take_text(to->id, sizeof to->id, agency.id);
        to->weight = agency.weight;
        to->commission = agency.commission;
    }
    return count;
}

static void take_lists(struct tl_policy *policy, const struct tl_wire_policy *wire)
{
    struct tl_list list = wire->rules;
    struct tl_wire_rule rule;

    policy->agency_count = take_agencies(policy->agency, wire->agencies);
    take_tariffs(policy, wire->tariffs);
    policy->scra_cap_bp = wire->scra_cap_bp;
    take_commissions(policy, wire->commissions);
    while (tl_list_next(&list, &tl_wire_rule_record, &rule))
        take_rule(&policy->rule[policy->rule_count++], &rule);
}

static enum tl_status take_law_row(struct tl_law_row *row, const struct tl_wire_law *wire)
{
    struct tl_list numbers = wire->numbers;
    struct tl_wire_number number;
    uint32_t at = 0;

    if (!tl_law_find(wire->rule, &row->rule) || numbers.count != TL_LAW_NUMBERS_MAX)
        return TL_ERR_RANGE;
    take_text(row->area, sizeof row->area, wire->area);
    take_text(row->reviewed, sizeof row->reviewed, wire->reviewed);
    row->from_on = wire->from_on;
    row->until_on = wire->until_on;
    while (tl_list_next(&numbers, &tl_wire_number_record, &number))
        row->number[at++] = number.value;
    return TL_OK;
}

static enum tl_status take_law(struct tl_policy *policy, const struct tl_wire_policy *wire)
{
    struct tl_list list = wire->law;
    struct tl_wire_law row;
    struct tl_wire_holiday day;
    enum tl_status status = TL_OK;

    while (status == TL_OK && tl_list_next(&list, &tl_wire_law_record, &row))
        status = take_law_row(&policy->law[policy->law_count++], &row);
    list = wire->holidays;
    while (tl_list_next(&list, &tl_wire_holiday_record, &day))
        policy->holiday[policy->holiday_count++] =
            (struct tl_holiday){day.month, day.day, day.weekday, day.nth, day.since_year};
    return status;
}

static bool take_allocation(struct tl_policy *policy, struct tl_bytes order)
{
    policy->by_instalment = order.len == TL_BUCKETS + 1u;
    if (order.len < TL_BUCKETS || (policy->by_instalment && order.ptr[TL_BUCKETS] != BY_INSTALMENT))
        return false;
    memcpy(policy->allocation, order.ptr, TL_BUCKETS);
    return true;
}

static enum tl_status take_head(struct tl_policy *policy, const struct tl_wire_policy *wire)
{
    struct tl_list masks = wire->hold_masks;
    struct tl_wire_mask mask;
    size_t at = 0;

    if (wire->format != 1 || !take_allocation(policy, wire->allocation) ||
        masks.count != TL_HOLDS || wire->regime_holds.len != sizeof policy->regime_holds)
        return TL_ERR_RANGE;
    take_text(policy->name, sizeof policy->name, wire->name);
    take_text(policy->title, sizeof policy->title, wire->title);
    policy->version = wire->version;
    memcpy(policy->regime_holds, wire->regime_holds.ptr, sizeof policy->regime_holds);
    while (tl_list_next(&masks, &tl_wire_mask_record, &mask))
        policy->hold_masks[at++] = mask.mask;
    return TL_OK;
}

/* False: out of order, or of a clause that the policy does not have. */
static bool take_shares(struct tl_policy *policy, struct tl_list list)
{
    struct tl_wire_share share;
    uint32_t next = 0;

    while (tl_list_next(&list, &tl_wire_share_record, &share)) {
        struct tl_rule *rule = &policy->rule[share.rule];
        uint32_t at = share.rule * RULE_TERMS + share.clause * CLAUSE_TERMS + share.term;

        if (at < next || share.clause >= rule->guard_count || share.share_bp == 0)
            return false;
        rule->guard[share.clause].share_bp[share.term / TL_TERMS_MAX][share.term % TL_TERMS_MAX] =
            share.share_bp;
        next = at + 1u;
    }
    return true;
}

static void take_menu(struct tl_policy *policy, struct tl_list list)
{
    struct tl_wire_menu wire;

    policy->has_menu = tl_list_next(&list, &tl_wire_menu_record, &wire);
    if (!policy->has_menu)
        return;
    policy->menu = (struct tl_menu){.installment_count = (uint8_t)wire.installments.len,
                                    .steps = wire.steps,
                                    .smallest_minor = wire.smallest_minor,
                                    .first_within_days = wire.first_within_days,
                                    .grace_days = wire.grace_days,
                                    .misses = wire.misses,
                                    .moves = wire.moves,
                                    .move_days = wire.move_days,
                                    .tries = wire.tries,
                                    .settle_percent = wire.settle_percent,
                                    .settle_after_days = wire.settle_after_days,
                                    .pause_days = wire.pause_days};
    if (wire.installments.len != 0)
        memcpy(policy->menu.installments, wire.installments.ptr, wire.installments.len);
}

/* False: out of order, of a rule that the policy does not have, or without content. */
static bool take_tiers(struct tl_policy *policy, struct tl_list list)
{
    struct tl_wire_tier wire;
    uint32_t next = 0;

    while (tl_list_next(&list, &tl_wire_tier_record, &wire)) {
        struct tl_tier *tier = &policy->tier[policy->tier_count++];

        *tier = (struct tl_tier){.commission = wire.commission,
                                 .again = wire.again,
                                 .months = wire.months,
                                 .min_debts = wire.min_debts,
                                 .floor_percent = wire.floor_percent,
                                 .ceiling_percent = wire.ceiling_percent};
        tier->agency_count = take_agencies(tier->agency, wire.agencies);
        if (wire.rule < next || wire.rule >= policy->rule_count || !says_anything(tier))
            return false;
        policy->rule[wire.rule].tier = policy->tier_count;
        next = wire.rule + 1u;
    }
    return true;
}

/* An empty list of tiers decodes like an absent one, so only the number of fields tells them
 * apart.  Older programs refuse it, and so must this one. */
static bool has_its_fields(const struct tl_policy *policy, struct tl_bytes bytes)
{
    uint8_t head[8];
    struct tl_buf all = tl_buf(head, sizeof head);

    tl_write_array(&all, (uint32_t)tl_wire_policy_record.count);
    return (memcmp(bytes.ptr, head, all.len) == 0) == tl_policy_has_tiers(policy);
}

static bool take_extension(struct tl_policy *policy, const struct tl_wire_policy *wire)
{
    uint64_t never_wait = wire->never_wait;

    if (wire->waiting == NOT_EXTENDED)
        return true;
    policy->waiting = wire->waiting != 0;
    policy->demand_days = wire->demand_days;
    policy->call_days = wire->call_days;
    policy->confirm_days = wire->confirm_days == NOT_CONFIRMING ? 0 : wire->confirm_days;
    take_menu(policy, wire->menu);
    for (uint32_t i = 0; i < policy->rule_count; i++, never_wait >>= 1)
        policy->rule[i].never_waits = (never_wait & 1u) != 0;
    return never_wait == 0 && take_tiers(policy, wire->tiers) &&
           (wire->confirm_days != 0 || tl_policy_has_tiers(policy)) &&
           take_shares(policy, wire->shares) && tl_policy_is_extended(policy);
}

enum tl_status tl_policy_decode(struct tl_policy *policy, struct tl_bytes bytes)
{
    struct tl_wire_policy wire;
    struct tl_policy_fault fault;
    enum tl_status status = tl_record_decode(&tl_wire_policy_record, &wire, bytes);

    memset(policy, 0, sizeof *policy);
    if (status == TL_OK)
        status = take_head(policy, &wire);
    if (status == TL_OK) {
        take_lists(policy, &wire);
        status = take_law(policy, &wire);
    }
    if (status == TL_OK) {
        status = take_extension(policy, &wire) && has_its_fields(policy, bytes) &&
                         tl_policy_check(policy, &fault)
                     ? TL_OK
                     : TL_ERR_RANGE;
    }
    if (status != TL_OK)
        memset(policy, 0, sizeof *policy);
    return status;
}

void tl_policy_hash(struct tl_hash *out, struct tl_bytes bytes)
{
    tl_hash_domain(out, "tallystick/policy/v1", bytes);
}

enum tl_status tl_policy_load(struct tl_policy *policy, struct tl_overlay *state,
                              const struct tl_hash *hash)
{
    struct tl_state_key key = tl_key_policy(hash);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&key), &value);

    if (status != TL_OK)
        return status;
    return tl_policy_decode(policy, value) == TL_OK ? TL_OK : TL_ERR_CORRUPT;
}

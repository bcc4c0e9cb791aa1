/* Terms of commission, which agency works under which, and what a rule says about its offers.
 *
 *   commissions:
 *     - {name: usual, rate_bp: 2500}
 *     - {name: by-age, remit: gross, tail_days: 90, tiers: {90: 2500, 180: 3500, rest: 5000}}
 *     - {name: by-size, costs_first: true, brackets: {30000: 5000, rest: 2000}} */
#include "compile.h"

#include "tl/tiers.h"

#include <string.h>

/* {up to: rate, ..., rest: rate}; `rest` comes last and has no end. */
static void read_steps(struct compile *c, const struct tl_yaml_node *node,
                       struct tl_commission_terms *terms)
{
    TL_EACH_NODE (child, c, node, TL_YAML_MAP) {
        if (terms->steps == TL_COMMISSION_STEPS_MAX) {
            tl_compile_fail(c, child, TL_ERR_LIMIT, "terms have at most %u steps",
                            TL_COMMISSION_STEPS_MAX);
            return;
        }
        if (tl_bytes_eq(child->key, tl_bytes_str("rest")) != (child->next == NULL))
            tl_compile_fail(c, child, TL_ERR_ENCODING,
                            "the last step, and only that one, must be called \"rest\"");
        if (child->next != NULL)
            terms->up_to[terms->steps] = tl_compile_key_int(c, child);
        terms->rate_bp[terms->steps++] = (uint32_t)tl_compile_int(c, child, 0, 10000, 0);
    }
}

static void read_terms(struct compile *c, const struct tl_yaml_node *node,
                       struct tl_commission_terms *terms)
{
    static const char *const keys[] = {"name",  "rate_bp",   "tiers",       "brackets",
                                       "remit", "tail_days", "costs_first", NULL};
    const struct tl_yaml_node *flat = tl_yaml_get(node, "rate_bp");
    const struct tl_yaml_node *tiers = tl_yaml_get(node, "tiers");
    const struct tl_yaml_node *brackets = tl_yaml_get(node, "brackets");

    (void)tl_compile_map(c, node, keys);
    tl_compile_text(c, tl_compile_need(c, node, "name"), terms->name, sizeof terms->name);
    if ((flat != NULL) + (tiers != NULL) + (brackets != NULL) != 1)
        tl_compile_fail(
            c, node, TL_ERR_ENCODING,
            "commission terms need exactly one of \"rate_bp\", \"tiers\" and \"brackets\"");
    if (flat != NULL) {
        terms->rate_bp[0] = (uint32_t)tl_compile_int(c, flat, 0, 10000, 0);
        terms->steps = 1;
    } else {
        terms->kind = tiers != NULL ? TL_COMMISSION_TIERS : TL_COMMISSION_BRACKETS;
        read_steps(c, tiers != NULL ? tiers : brackets, terms);
    }
    terms->mode = tl_compile_word(c, tl_yaml_get(node, "remit"), &tl_remit_mode_names, terms->mode);
    terms->tail_days =
        (uint16_t)tl_compile_int(c, tl_yaml_get(node, "tail_days"), 0, UINT16_MAX, 0);
    terms->costs_first = tl_compile_bool(c, tl_yaml_get(node, "costs_first"), false);
}

void tl_compile_commissions(struct compile *c, const struct tl_yaml_node *node)
{
    struct tl_policy *policy = c->policy;

    TL_EACH_NODE (element, c, node, TL_YAML_LIST) {
        if (tl_compile_has_room(c, element, policy->commission_count, TL_COMMISSIONS_MAX,
                                "terms of commission"))
            read_terms(c, element, &policy->commission[policy->commission_count++]);
        tl_compile_new_name(c, node, element);
    }
}

/* False: the text is no percentage, such as 40% or 12.5%. */
static bool percentage_read(const struct tl_yaml_node *node, int64_t *bp)
{
    const char *at = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";

    return tl_compile_hundredths(&at, bp) && strcmp(at, "%") == 0;
}

/* A flat rate in place of a name stands for net terms without a tail, and is their name. */
static uint8_t flat_terms_add(struct compile *c, const struct tl_yaml_node *node, int64_t rate_bp)
{
    struct tl_policy *policy = c->policy;
    struct tl_commission_terms *terms = policy->commission + policy->commission_count;

    if (rate_bp > 10000)
        tl_compile_fail(c, node, TL_ERR_RANGE, "a commission is at most 100%%");
    if (c->status != TL_OK || !tl_compile_has_room(c, node, policy->commission_count,
                                                   TL_COMMISSIONS_MAX, "terms of commission"))
        return 0;
    *terms = (struct tl_commission_terms){.steps = 1, .rate_bp = {(uint32_t)rate_bp}};
    tl_compile_text(c, node, terms->name, sizeof terms->name);
    return ++policy->commission_count;
}

/* The number of the terms that a node names, from 1; or 0. */
static uint8_t terms_find(struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_bytes name = tl_compile_bytes(c, node, 32);
    int64_t rate_bp = 0;

    if (name.len == 0)
        return 0;
    for (uint32_t i = 0; i < c->policy->commission_count; i++)
        if (tl_bytes_eq(tl_bytes_str(c->policy->commission[i].name), name))
            return (uint8_t)(i + 1);
    if (percentage_read(node, &rate_bp))
        return flat_terms_add(c, node, rate_bp);
    tl_compile_fail(c, node, TL_ERR_ENCODING,
                    "\"%.32s\" is not the name of one of \"commissions\", nor a rate such as 25%%",
                    (const char *)name.ptr);
    return 0;
}

/* ---- agencies ---- */

/* A weight, or {weight: 1, commission: name}. */
static void read_share(struct compile *c, const struct tl_yaml_node *node,
                       struct tl_policy_agency *agency)
{
    static const char *const keys[] = {"weight", "commission", NULL};
    const struct tl_yaml_node *weight = node;

    if (node->kind == TL_YAML_MAP && tl_compile_map(c, node, keys))
        weight = tl_compile_need(c, node, "weight");
    agency->weight = (uint32_t)tl_compile_int(c, weight, 1, 10000, 0);
    agency->commission = terms_find(c, tl_yaml_get(node, "commission"));
}

/* An agency in a list has the weight that the policy gives it, or else 1. */
static uint32_t usual_weight(const struct tl_policy *policy, const char *id)
{
    for (uint32_t i = 0; i < policy->agency_count; i++)
        if (strcmp(policy->agency[i].id, id) == 0)
            return policy->agency[i].weight;
    return 1;
}

/* [member id, ...] or {member id: weight or map, ...} */
uint8_t tl_compile_agencies(struct compile *c, const struct tl_yaml_node *node,
                            struct tl_policy_agency out[TL_POLICY_AGENCIES_MAX])
{
    const bool listed = node != NULL && node->kind == TL_YAML_LIST;
    uint8_t count = 0;

    TL_EACH_NODE (child, c, node, listed ? TL_YAML_LIST : TL_YAML_MAP) {
        const struct tl_bytes id = listed ? tl_compile_bytes(c, child, 64) : child->key;
        struct tl_policy_agency *agency = out + count;

        if (c->status != TL_OK ||
            !tl_compile_has_room(c, child, count, TL_POLICY_AGENCIES_MAX, "agencies"))
            break;
        if (id.len == 0 || id.len > TL_MEMBER_ID_MAX) {
            tl_compile_fail(c, child, TL_ERR_RANGE, "\"%.40s\" is not a member id",
                            (const char *)id.ptr);
            break;
        }
        memcpy(agency->id, id.ptr, id.len);
        for (uint32_t i = 0; i < count; i++)
            if (strcmp(out[i].id, agency->id) == 0)
                tl_compile_fail(c, child, TL_ERR_ENCODING, "\"%s\" is named twice", agency->id);
        if (listed)
            agency->weight = usual_weight(c->policy, agency->id);
        else
            read_share(c, child, agency);
        count++;
    }
    return count;
}

/* ---- a rule's tier ---- */

static uint16_t read_limit(struct compile *c, const struct tl_yaml_node *node, uint16_t least,
                           uint16_t most, uint16_t usual)
{
    int64_t bp = 0;

    if (node == NULL)
        return usual;
    if (percentage_read(node, &bp) && bp % 100 == 0 && bp / 100 >= least && bp / 100 <= most)
        return (uint16_t)(bp / 100);
    tl_compile_fail(c, node, TL_ERR_RANGE,
                    "\"%.40s\" takes a whole percentage of an agency's weight, from %u%% to %u%%",
                    (const char *)node->key.ptr, (unsigned)least, (unsigned)most);
    return usual;
}

/* true, false, or {months: 6, min_debts: 20, floor: 50%, ceiling: 200%} */
static void read_recovery(struct compile *c, const struct tl_yaml_node *node, struct tl_tier *tier)
{
    static const char *const keys[] = {"months", "min_debts", "floor", "ceiling", NULL};

    if (node == NULL || (node->kind == TL_YAML_SCALAR ? !tl_compile_bool(c, node, false)
                                                      : !tl_compile_map(c, node, keys)))
        return;
    tier->months = (uint8_t)tl_compile_int(c, tl_yaml_get(node, "months"), 1, TL_TIER_MONTHS_MAX,
                                           TL_TIER_MONTHS_USUAL);
    tier->min_debts =
        (uint16_t)tl_compile_int(c, tl_yaml_get(node, "min_debts"), 1, UINT16_MAX, 20);
    tier->floor_percent = read_limit(c, tl_yaml_get(node, "floor"), 1, 100, 50);
    tier->ceiling_percent =
        read_limit(c, tl_yaml_get(node, "ceiling"), 100, TL_TIER_PERCENT_MAX, 200);
}

void tl_compile_tier(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *rule)
{
    static const char *const keys[] = {"agencies", "commission", "again", "by_recovery", NULL};
    const struct tl_yaml_node *agencies = tl_yaml_get(node, "agencies");
    struct tl_policy *policy = c->policy;
    struct tl_tier *tier;

    if (!tl_compile_map(c, node, keys) ||
        !tl_compile_has_room(c, node, policy->tier_count, TL_TIERS_MAX,
                             "rules with agencies or terms of their own"))
        return;
    tier = &policy->tier[policy->tier_count++];
    rule->tier = policy->tier_count;
    tier->agency_count = tl_compile_agencies(c, agencies, tier->agency);
    if (agencies != NULL && tier->agency_count == 0)
        tl_compile_fail(c, agencies, TL_ERR_ENCODING,
                        "name an agency, or leave \"agencies\" out to use those of the policy");
    tier->commission = terms_find(c, tl_yaml_get(node, "commission"));
    tier->again = tl_compile_word(c, tl_yaml_get(node, "again"), &tl_again_names, TL_AGAIN_NEVER);
    read_recovery(c, tl_yaml_get(node, "by_recovery"), tier);
}

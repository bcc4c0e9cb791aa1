/* Terms of commission, and which agency works under which.
 *
 *   commissions:
 *     - {name: usual, rate_bp: 2500}
 *     - {name: by-age, remit: gross, tail_days: 90, tiers: {90: 2500, 180: 3500, rest: 5000}}
 *     - {name: by-size, costs_first: true, brackets: {30000: 5000, rest: 2000}} */
#include "compile.h"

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

/* The number of the terms that a node names, from 1; or 0. */
static uint8_t terms_find(struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_bytes name = tl_compile_bytes(c, node, 32);

    if (name.len == 0)
        return 0;
    for (uint32_t i = 0; i < c->policy->commission_count; i++)
        if (tl_bytes_eq(tl_bytes_str(c->policy->commission[i].name), name))
            return (uint8_t)(i + 1);
    tl_compile_fail(c, node, TL_ERR_ENCODING, "\"%.32s\" is not the name of one of \"commissions\"",
                    (const char *)name.ptr);
    return 0;
}

/* A weight, or {weight: 1, commission: name}. */
void tl_compile_agency(struct compile *c, const struct tl_yaml_node *node,
                       struct tl_policy_agency *agency)
{
    static const char *const keys[] = {"weight", "commission", NULL};
    const struct tl_yaml_node *weight = node;

    if (node->kind == TL_YAML_MAP && tl_compile_map(c, node, keys))
        weight = tl_compile_need(c, node, "weight");
    agency->weight = (uint32_t)tl_compile_int(c, weight, 1, 10000, 0);
    agency->commission = terms_find(c, tl_yaml_get(node, "commission"));
}

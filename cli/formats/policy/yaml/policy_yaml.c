/* A whole policy document. */
#include "schedule.h"

#include "tl/law.h"

#include <string.h>

/* ---- the parts ---- */

/* allocation: [bucket, ...], each of them once.  allocation_by: bucket (all installments at once)
 * or instalment (one by one). */
static void read_allocation(struct compile *c, const struct tl_yaml_node *root)
{
    static const char *const words[] = {"bucket", "instalment"};
    const struct tl_yaml_node *list = tl_yaml_get(root, "allocation");
    size_t i = 0;

    if (tl_compile_is(c, list, TL_YAML_LIST) && list->count != TL_BUCKETS)
        tl_compile_fail(c, list, TL_ERR_ENCODING,
                        "\"allocation\" must name each of the %u buckets once", TL_BUCKETS);
    TL_EACH_NODE (element, c, list, TL_YAML_LIST)
        c->policy->allocation[i++] = tl_compile_word(c, element, &tl_bucket_names, 0);
    c->policy->by_instalment = tl_compile_word(c, tl_yaml_get(root, "allocation_by"),
                                               &(struct tl_names){words, 2}, 0) == 1;
}

/* holds: {hold: [class, ...]}: what is not named keeps its usual mask. */
static void read_holds(struct compile *c, const struct tl_yaml_node *node)
{
    TL_EACH_NODE (child, c, node, TL_YAML_MAP) {
        uint16_t *mask = &c->policy->hold_masks[tl_compile_key_word(c, child, &tl_hold_names)];

        *mask = 0;
        TL_EACH_NODE (element, c, child, TL_YAML_LIST) {
            const uint8_t bit = tl_compile_word(c, element, &tl_class_names, 0);

            if (bit == TL_CLASS_NONE)
                tl_compile_fail(c, element, TL_ERR_ENCODING,
                                "no hold blocks \"none\"; leave the list empty instead");
            *mask = (uint16_t)(*mask | 1u << bit);
        }
    }
}

/* disputes: {regime: hold}: what a dispute under a regime sets. */
static void read_disputes(struct compile *c, const struct tl_yaml_node *node)
{
    TL_EACH_NODE (child, c, node, TL_YAML_MAP) {
        const uint8_t regime = tl_compile_key_word(c, child, &tl_regime_names);

        c->policy->regime_holds[regime] = tl_compile_word(c, child, &tl_hold_names, 0);
    }
}

/* waiting: {demand_days: 14, call_days: 14} */
static void read_waiting(struct compile *c, const struct tl_yaml_node *node)
{
    static const char *const keys[] = {"demand_days", "call_days", NULL};

    if (node != NULL && node->kind != TL_YAML_MAP)
        tl_compile_fail(
            c, node, TL_ERR_ENCODING,
            "write \"waiting: {demand_days: 14, call_days: 14}\", or leave the key out");
    if (!tl_compile_map(c, node, keys))
        return;
    c->policy->waiting = true;
    c->policy->demand_days =
        (uint16_t)tl_compile_int(c, tl_compile_need(c, node, "demand_days"), 1, 365, 0);
    c->policy->call_days = (uint16_t)tl_compile_int(c, tl_yaml_get(node, "call_days"), 1, 365, 0);
}

static void read_tariff(struct compile *c, const struct tl_yaml_node *node,
                        struct tl_tariff *tariff)
{
    static const char *const keys[] = {"name", "default_bp", "totals", NULL};
    const struct tl_yaml_node *map = tl_compile_map(c, node, keys) ? node : NULL;
    const struct tl_yaml_node *name = tl_compile_need(c, map, "name");
    const struct tl_yaml_node *other = tl_compile_need(c, map, "default_bp");
    const struct tl_yaml_node *totals = tl_compile_need(c, map, "totals");

    tl_compile_text(c, name, tariff->name, sizeof tariff->name);
    tariff->default_bp = (uint32_t)tl_compile_int(c, other, 0, 1000000, 0);
    TL_EACH_NODE (child, c, totals, TL_YAML_MAP) {
        struct tl_tariff_row *row = &tariff->row[tariff->rows];

        if (tariff->rows == TL_TARIFF_ROWS_MAX) {
            tl_compile_fail(c, child, TL_ERR_LIMIT, "a tariff has at most %u rows",
                            TL_TARIFF_ROWS_MAX);
            return;
        }
        row->basis_minor = tl_compile_key_int(c, child);
        row->total_minor = tl_compile_int(c, child, row->basis_minor, INT64_MAX, 0);
        if (tariff->rows++ > 0 && row->basis_minor <= row[-1].basis_minor)
            tl_compile_fail(c, child, TL_ERR_ENCODING,
                            "the amounts of a tariff must rise from row to row");
    }
}

/* Where in the document the fault of the whole lies. */
static const struct tl_yaml_node *fault_node(const struct compile *c,
                                             const struct tl_policy_fault *fault)
{
    const struct tl_yaml_node *rules = tl_yaml_get(c->doc->root, "rules");
    const struct tl_yaml_node *node = rules == NULL ? NULL : rules->first;

    if (fault->rule == UINT32_MAX)
        return fault->subject == NULL ? c->doc->root : tl_yaml_get(c->doc->root, fault->subject);
    for (uint32_t i = 0; i < fault->rule && node != NULL; i++)
        node = node->next;
    return node;
}

static void check_whole(struct compile *c)
{
    struct tl_policy_fault fault;

    if (c->status == TL_OK && !tl_policy_check(c->policy, &fault))
        tl_compile_fail(c, fault_node(c, &fault), TL_ERR_RANGE, "\"%s\": %s",
                        fault.subject == NULL ? "policy" : fault.subject, fault.why);
}

static void compile(struct compile *c)
{
    static const char *const keys[] = {
        "policy",   "title",    "version", "allocation", "allocation_by", "holds",
        "disputes", "agencies", "tariffs", "rules",      "commissions",   "scra_cap_bp",
        "law",      "holidays", "waiting", "menu",       "confirm_days",  NULL};
    const struct tl_yaml_node *root = c->doc->root;
    const struct tl_yaml_node *tariffs = tl_yaml_get(root, "tariffs");
    const struct tl_yaml_node *rules;
    struct tl_policy *policy = c->policy;

    (void)tl_compile_map(c, root, keys);
    policy->version = tl_compile_head(c, "policy", policy->name, sizeof policy->name, policy->title,
                                      sizeof policy->title);
    read_waiting(c, tl_yaml_get(root, "waiting"));
    policy->confirm_days =
        (uint16_t)tl_compile_int(c, tl_yaml_get(root, "confirm_days"), 0, 365, 0);
    tl_compile_menu(c, tl_yaml_get(root, "menu"));
    read_allocation(c, root);
    read_holds(c, tl_yaml_get(root, "holds"));
    read_disputes(c, tl_yaml_get(root, "disputes"));
    /* What interest may be while the hold SCRA is set, 50 USC 3937. */
    policy->scra_cap_bp = (uint32_t)tl_compile_int(c, tl_yaml_get(root, "scra_cap_bp"), 0,
                                                   TL_CAP_NONE - 1, TL_CAP_NONE);
    tl_compile_commissions(c, tl_yaml_get(root, "commissions"));
    policy->agency_count = tl_compile_agencies(c, tl_yaml_get(root, "agencies"), policy->agency);
    TL_EACH_NODE (element, c, tariffs, TL_YAML_LIST) {
        if (tl_compile_has_room(c, element, policy->tariff_count, TL_TARIFFS_MAX, "tariffs"))
            read_tariff(c, element, &policy->tariff[policy->tariff_count++]);
        tl_compile_new_name(c, tariffs, element);
    }
    rules = tl_compile_need(c, root, "rules");
    TL_EACH_NODE (element, c, rules, TL_YAML_LIST)
        if (tl_compile_has_room(c, element, policy->rule_count, TL_RULES_MAX, "rules"))
            tl_compile_rule(c, element, &policy->rule[policy->rule_count++]);
    tl_compile_law(c);
    check_whole(c);
}

static void compile_schedule(struct compile *c)
{
    struct schedule schedule;
    struct tl_yaml base;
    struct compile shipped = {&base, c->policy, c->why, TL_OK};

    tl_schedule_read(c, &schedule);
    if (c->status == TL_OK)
        c->status = tl_yaml_parse(
            &base, "the shipped policy",
            tl_bytes_str((const char *)(schedule.consumer ? tl_shipped_us_consumer
                                                          : tl_shipped_us_commercial)),
            c->why);
    if (c->status != TL_OK)
        return;
    compile(&shipped);
    tl_yaml_free(&base);
    c->status = shipped.status;
    if (c->status == TL_OK)
        tl_schedule_apply(c->policy, &schedule);
    check_whole(c);
}

static enum tl_status finish(struct tl_policy *policy, struct tl_yaml *doc, struct tl_why *why)
{
    struct compile c = {doc, policy, why, TL_OK};

    tl_policy_init(policy);
    if (tl_yaml_get(doc->root, "schedule") != NULL)
        compile_schedule(&c);
    else
        compile(&c);
    tl_yaml_free(doc);
    if (c.status != TL_OK)
        tl_policy_init(policy);
    return c.status;
}

enum tl_status tl_policy_yaml_parse(struct tl_policy *policy, const char *name,
                                    struct tl_bytes text, struct tl_why *why)
{
    struct tl_yaml doc;
    const enum tl_status status = tl_yaml_parse(&doc, name, text, why);

    return status == TL_OK ? finish(policy, &doc, why) : status;
}

enum tl_status tl_policy_yaml_load(struct tl_policy *policy, const char *path, struct tl_why *why)
{
    struct tl_yaml doc;
    const enum tl_status status = tl_yaml_load(&doc, path, why);

    return status == TL_OK ? finish(policy, &doc, why) : status;
}

bool tl_policy_drop_facts_rule(struct tl_policy *policy)
{
    const uint32_t before = policy->law_count;

    policy->law_count = 0;
    for (uint32_t i = 0; i < before; i++)
        if (policy->law[i].rule != TL_LAW_DF_01)
            policy->law[policy->law_count++] = policy->law[i];
    return policy->law_count < before;
}

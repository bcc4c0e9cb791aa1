/* A whole policy document. */
#include "schedule.h"

#include "tl/law.h"

#include <string.h>

/* ---- the parts ---- */

static enum tl_status read_head(const struct compile *c, const struct tl_yaml_node *root)
{
    const struct tl_yaml_node *name;
    const struct tl_yaml_node *title;
    const struct tl_yaml_node *version;
    int64_t number = 0;
    enum tl_status status = tl_yaml_need(c->doc, root, "policy", &name, c->why);

    if (status == TL_OK)
        status = tl_yaml_need(c->doc, root, "title", &title, c->why);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, root, "version", &version, c->why);
    if (status == TL_OK)
        status = tl_compile_text(c, name, c->policy->name, sizeof c->policy->name);
    if (status == TL_OK)
        status = tl_compile_text(c, title, c->policy->title, sizeof c->policy->title);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, version, 1, UINT32_MAX, &number, c->why);
    c->policy->version = (uint32_t)number;
    return status;
}

/* allocation: [bucket, ...], each of them once. */
static enum tl_status read_allocation(const struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_yaml_node *element;
    enum tl_status status;
    size_t i = 0;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_kind_is(c->doc, node, TL_YAML_LIST, c->why);
    if (status == TL_OK && node->count != TL_BUCKETS)
        return tl_yaml_fail(c->doc, node, TL_ERR_ENCODING, c->why,
                            "\"allocation\" must name each of the %u buckets once", TL_BUCKETS);
    for (element = node->first; status == TL_OK && element != NULL; element = element->next)
        status = tl_compile_word(c, element, &tl_bucket_names, &c->policy->allocation[i++]);
    return status;
}

/* allocation_by: bucket (all instalments at once) or instalment (one by one). */
static enum tl_status read_allocation_by(const struct compile *c, const struct tl_yaml_node *node)
{
    static const char *const words[] = {"bucket", "instalment"};
    static const struct tl_names names = {words, 2};
    uint8_t by = 0;
    enum tl_status status = node == NULL ? TL_OK : tl_compile_word(c, node, &names, &by);

    c->policy->by_instalment = by == 1;
    return status;
}

static enum tl_status read_mask(const struct compile *c, const struct tl_yaml_node *list,
                                uint16_t *mask)
{
    const struct tl_yaml_node *element;
    enum tl_status status = tl_yaml_kind_is(c->doc, list, TL_YAML_LIST, c->why);

    *mask = 0;
    for (element = list->first; status == TL_OK && element != NULL; element = element->next) {
        uint8_t bit;
        status = tl_compile_word(c, element, &tl_class_names, &bit);
        if (status == TL_OK && bit == TL_CLASS_NONE)
            return tl_yaml_fail(c->doc, element, TL_ERR_ENCODING, c->why,
                                "no hold blocks \"none\"; leave the list empty instead");
        if (status == TL_OK)
            *mask = (uint16_t)(*mask | 1u << bit);
    }
    return status;
}

/* The key of a map's child, out of a table. */
static enum tl_status key_word(const struct compile *c, const struct tl_yaml_node *child,
                               const struct tl_names *names, uint8_t *out)
{
    char known[TL_WHY_MAX / 2];

    if (tl_name_find(names, child->key, out))
        return TL_OK;
    tl_words_list(names, known, sizeof known);
    return tl_yaml_fail(c->doc, child, TL_ERR_ENCODING, c->why, "key \"%.40s\" is not one of %s",
                        (const char *)child->key.ptr, known);
}

/* holds: {hold: [class, ...]}: what is not named keeps its usual mask. */
static enum tl_status read_holds(const struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_yaml_node *child;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_kind_is(c->doc, node, TL_YAML_MAP, c->why);
    for (child = node->first; status == TL_OK && child != NULL; child = child->next) {
        uint8_t hold = 0;
        status = key_word(c, child, &tl_hold_names, &hold);
        if (status == TL_OK)
            status = read_mask(c, child, &c->policy->hold_masks[hold]);
    }
    return status;
}

/* disputes: {regime: hold}: what a dispute under a regime sets. */
static enum tl_status read_disputes(const struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_yaml_node *child;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_kind_is(c->doc, node, TL_YAML_MAP, c->why);
    for (child = node->first; status == TL_OK && child != NULL; child = child->next) {
        uint8_t regime = 0;
        status = key_word(c, child, &tl_regime_names, &regime);
        if (status == TL_OK)
            status = tl_compile_word(c, child, &tl_hold_names, &c->policy->regime_holds[regime]);
    }
    return status;
}

/* scra_cap_bp: what interest may be while the hold SCRA is set, 50 USC 3937. */
static enum tl_status read_cap(const struct compile *c, const struct tl_yaml_node *node)
{
    int64_t cap = TL_CAP_NONE;
    enum tl_status status = TL_OK;

    if (node != NULL)
        status = tl_yaml_int(c->doc, node, 0, TL_CAP_NONE - 1, &cap, c->why);
    c->policy->scra_cap_bp = (uint32_t)cap;
    return status;
}

/* waiting: {demand_days: 14, call_days: 14} */
static enum tl_status read_waiting(const struct compile *c, const struct tl_yaml_node *node)
{
    static const char *const keys[] = {"demand_days", "call_days", NULL};
    const struct tl_yaml_node *days;
    int64_t demand = 0;
    int64_t call = 0;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    if (node->kind != TL_YAML_MAP)
        return tl_yaml_fail(
            c->doc, node, TL_ERR_ENCODING, c->why,
            "write \"waiting: {demand_days: 14, call_days: 14}\", or leave the key out");
    status = tl_yaml_only(c->doc, node, keys, c->why);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, node, "demand_days", &days, c->why);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, days, 1, 365, &demand, c->why);
    days = tl_yaml_get(node, "call_days");
    if (status == TL_OK && days != NULL)
        status = tl_yaml_int(c->doc, days, 1, 365, &call, c->why);
    c->policy->waiting = true;
    c->policy->demand_days = (uint16_t)demand;
    c->policy->call_days = (uint16_t)call;
    return status;
}

static enum tl_status read_confirm_days(const struct compile *c, const struct tl_yaml_node *node)
{
    int64_t days = 0;
    const enum tl_status status =
        node != NULL ? tl_yaml_int(c->doc, node, 0, 365, &days, c->why) : TL_OK;

    c->policy->confirm_days = (uint16_t)days;
    return status;
}

/* agencies: {member id: weight or map} */
static enum tl_status read_agencies(const struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_yaml_node *child;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_kind_is(c->doc, node, TL_YAML_MAP, c->why);
    for (child = node->first; status == TL_OK && child != NULL; child = child->next) {
        struct tl_policy_agency *agency = &c->policy->agency[c->policy->agency_count];
        if (c->policy->agency_count == TL_POLICY_AGENCIES_MAX)
            return tl_yaml_fail(c->doc, child, TL_ERR_LIMIT, c->why,
                                "a policy has at most %u agencies", TL_POLICY_AGENCIES_MAX);
        if (child->key.len == 0 || child->key.len > TL_MEMBER_ID_MAX)
            return tl_yaml_fail(c->doc, child, TL_ERR_RANGE, c->why, "\"%.40s\" is not a member id",
                                (const char *)child->key.ptr);
        memcpy(agency->id, child->key.ptr, child->key.len);
        status = tl_compile_agency(c, child, agency);
        c->policy->agency_count++;
    }
    return status;
}

static enum tl_status read_rows(const struct compile *c, const struct tl_yaml_node *node,
                                struct tl_tariff *tariff)
{
    const struct tl_yaml_node *child;
    enum tl_status status = tl_yaml_kind_is(c->doc, node, TL_YAML_MAP, c->why);

    for (child = node->first; status == TL_OK && child != NULL; child = child->next) {
        struct tl_tariff_row *row = &tariff->row[tariff->rows];
        if (tariff->rows == TL_TARIFF_ROWS_MAX)
            return tl_yaml_fail(c->doc, child, TL_ERR_LIMIT, c->why, "a tariff has at most %u rows",
                                TL_TARIFF_ROWS_MAX);
        status = tl_compile_key_int(c, child, &row->basis_minor);
        if (status == TL_OK)
            status =
                tl_yaml_int(c->doc, child, row->basis_minor, INT64_MAX, &row->total_minor, c->why);
        if (status == TL_OK && tariff->rows > 0 && row->basis_minor <= row[-1].basis_minor)
            return tl_yaml_fail(c->doc, child, TL_ERR_ENCODING, c->why,
                                "the amounts of a tariff must rise from row to row");
        tariff->rows++;
    }
    return status;
}

static enum tl_status read_tariff(const struct compile *c, const struct tl_yaml_node *node,
                                  struct tl_tariff *tariff)
{
    static const char *const keys[] = {"name", "default_bp", "totals", NULL};
    const struct tl_yaml_node *name;
    const struct tl_yaml_node *other;
    const struct tl_yaml_node *totals = NULL;
    int64_t default_bp = 0;
    enum tl_status status = tl_yaml_only(c->doc, node, keys, c->why);

    if (status == TL_OK)
        status = tl_yaml_need(c->doc, node, "name", &name, c->why);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, node, "default_bp", &other, c->why);
    if (status == TL_OK)
        status = tl_yaml_need(c->doc, node, "totals", &totals, c->why);
    if (status == TL_OK)
        status = tl_compile_text(c, name, tariff->name, sizeof tariff->name);
    if (status == TL_OK)
        status = tl_yaml_int(c->doc, other, 0, 1000000, &default_bp, c->why);
    tariff->default_bp = (uint32_t)default_bp;
    return status == TL_OK ? read_rows(c, totals, tariff) : status;
}

static enum tl_status read_tariff_at(const struct compile *c, const struct tl_yaml_node *element,
                                     uint32_t place)
{
    return read_tariff(c, element, &c->policy->tariff[place]);
}

static enum tl_status read_tariffs(const struct compile *c, const struct tl_yaml_node *node)
{
    static const struct compile_list tariffs = {"tariffs", TL_TARIFFS_MAX, read_tariff_at};

    return tl_compile_list(c, node, &tariffs, &c->policy->tariff_count);
}

static enum tl_status read_rules(const struct compile *c, const struct tl_yaml_node *root)
{
    const struct tl_yaml_node *node;
    const struct tl_yaml_node *element;
    enum tl_status status = tl_yaml_need(c->doc, root, "rules", &node, c->why);

    if (status == TL_OK)
        status = tl_yaml_kind_is(c->doc, node, TL_YAML_LIST, c->why);
    if (status != TL_OK)
        return status;
    for (element = node->first; status == TL_OK && element != NULL; element = element->next) {
        if (c->policy->rule_count == TL_RULES_MAX)
            return tl_yaml_fail(c->doc, element, TL_ERR_LIMIT, c->why,
                                "a policy has at most %u rules", TL_RULES_MAX);
        status = tl_compile_rule(c, element, &c->policy->rule[c->policy->rule_count]);
        c->policy->rule_count++;
    }
    return status;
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

static enum tl_status check_whole(const struct compile *c)
{
    struct tl_policy_fault fault;

    if (tl_policy_check(c->policy, &fault))
        return TL_OK;
    return tl_yaml_fail(c->doc, fault_node(c, &fault), TL_ERR_RANGE, c->why, "\"%s\": %s",
                        fault.subject == NULL ? "policy" : fault.subject, fault.why);
}

static enum tl_status compile(const struct compile *c)
{
    static const char *const keys[] = {
        "policy",   "title",    "version", "allocation", "allocation_by", "holds",
        "disputes", "agencies", "tariffs", "rules",      "commissions",   "scra_cap_bp",
        "law",      "holidays", "waiting", "menu",       "confirm_days",  NULL};
    const struct tl_yaml_node *root = c->doc->root;
    enum tl_status status = tl_yaml_only(c->doc, root, keys, c->why);

    if (status == TL_OK)
        status = read_head(c, root);
    if (status == TL_OK)
        status = read_waiting(c, tl_yaml_get(root, "waiting"));
    if (status == TL_OK)
        status = read_confirm_days(c, tl_yaml_get(root, "confirm_days"));
    if (status == TL_OK)
        status = tl_compile_menu(c, tl_yaml_get(root, "menu"));
    if (status == TL_OK)
        status = read_allocation(c, tl_yaml_get(root, "allocation"));
    if (status == TL_OK)
        status = read_allocation_by(c, tl_yaml_get(root, "allocation_by"));
    if (status == TL_OK)
        status = read_holds(c, tl_yaml_get(root, "holds"));
    if (status == TL_OK)
        status = read_disputes(c, tl_yaml_get(root, "disputes"));
    if (status == TL_OK)
        status = read_cap(c, tl_yaml_get(root, "scra_cap_bp"));
    if (status == TL_OK)
        status = tl_compile_commissions(c, tl_yaml_get(root, "commissions"));
    if (status == TL_OK)
        status = read_agencies(c, tl_yaml_get(root, "agencies"));
    if (status == TL_OK)
        status = read_tariffs(c, tl_yaml_get(root, "tariffs"));
    if (status == TL_OK)
        status = read_rules(c, root);
    if (status == TL_OK)
        status = tl_compile_law(c, tl_yaml_get(root, "law"));
    if (status == TL_OK)
        status = tl_compile_holidays(c, tl_yaml_get(root, "holidays"));
    return status == TL_OK ? check_whole(c) : status;
}

static enum tl_status compile_schedule(const struct compile *c)
{
    struct schedule schedule;
    struct tl_yaml base;
    enum tl_status status = tl_schedule_read(c, &schedule);

    if (status == TL_OK)
        status = tl_yaml_parse(
            &base, "the shipped policy",
            tl_bytes_str((const char *)(schedule.consumer ? tl_schedule_base_consumer
                                                          : tl_schedule_base_commercial)),
            c->why);
    if (status != TL_OK)
        return status;
    status = compile(&(struct compile){&base, c->policy, c->why});
    tl_yaml_free(&base);
    if (status != TL_OK)
        return status;
    tl_schedule_apply(c->policy, &schedule);
    return check_whole(c);
}

static enum tl_status finish(struct tl_policy *policy, struct tl_yaml *doc, struct tl_why *why)
{
    const struct compile c = {doc, policy, why};
    enum tl_status status;

    tl_policy_init(policy);
    status = tl_yaml_get(doc->root, "schedule") != NULL ? compile_schedule(&c) : compile(&c);
    tl_yaml_free(doc);
    if (status != TL_OK)
        tl_policy_init(policy);
    return status;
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

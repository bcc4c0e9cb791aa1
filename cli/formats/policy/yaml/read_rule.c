/* One rule of a policy document. */
#include "compile.h"

#include <stdio.h>
#include <string.h>

/* stages: open, all, or a list of stage words. */
static void read_stages(struct compile *c, const struct tl_yaml_node *node, uint32_t *stages)
{
    if (node == NULL)
        return;
    if (node->kind == TL_YAML_SCALAR) {
        const bool all = tl_bytes_eq(node->text, tl_bytes_str("all"));

        if (!all && !tl_bytes_eq(node->text, tl_bytes_str("open")))
            tl_compile_fail(c, node, TL_ERR_ENCODING,
                            "\"stages\" must be open, all or a list of stages, not \"%.40s\"",
                            (const char *)node->text.ptr);
        *stages = all ? TL_STAGES_ALL : TL_STAGES_OPEN;
        return;
    }
    *stages = 0;
    TL_EACH_NODE (element, c, node, TL_YAML_LIST) {
        const uint8_t stage = tl_compile_word(c, element, &tl_stage_names, 0);

        if (c->status == TL_OK)
            *stages |= tl_stage_bit((enum tl_stage)stage);
    }
}

/* when: {since: DATE FEATURE, days: N, every: N, facts: true}, facts or asked. */
static void read_when(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *out)
{
    static const char *const keys[] = {"since", "days", "every", "facts", NULL};

    if (node == NULL)
        return;
    if (node->kind == TL_YAML_SCALAR && tl_bytes_eq(node->text, tl_bytes_str("facts"))) {
        out->trigger = TL_TRIGGER_FACTS;
        return;
    }
    if (node->kind == TL_YAML_SCALAR && tl_bytes_eq(node->text, tl_bytes_str("asked"))) {
        out->trigger = TL_TRIGGER_ASKED;
        return;
    }
    if (tl_compile_map(c, node, keys) && tl_yaml_get(node, "since") == NULL)
        tl_compile_fail(
            c, node, TL_ERR_ENCODING,
            "\"when\" must be facts or asked, or name the date it counts from as \"since\"");
    out->anchor = tl_compile_word(c, tl_yaml_get(node, "since"), &tl_feature_names, 0);
    out->days = (int32_t)tl_compile_int(c, tl_yaml_get(node, "days"), -36500, 36500, 0);
    out->every_days = (uint16_t)tl_compile_int(c, tl_yaml_get(node, "every"), 0, 36500, 0);
    out->trigger =
        tl_compile_bool(c, tl_yaml_get(node, "facts"), false) ? TL_TRIGGER_BOTH : TL_TRIGGER_TIMER;
}

static uint8_t find_tariff(struct compile *c, const struct tl_yaml_node *node)
{
    const struct tl_bytes name = tl_compile_bytes(c, node, 32);

    for (uint8_t i = 0; i < c->policy->tariff_count; i++)
        if (tl_bytes_eq(name, tl_bytes_str(c->policy->tariff[i].name)))
            return i;
    if (name.len > 0)
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "there is no tariff \"%s\"; name one of \"tariffs\"",
                        (const char *)name.ptr);
    return 0;
}

/* fee: {bucket, amount_minor | rate_bp+basis | tariff+basis, cap_minor} */
static void read_fee(struct compile *c, const struct tl_yaml_node *fee, struct tl_rule *out)
{
    static const char *const keys[] = {"bucket", "amount_minor", "rate_bp", "tariff",
                                       "basis",  "cap_minor",    NULL};
    const struct tl_yaml_node *tariff = tl_yaml_get(fee, "tariff");
    const struct tl_yaml_node *percent = tl_yaml_get(fee, "rate_bp");
    const struct tl_yaml_node *flat = tl_yaml_get(fee, "amount_minor");

    if (tl_compile_map(c, fee, keys) && (tariff != NULL) + (percent != NULL) + (flat != NULL) != 1)
        tl_compile_fail(c, fee, TL_ERR_ENCODING,
                        "a fee needs exactly one of amount_minor, rate_bp and tariff");
    out->fee = flat != NULL ? TL_FEE_FLAT : percent != NULL ? TL_FEE_PERCENT : TL_FEE_TARIFF;
    out->bucket = tl_compile_word(c, tl_yaml_get(fee, "bucket"), &tl_bucket_names, out->bucket);
    out->amount_minor = tl_compile_int(c, flat, 0, INT64_MAX, out->amount_minor);
    out->rate_bp = (uint32_t)tl_compile_int(c, percent, 1, 1000000, 0);
    out->basis = tl_compile_word(c, tl_yaml_get(fee, "basis"), &tl_feature_names, out->basis);
    out->cap_minor = tl_compile_int(c, tl_yaml_get(fee, "cap_minor"), 0, INT64_MAX, out->cap_minor);
    if (tariff != NULL)
        out->tariff = find_tariff(c, tariff);
}

/* offer_settlement: 80% */
static void read_offer(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *out)
{
    const char *at = node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : "";
    int64_t bp = 0;

    if (!tl_compile_hundredths(&at, &bp) || strcmp(at, "%") != 0 || bp == 0 || bp >= 10000)
        tl_compile_fail(c, node, TL_ERR_ENCODING,
                        "\"offer_settlement\" takes a percentage of the balance, below 100;"
                        " write it like \"offer_settlement: 80%%\"");
    tl_rule_init(out, TL_ACTION_ACTION_DUE);
    out->kind = TL_DUE_SETTLEMENT_OFFER;
    out->rate_bp = (uint32_t)bp;
}

/* do: WORD, or an action with what it needs. */
static void read_do(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *out)
{
    static const char *const keys[] = {"set_stage",        "assess_fee",      "action_due",
                                       "offer_settlement", "offer_placement", NULL};
    uint8_t action = 0;

    if (node->kind == TL_YAML_SCALAR) {
        action = tl_compile_word(c, node, &tl_action_names, 0);
        if (c->status == TL_OK && action <= TL_ACTION_ACTION_DUE)
            tl_compile_fail(c, node, TL_ERR_ENCODING,
                            "\"%s\" needs a value; write \"do: {%s: ...}\"",
                            tl_action_names.at[action], tl_action_names.at[action]);
        tl_rule_init(out, (enum tl_action)action);
        return;
    }
    if (tl_compile_map(c, node, keys) && node->count != 1)
        tl_compile_fail(c, node, TL_ERR_ENCODING, "a rule must have exactly one action");
    if (c->status != TL_OK)
        return;
    if (!tl_name_find(&tl_action_names, node->first->key, &action)) {
        read_offer(c, node->first, out);
        return;
    }
    tl_rule_init(out, (enum tl_action)action);
    if (action == TL_ACTION_SET_STAGE)
        out->stage = tl_compile_word(c, node->first, &tl_stage_names, 0);
    else if (action == TL_ACTION_ACTION_DUE)
        out->kind = tl_compile_word(c, node->first, &tl_action_kind_names, 0);
    else if (action == TL_ACTION_OFFER_PLACEMENT)
        tl_compile_tier(c, node->first, out);
    else
        read_fee(c, node->first, out);
}

void tl_compile_rule(struct compile *c, const struct tl_yaml_node *node, struct tl_rule *rule)
{
    static const char *const keys[] = {"id",    "citation", "stages", "when", "times",
                                       "class", "if",       "do",     "wait", NULL};
    const struct tl_yaml_node *map = tl_compile_map(c, node, keys) ? node : NULL;
    const struct tl_yaml_node *id = tl_compile_need(c, map, "id");
    const struct tl_yaml_node *citation = tl_compile_need(c, map, "citation");
    const struct tl_yaml_node *action = tl_compile_need(c, map, "do");
    const struct tl_yaml_node *guard = tl_yaml_get(map, "if");

    if (action == NULL)
        return;
    read_do(c, action, rule);
    tl_compile_text(c, id, rule->id, sizeof rule->id);
    tl_compile_text(c, citation, rule->citation, sizeof rule->citation);
    read_stages(c, tl_yaml_get(map, "stages"), &rule->from_stages);
    read_when(c, tl_compile_need(c, map, "when"), rule);
    rule->times =
        (uint16_t)tl_compile_int(c, tl_yaml_get(map, "times"), 0, UINT16_MAX, rule->times);
    rule->action_class =
        tl_compile_word(c, tl_yaml_get(map, "class"), &tl_class_names, rule->action_class);
    TL_EACH_NODE (element, c, guard, TL_YAML_LIST) {
        if (rule->guard_count == TL_CLAUSES_MAX)
            tl_compile_fail(c, element, TL_ERR_LIMIT, "a guard has at most %u comparisons",
                            TL_CLAUSES_MAX);
        else
            tl_compile_clause(c, element, &rule->guard[rule->guard_count++]);
    }
    rule->never_waits = !tl_compile_bool(c, tl_yaml_get(map, "wait"), true);
}

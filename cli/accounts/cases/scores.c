/* Asks the node for the agencies' recovery, and names each tier by its policy and rule. */
#include "scores.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/business_date.h"
#include "client/catalog.h"
#include "client/names.h"
#include "client/rules_needed.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/api_recoveries.h"
#include "tl/basics.h"
#include "tl/tiers.h"

#define RULES_OF_TIERS 18u

const struct tl_column tl_score_columns[] = {
    TL_COLUMN("agency", "agency", MEMBER, .rank = 1),
    TL_COLUMN("owner", "owner", MEMBER, .rank = 8),
    TL_COLUMN("policy", "policy", TEXT, .rank = 9),
    TL_COLUMN("rule", "rule", TEXT, .rank = 2),
    TL_COLUMN("from_month", "placed from", TEXT),
    TL_COLUMN("to_month", "to", TEXT),
    TL_COLUMN("debts", "debts", NUMBER, .rank = 7),
    TL_COLUMN("placed_minor", "placed", MONEY, .rank = 6),
    TL_COLUMN("recovered_minor", "recovered", MONEY, .rank = 6),
    TL_COLUMN("recovery_bp", "rate", RATE, .rank = 3),
    TL_COLUMN("average_bp", "all agencies", RATE, .rank = 4),
    TL_COLUMN("weight", "weight", NUMBER, .rank = 5),
    TL_COLUMN("factor_bp", "counts", RATE, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_scores_shape = {
    "placement.scores",
    "What agencies have recovered",
    {{.list = true,
      .empty = "No policy has placed a debt for you or with you yet.",
      .columns = tl_score_columns}}};

/* The node's answer for one month and length. */
struct recoveries {
    struct tl_recoveries_query asked;
    struct tl_recovery_row *row;
    size_t count;
    size_t cap;
};

/* It asks only if it does not have that answer already. */
static enum tl_status recoveries_read(struct recoveries *all, struct tl_workspace *ws,
                                      uint32_t month, uint32_t months, struct tl_why *why)
{
    struct tl_recovery_page page;
    struct tl_recovery_row row;
    bool more = all->asked.month != month || all->asked.months != months;

    if (more) {
        all->asked = (struct tl_recoveries_query){.month = month, .months = (uint8_t)months};
        all->count = 0;
    }
    while (more) {
        const enum tl_status status =
            tl_client_call(ws->client,
                           &(struct tl_exchange){TL_METHOD_RECOVERIES, &tl_recoveries_query_record,
                                                 &all->asked, &tl_recovery_page_record, &page},
                           why);

        if (status != TL_OK)
            return tl_why_wrap(why, status, "cannot read what the agencies have recovered");
        more = page.rows.count == TL_API_PAGE_MAX;
        all->asked.skip += page.rows.count;
        while (tl_list_next(&page.rows, &tl_recovery_row_record, &row))
            if (ws->guest == 0 || row.agency == ws->guest)
                TL_APPEND(all->row, all->count, all->cap, row);
    }
    return TL_OK;
}

static struct tl_json *month_text(uint32_t month)
{
    TL_TEXT(text, "%04" PRIu32 "-%02" PRIu32, month / 12u, month % 12u + 1u);

    return tl_json_str(text);
}

static struct tl_json *score_row(struct tl_workspace *ws, const struct recoveries *all,
                                 const struct tl_recovery_row *row, const struct tl_policy *policy,
                                 const struct tl_rule *rule)
{
    const struct tl_recovery own = {row->debts, row->placed_minor, row->recovered_minor};
    const uint32_t percent = tl_tier_percent(tl_rule_tier(policy, rule), &own, row->average_bp);
    const uint32_t last = all->asked.month - TL_RECOVERY_LAG_MONTHS;
    struct tl_party_name agency = {0};
    struct tl_party_name owner = {0};
    uint32_t count;
    const struct tl_policy_agency *named = tl_rule_agencies(policy, rule, &count);
    struct tl_json *out;

    (void)tl_party_name(tl_names(ws->client), row->agency, &agency);
    (void)tl_party_name(tl_names(ws->client), row->owner, &owner);
    out = TL_OBJECT(
        TL_STR("agency", agency.id), TL_STR("owner", owner.id), TL_STR("policy", policy->name),
        TL_STR("rule", rule->id), TL_TREE("from_month", month_text(last + 1u - all->asked.months)),
        TL_TREE("to_month", month_text(last)), TL_INT("debts", (int64_t)row->debts),
        TL_INT("placed_minor", row->placed_minor), TL_INT("recovered_minor", row->recovered_minor),
        TL_INT("recovery_bp", tl_recovery_bp(&own)), TL_INT("average_bp", row->average_bp),
        TL_INT("factor_bp", percent * 100u), TL_INT("currency", row->currency));
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(named[i].id, agency.id) == 0)
            tl_json_set_int(out, "weight", named[i].weight);
    return out;
}

/* ---- of one case ---- */

static int32_t last_offer_on(const struct tl_case *c, uint32_t rule, int32_t today)
{
    struct tl_list uses = c->rules;
    struct tl_rule_use use;

    while (tl_list_next(&uses, &tl_rule_use_record, &use))
        if (use.rule == rule && use.fires != 0 && use.fired_on < today)
            return use.fired_on;
    return today;
}

enum tl_status tl_scores_of_case(struct tl_workspace *ws, const struct tl_case *c,
                                 const struct tl_policy *policy, int32_t today,
                                 struct tl_json **out, struct tl_why *why)
{
    struct recoveries all = {0};
    enum tl_status status = TL_OK;

    *out = tl_json_array();
    for (uint32_t i = 0; i < policy->rule_count && status == TL_OK; i++) {
        const struct tl_rule *rule = &policy->rule[i];
        const uint32_t months = tl_rule_tier(policy, rule)->months;

        if (months == 0)
            continue;
        status =
            recoveries_read(&all, ws, tl_month_number(last_offer_on(c, i, today)), months, why);
        for (size_t k = 0; k < all.count && status == TL_OK; k++)
            if (all.row[k].owner == c->owner && all.row[k].currency == c->currency &&
                all.row[k].tier == tl_tier_id(policy, rule))
                tl_json_add(*out, score_row(ws, &all, &all.row[k], policy, rule));
    }
    tl_mem_free(all.row);
    return status;
}

/* ---- of all tiers ---- */

struct listing {
    struct tl_workspace *ws;
    uint32_t month;
    struct recoveries by_months[TL_TIER_MONTHS_MAX + 1u];
    struct tl_catalog catalog; /* as the owner at hand sees it */
    struct tl_policy policy;
    const struct tl_rule *rule; /* of the tier at hand, in `policy` */
    struct tl_json *rows;
};

/* Decodes the version that has the tier: the one that the owner's new debts get, or else the
 * newest, since older debts can still be under a version with a rule that was dropped. */
static const struct tl_rule *rule_find(struct listing *l, uint64_t tier)
{
    for (size_t n = 2u * l->catalog.count; n-- > 0;) {
        const struct tl_catalog_version *version = &l->catalog.at[n % l->catalog.count];

        if ((version->source != TL_POLICY_MISSING) != (n >= l->catalog.count))
            continue;
        tl_catalog_decode(version, &l->policy);
        for (const struct tl_rule *rule = l->policy.rule;
             rule < l->policy.rule + l->policy.rule_count; rule++)
            if (rule->action == TL_ACTION_OFFER_PLACEMENT && tl_tier_id(&l->policy, rule) == tier)
                return rule;
    }
    return NULL;
}

/* The rows come by owner and tier, and are the same whatever the number of months. */
static enum tl_status row_list(struct listing *l, const struct tl_recovery_row *row, bool new_owner,
                               struct tl_why *why)
{
    struct tl_party_name owner = {0};
    struct recoveries *all;
    uint32_t months;
    enum tl_status status = TL_OK;

    if (new_owner) {
        (void)tl_party_name(tl_names(l->ws->client), row->owner, &owner);
        tl_catalog_free(&l->catalog);
        status = tl_catalog_read(&l->catalog, l->ws->client, owner.id, why);
    }
    if (status != TL_OK)
        return status;
    if (new_owner || tl_tier_id(&l->policy, l->rule) != row->tier)
        l->rule = rule_find(l, row->tier);
    if (l->rule == NULL)
        return tl_why_set(why, TL_ERR_CORRUPT,
                          "the node has figures for a rule that no policy has");
    months = tl_rule_tier(&l->policy, l->rule)->months;
    months = months != 0 ? months : TL_TIER_MONTHS_USUAL;
    all = &l->by_months[months];
    status = recoveries_read(all, l->ws, l->month, months, why);
    for (size_t i = 0; i < all->count && status == TL_OK; i++)
        if (all->row[i].tier == row->tier && all->row[i].agency == row->agency &&
            all->row[i].owner == row->owner && all->row[i].currency == row->currency)
            tl_json_add(l->rows, score_row(l->ws, all, &all->row[i], &l->policy, l->rule));
    return status;
}

static enum tl_status month_read(struct listing *l, const char *month, struct tl_why *why)
{
    int32_t day = 0;
    enum tl_status status = TL_OK;

    if (month == NULL) {
        status = tl_business_date(l->ws->client, &day, why);
        day = day == TL_DATE_NONE ? tl_today() : day + 1;
    } else {
        TL_TEXT(first, "%s-01", month);

        if (!tl_date_parse(tl_bytes_str(first), &day))
            return tl_why_field(why, TL_ERR_USAGE, "month", "write the month like 2026-03");
    }
    l->month = tl_month_number(day);
    return status;
}

enum tl_status tl_scores_list(struct tl_workspace *ws, const char *month, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct listing *l = tl_mem_new(1, sizeof *l);
    struct recoveries *all = &l->by_months[TL_TIER_MONTHS_USUAL];
    enum tl_status status = tl_workspace_connect(ws, why);

    l->ws = ws;
    l->rows = tl_json_array();
    if (status == TL_OK)
        status = month_read(l, month, why);
    if (status == TL_OK)
        status = tl_rules_need(ws->client, RULES_OF_TIERS, why);
    if (status == TL_OK)
        status = recoveries_read(all, ws, l->month, TL_TIER_MONTHS_USUAL, why);
    for (size_t i = 0; i < all->count && status == TL_OK; i++)
        status =
            row_list(l, &all->row[i], i == 0 || all->row[i].owner != all->row[i - 1u].owner, why);
    status = tl_emit_if_ok(status, sink, &tl_scores_shape, &l->rows, why);
    for (size_t i = 0; i < TL_COUNT(l->by_months); i++)
        tl_mem_free(l->by_months[i].row);
    tl_catalog_free(&l->catalog);
    tl_mem_free(l);
    return status;
}

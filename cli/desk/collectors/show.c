/* Shows the rules, and each collector's load and results. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "pipeline/callback.h"
#include "result/emit.h"
#include "workspace/follow.h"

#define RESULT_DAYS 30

static const struct tl_column totals[] = {TL_COLUMN("assigned", "debts with a collector", NUMBER),
                                          TL_COLUMN("waiting", "debts that wait for one", NUMBER),
                                          TL_COLUMN_END};
static const struct tl_column rules[] = {
    TL_COLUMN("rule", "rule", NUMBER),
    TL_COLUMN("team", "team", PROSE),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("least_owed_minor", "owed from", MONEY, .sparse = true),
    TL_COLUMN("least_days", "days from", NUMBER, .sparse = true),
    TL_COLUMN("client", "client", TEXT, .sparse = true),
    TL_COLUMN("language", "language", TEXT, .sparse = true),
    TL_COLUMN("least_risk", "risk from", NUMBER, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column collectors[] = {
    TL_COLUMN("login", "collector", TEXT, .rank = 1),
    TL_COLUMN("debts", "debts", NUMBER, .rank = 2),
    TL_COLUMN("due", "due", NUMBER),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 3),
    TL_COLUMN("collected_minor", "paid in 30 days", MONEY, .rank = 4),
    TL_COLUMN("away_from", "away from", DATE, .sparse = true),
    TL_COLUMN("away_until", "through", DATE, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_collectors_shape = {
    "collectors",
    "Collectors",
    {{.columns = totals},
     {.key = "team_rules", .list = true, .columns = rules},
     {.key = "collectors", .list = true, .columns = collectors}}};

static struct tl_json *number_unless_zero(int64_t number)
{
    return number != 0 ? tl_json_int(number) : NULL;
}

static struct tl_json *rule_row(const struct tl_collector_rule *rule, size_t place)
{
    char team[TL_COLLECTOR_TEAM_MAX * (sizeof rule->team[0]->login + 2u)] = "";

    for (size_t i = 0; i < rule->size; i++)
        TL_FORMAT_MORE(team, sizeof team, "%s%s", i > 0 ? ", " : "", rule->team[i]->login);
    return TL_OBJECT(TL_INT("rule", (int64_t)place + 1),
                     TL_STR("team", rule->size > 0 ? team : "nobody: all have left the staff"),
                     TL_INT("currency", rule->currency),
                     TL_TREE("least_owed_minor", number_unless_zero(rule->least_minor)),
                     TL_TREE("least_days", number_unless_zero(rule->least_days)),
                     TL_FILLED("client", rule->client), TL_FILLED("language", rule->language),
                     TL_TREE("least_risk", number_unless_zero(rule->least_risk)));
}

/* Each collector has one row for each currency, in `sums` under the login. */
static struct tl_json *row_of(struct tl_json *sums, const struct tl_collector *one,
                              int64_t currency)
{
    struct tl_json *own = (struct tl_json *)tl_json_get(sums, one->login);
    char key[8];

    TL_FORMAT(key, "%d", (int)currency);
    if (tl_json_get(own, key) == NULL)
        tl_json_set(own, key,
                    TL_OBJECT(TL_STR("login", one->login), TL_INT("debts", 0), TL_INT("due", 0),
                              TL_INT("currency", currency), TL_INT("owed_minor", 0),
                              TL_INT("collected_minor", 0), TL_DAY("away_from", one->away_from),
                              TL_DAY("away_until", one->away_until)));
    return (struct tl_json *)tl_json_get(own, key);
}

static void add_load(const struct tl_crew *r, struct tl_json *sums, struct tl_json *total)
{
    const struct tl_crew_debts debts = tl_crew_debts_read(r);

    for (size_t i = 0; i < debts.count; i++) {
        const struct tl_crew_debt *debt = &debts.item[i];
        const struct tl_collector *one = tl_crew_find(r, debt->in_charge);
        struct tl_json *row = one != NULL ? row_of(sums, one, debt->currency) : NULL;

        if (debt->is_link)
            continue;
        tl_json_raise(total, "assigned", one != NULL);
        tl_json_raise(total, "waiting", one == NULL && debt->needs_person);
        if (row != NULL) {
            tl_json_raise(row, "debts", 1);
            tl_json_raise(row, "due", debt->needs_person);
            tl_json_raise(row, "owed_minor", debt->owed_minor);
        }
    }
    tl_mem_free(debts.item);
}

static void add_results(const struct tl_crew *r, struct tl_json *sums)
{
    TL_EACH_ROW (row, r->book->db,
                 "SELECT y.case_id, y.amount_minor, c.currency FROM progress p CROSS JOIN payment y"
                 " JOIN case_now c ON c.case_id = y.case_id WHERE y.day > ? AND c.party <> 0 AND"
                 " coalesce(y.agency, c.owner) = p.member",
                 TL_VALUES(tl_today() - RESULT_DAYS)) {
        const struct tl_collector *one = NULL;
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")))
            one = tl_crew_find(r, tl_caller_in_charge(r->records, &id));
        if (one != NULL)
            tl_json_raise(row_of(sums, one, tl_row_int(row, "currency")), "collected_minor",
                          tl_row_int(row, "amount_minor"));
    }
}

static void fill(const struct tl_crew *r, struct tl_json *parts[3])
{
    struct tl_json *sums = tl_json_object();

    for (size_t i = 0; i < r->rule_count; i++)
        tl_json_add(parts[1], rule_row(&r->rule[i], i));
    for (size_t i = 0; i < r->staff_count; i++)
        tl_json_set(sums, r->staff[i].login, tl_json_object());
    add_load(r, sums, parts[0]);
    add_results(r, sums);
    for (const struct tl_collector *one = r->staff; one < r->staff + r->staff_count; one++) {
        const size_t before = tl_json_count(parts[2]);

        TL_EACH_MEMBER (member, tl_json_get(sums, one->login))
            tl_json_add(parts[2], tl_json_keep(member.value));
        if (one->in_team && tl_json_count(parts[2]) == before)
            tl_json_add(parts[2], tl_json_keep(row_of(sums, one, r->rule[0].currency)));
    }
    tl_json_free(sums);
}

enum tl_status tl_collectors_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *parts[] = {TL_OBJECT(TL_INT("assigned", 0), TL_INT("waiting", 0)),
                               tl_json_array(), tl_json_array()};
    struct tl_crew r;
    enum tl_status status = tl_crew_open(&r, ws, why);

    if (status == TL_OK) {
        fill(&r, parts);
        status = tl_databases_status(r.book, r.records->db, why);
    }
    tl_crew_free(&r);
    return tl_emit_if_ok(status, sink, &tl_collectors_shape, parts, why);
}

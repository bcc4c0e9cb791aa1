/* Reads the staff, the rules and the absences. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "workspace/follow.h"

struct tl_collector *tl_crew_find(const struct tl_crew *crew, int64_t id)
{
    for (size_t i = 0; i < crew->staff_count; i++)
        if (crew->staff[i].id == id)
            return &crew->staff[i];
    return NULL;
}

bool tl_collector_is_away(const struct tl_collector *collector)
{
    return collector->away_from != TL_DATE_NONE && collector->away_from <= tl_today();
}

static void read_staff(struct tl_crew *r)
{
    size_t cap = 0;

    TL_EACH_ROW (row, r->records->db,
                 "SELECT s.id, s.login, a.from_on, coalesce(a.until_on, 0) AS until_on FROM staff s"
                 " LEFT JOIN collector_absence a ON a.staff = s.id WHERE s.removed_s = 0 ORDER BY"
                 " s.login",
                 NULL, 0) {
        struct tl_collector one = {
            .id = tl_row_int(row, "id"), .away_from = TL_DATE_NONE, .away_until = TL_DATE_NONE};

        TL_ROW_COPY(one.login, row, "login");
        if (tl_row_int(row, "until_on") >= tl_today()) {
            one.away_from = (int32_t)tl_row_int(row, "from_on");
            one.away_until = (int32_t)tl_row_int(row, "until_on");
        }
        TL_APPEND(r->staff, r->staff_count, cap, one);
    }
}

static int64_t number_of(const struct tl_json *item)
{
    int64_t number;

    return tl_json_number(item, &number) ? number : 0;
}

static void read_rule(struct tl_crew *r, const struct tl_db_row *row)
{
    struct tl_collector_rule *rule = &r->rule[r->rule_count++];
    struct tl_json *team = tl_json_try(tl_row_bytes(row, "team"));

    rule->currency = (uint16_t)tl_row_int(row, "currency");
    rule->least_minor = tl_row_int(row, "least_minor");
    rule->least_days = tl_row_int(row, "least_days");
    rule->least_risk = tl_row_int(row, "least_risk");
    TL_ROW_COPY(rule->client, row, "client");
    TL_ROW_COPY(rule->language, row, "language");
    TL_EACH_ITEM (item, team) {
        struct tl_collector *one = tl_crew_find(r, number_of(item));

        if (one != NULL && rule->size < TL_COLLECTOR_TEAM_MAX) {
            one->in_team = true;
            rule->team[rule->size++] = one;
        }
    }
    tl_json_free(team);
}

enum tl_status tl_crew_open(struct tl_crew *r, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status;

    *r = (struct tl_crew){.rule = tl_mem_new(TL_COLLECTOR_RULES_MAX, sizeof *r->rule)};
    status = tl_workspace_records(ws, &r->records, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &r->book, why);
    if (status != TL_OK)
        return status;
    read_staff(r);
    TL_EACH_ROW (row, r->records->db, "SELECT * FROM collector_rule ORDER BY place LIMIT ?",
                 TL_VALUES(TL_COLLECTOR_RULES_MAX))
        read_rule(r, row);
    return tl_db_status(r->records->db, why);
}

void tl_crew_free(struct tl_crew *r)
{
    tl_mem_free(r->staff);
    tl_mem_free(r->rule);
}

/* Changes the rules and the absences. */
#include "private.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "base/today.h"
#include "pipeline/callback.h"
#include "workspace/parties.h"

#include "tl/staff.h"

static int64_t rule_count(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT count(*) FROM collector_rule", NULL, 0, 0);
}

bool tl_collectors_are_in_use(struct tl_workspace *ws)
{
    struct tl_records *records;

    return tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK &&
           rule_count(records) > 0;
}

static enum tl_status take_login(struct tl_workspace *ws, const char *login, struct tl_json *team,
                                 struct tl_why *why)
{
    int64_t id;
    int64_t other;

    if (tl_caller_find(ws, login, &id, why) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "team", "nobody on the staff has the login '%s'",
                            login);
    if (tl_db_number(ws->records.db, "SELECT role FROM staff WHERE id = ?", TL_VALUES(id), 0) ==
        TL_STAFF_VIEWER)
        return tl_why_field(why, TL_ERR_USAGE, "team", "'%s' is a viewer, and cannot work accounts",
                            login);
    TL_EACH_ITEM (item, team)
        if (tl_json_number(item, &other) && other == id)
            return TL_OK;
    tl_json_add(team, tl_json_int(id));
    return TL_OK;
}

static enum tl_status take_team(struct tl_workspace *ws, const char *logins, struct tl_json *team,
                                struct tl_why *why)
{
    char *copy = tl_mem_copy(logins, strlen(logins));
    char *rest = NULL;
    enum tl_status status = TL_OK;

    for (const char *login = strtok_r(copy, ",; ", &rest); login != NULL && status == TL_OK;
         login = strtok_r(NULL, ",; ", &rest))
        status = take_login(ws, login, team, why);
    tl_mem_free(copy);
    if (status == TL_OK &&
        (tl_json_count(team) == 0 || tl_json_count(team) > TL_COLLECTOR_TEAM_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "team", "a team has 1 to %u collectors",
                            TL_COLLECTOR_TEAM_MAX);
    return status;
}

/* A misspelled client would make a rule that never fits. */
static enum tl_status check_client(struct tl_workspace *ws, struct tl_crew *r, const char *client,
                                   struct tl_why *why)
{
    if (client == NULL || tl_guest_with_id(ws, client, &(struct tl_guest_row){0}) ||
        tl_db_number(r->book->db,
                     "SELECT 1 WHERE EXISTS (SELECT 1 FROM name WHERE source = ?) OR EXISTS (SELECT"
                     " 1 FROM case_now WHERE owner = ? AND party <> 0)",
                     TL_VALUES(client, client), 0) != 0)
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "client", "no client, creditor or source has that name");
}

static enum tl_status take_amount(const struct tl_collector_rule_request *request,
                                  struct tl_collector_rule *rule, struct tl_why *why)
{
    const struct tl_currency *currency =
        tl_currency_find(tl_bytes_str(request->currency != NULL ? request->currency : "USD"));

    if (currency == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency", "that is not a currency code");
    rule->currency = (uint16_t)currency->number;
    rule->least_minor = request->least_owed.minor;
    return request->least_owed.text != NULL
               ? tl_amount_typed(request->least_owed.text, rule->currency, &rule->least_minor, why)
               : TL_OK;
}

static enum tl_status store_rule(struct tl_crew *r, const struct tl_collector_rule_request *request,
                                 const struct tl_collector_rule *rule, const struct tl_json *team,
                                 struct tl_why *why)
{
    struct tl_db *db = r->records->db;
    char *text = tl_json_dump(team);
    int64_t place;

    tl_db_begin(db);
    place = rule_count(r->records) + 1;
    if (request->place != 0 && request->place < place)
        place = request->place;
    tl_db_put(db, "UPDATE collector_rule SET place = place + 1 WHERE place >= ?", TL_VALUES(place));
    tl_db_put(db, "INSERT INTO collector_rule VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(place, text, rule->currency, rule->least_minor, request->least_days,
                        request->least_risk, request->client != NULL ? request->client : "",
                        request->language != NULL ? request->language : ""));
    tl_mem_free(text);
    return tl_records_commit(db, why);
}

enum tl_status tl_collector_rule_add(struct tl_workspace *ws,
                                     const struct tl_collector_rule_request *typed,
                                     struct tl_sink *sink, struct tl_why *why)
{
    struct tl_collector_rule_request request = *typed;
    struct tl_named_party client;
    struct tl_json *team = tl_json_array();
    struct tl_collector_rule rule = {.size = 0};
    struct tl_crew r;
    enum tl_status status = tl_crew_open(&r, ws, why);

    if (status == TL_OK && r.rule_count == TL_COLLECTOR_RULES_MAX)
        status = tl_why_set(why, TL_ERR_LIMIT, "there can be at most %u rules; remove one first",
                            TL_COLLECTOR_RULES_MAX);
    if (status == TL_OK)
        status = take_team(ws, request.team, team, why);
    if (status == TL_OK)
        status = take_amount(&request, &rule, why);
    if (status == TL_OK && request.client != NULL &&
        tl_party_named(ws, tl_bytes_str(request.client), &client))
        request.client = client.id;
    if (status == TL_OK)
        status = check_client(ws, &r, request.client, why);
    if (status == TL_OK)
        status = store_rule(&r, &request, &rule, team, why);
    tl_crew_free(&r);
    tl_json_free(team);
    return status == TL_OK ? tl_collectors_assign(ws, sink, why) : status;
}

enum tl_status tl_collector_rule_remove(struct tl_workspace *ws, uint32_t place,
                                        struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    if (place == 0 || place > rule_count(records))
        return tl_why_field(why, TL_ERR_NOT_FOUND, "rule", "no rule has that number");
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM collector_rule WHERE place = ?", TL_VALUES(place));
    tl_db_put(records->db, "UPDATE collector_rule SET place = place - 1 WHERE place > ?",
              TL_VALUES(place));
    status = tl_records_commit(records->db, why);
    return status == TL_OK ? tl_collectors_assign(ws, sink, why) : status;
}

enum tl_status tl_collector_away(struct tl_workspace *ws, const char *login, struct tl_day from,
                                 struct tl_day until, struct tl_sink *sink, struct tl_why *why)
{
    const int32_t from_on = from.given ? from.days : tl_today();
    struct tl_records *records;
    int64_t id = 0;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status == TL_OK)
        status = tl_caller_find(ws, login, &id, why);
    if (status != TL_OK)
        return status;
    if (until.given ? until.days < from_on || until.days < tl_today() : from.given)
        return tl_why_field(why, TL_ERR_USAGE, "until",
                            "give the last day away: today or later, and not before the first");
    tl_db_begin(records->db);
    tl_db_put(records->db, "DELETE FROM collector_absence WHERE staff = ?", TL_VALUES(id));
    if (until.given)
        tl_db_put(records->db, "INSERT INTO collector_absence VALUES (?, ?, ?)",
                  TL_VALUES(id, from_on, until.days));
    status = tl_records_commit(records->db, why);
    return status == TL_OK ? tl_collectors_assign(ws, sink, why) : status;
}

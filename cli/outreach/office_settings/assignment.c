/* Gives groups and customers their schedule, and shows who has which. */
#include "tl/schedules.h"

#include "course.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "base/words.h"
#include "client/rules_needed.h"
#include "customer/record.h"
#include "records/schedules.h"
#include "result/emit.h"
#include "workspace/follow.h"
#include "workspace/schedule_moves.h"

struct assignment {
    struct tl_customer_work w;
    struct tl_catalog catalog;
    const struct tl_schedule_assignment *request;
    char schedule[TL_SCHEDULE_NAME_MAX + 1u]; /* as the ledger spells it; empty removes */
    char group[TL_CUSTOMER_GROUP_MAX + 1u];
    struct tl_customer_id *customer;
};

static enum tl_status begin(struct assignment *a, struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_customer_work_open(&a->w, ws, why);

    return status == TL_OK ? tl_catalog_read(&a->catalog, ws->client, ws->key.member, why) : status;
}

static enum tl_status end(struct assignment *a, enum tl_status status)
{
    tl_catalog_free(&a->catalog);
    tl_mem_free(a->customer);
    return status;
}

/* The first of the member's policies that is that schedule of its family, or NULL. */
static const struct tl_catalog_version *version_named(const struct tl_catalog *catalog,
                                                      const char *schedule)
{
    for (size_t i = 0; i < catalog->count; i++)
        if (tl_catalog_offers(catalog, &catalog->at[i]) &&
            strlen(tl_policy_schedule(catalog->at[i].name)) <= TL_SCHEDULE_NAME_MAX &&
            tl_word_same(tl_bytes_str(tl_policy_schedule(catalog->at[i].name)),
                         tl_bytes_str(schedule)))
            return &catalog->at[i];
    return NULL;
}

/* ---- who has which ---- */

static const struct tl_column schedule_columns[] = {
    TL_COLUMN("schedule", "schedule", TEXT), TL_COLUMN("policy", "policy", TEXT),
    TL_COLUMN("version", "version", NUMBER), TL_COLUMN_END};
static const struct tl_column group_columns[] = {
    TL_COLUMN("group", "group", TEXT), TL_COLUMN("customers", "customers", NUMBER),
    TL_COLUMN("schedule", "schedule", TEXT), TL_COLUMN_END};
static const struct tl_column customer_columns[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("schedule", "schedule", TEXT), TL_COLUMN_END};
const struct tl_shape tl_schedules_shape = {
    "schedules",
    "Schedules",
    {{.key = "schedules", .list = true, .columns = schedule_columns},
     {.key = "groups", .list = true, .columns = group_columns},
     {.key = "customers", .list = true, .columns = customer_columns}}};

static struct tl_json *schedule_rows(const struct tl_catalog *catalog)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < catalog->count; i++) {
        if (!tl_catalog_offers(catalog, &catalog->at[i]))
            continue;
        tl_json_add(rows, TL_OBJECT(TL_STR("schedule", tl_policy_schedule(catalog->at[i].name)),
                                    TL_STR("policy", catalog->at[i].name),
                                    TL_INT("version", catalog->at[i].version)));
    }
    return rows;
}

static void group_add(struct tl_json *rows, struct tl_records *records, const char *group,
                      int64_t customers)
{
    const struct tl_assigned followed = tl_schedule_of_group(records, group);

    for (size_t i = 0; i < tl_json_count(rows) && customers == 0; i++)
        if (tl_json_has_str(tl_json_at(rows, i), "group", group))
            return;
    tl_json_add(rows, TL_OBJECT(TL_STR("group", group), TL_INT("customers", customers),
                                TL_STR("schedule", followed.schedule)));
}

/* A group that its last customer has left keeps its schedule. */
static struct tl_json *group_rows(struct tl_records *records)
{
    struct tl_json *groups = tl_customer_groups(records);
    struct tl_json *assigned = tl_schedule_followers(records, TL_FOLLOWER_GROUP);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (group, groups)
        group_add(rows, records, tl_json_get_str(group, "name"),
                  tl_json_get_int(group, "customers"));
    TL_EACH_ITEM (item, assigned)
        group_add(rows, records, tl_json_get_str(item, "who"), 0);
    tl_json_free(assigned);
    tl_json_free(groups);
    return rows;
}

static struct tl_json *customer_rows(struct tl_records *records)
{
    struct tl_json *assigned = tl_schedule_followers(records, TL_FOLLOWER_CUSTOMER);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (one, assigned) {
        struct tl_json *row = tl_json_object();
        struct tl_customer_record record;
        struct tl_customer_id id;

        TL_COPY(id.text, tl_json_get_str(one, "who"));
        tl_customer_record_get(records, &id, &record);
        TL_SET(row, TL_STR("id", id.text),
               TL_TREE("customer", tl_json_keep(tl_json_get(record.about, "number"))),
               TL_STR("schedule", tl_json_get_str(one, "schedule")));
        tl_json_add(rows, row);
        tl_customer_record_free(&record);
    }
    tl_json_free(assigned);
    return rows;
}

enum tl_status tl_schedules_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct assignment a = {.request = NULL};
    struct tl_json *take[3];
    enum tl_status status = begin(&a, ws, why);

    if (status != TL_OK)
        return end(&a, status);
    take[0] = schedule_rows(&a.catalog);
    take[1] = group_rows(a.w.records);
    take[2] = customer_rows(a.w.records);
    status = tl_db_status(a.w.records->db, why);
    if (status == TL_OK)
        return end(&a, tl_emit(sink, &tl_schedules_shape, take, why));
    for (size_t i = 0; i < TL_COUNT(take); i++)
        tl_json_free(take[i]);
    return end(&a, status);
}

/* ---- an assignment ---- */

static enum tl_status schedule_find(struct assignment *a, struct tl_why *why)
{
    const char *wanted = a->request->schedule;
    const struct tl_catalog_version *version;

    if (wanted == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "schedule", "a schedule is needed");
    if (wanted[0] == '\0')
        return TL_OK;
    version = version_named(&a->catalog, wanted);
    if (version == NULL)
        return tl_why_field(
            why, TL_ERR_NOT_FOUND, "schedule",
            "you have no schedule '%s'; add it first, and let the routine publish it",
            TL_BRIEF(40, wanted));
    TL_COPY(a->schedule, tl_policy_schedule(version->name));
    return TL_OK;
}

/* The exact name goes before one in another letter case. */
static enum tl_status group_find(struct assignment *a, struct tl_why *why)
{
    struct tl_json *groups = group_rows(a->w.records);
    const char *wanted = a->request->group;

    for (size_t i = 0; i < tl_json_count(groups) && strcmp(a->group, wanted) != 0; i++) {
        const char *name = tl_json_get_str(tl_json_at(groups, i), "group");

        if (tl_word_same(tl_bytes_str(name), tl_bytes_str(wanted)))
            TL_COPY(a->group, name);
    }
    tl_json_free(groups);
    return a->group[0] != '\0'
               ? TL_OK
               : tl_why_field(why, TL_ERR_NOT_FOUND, "group", "no customer is in that group");
}

static enum tl_status customers_find(struct assignment *a, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    a->customer = tl_mem_new(a->request->count, sizeof *a->customer);
    for (size_t i = 0; i < a->request->count && status == TL_OK; i++) {
        struct tl_found_record found;

        status = tl_customer_record_find(
            &a->w, &(struct tl_customer_ref){.text = a->request->customers[i]}, true, &found, why);
        if (status == TL_OK) /* so that the record has its number, group and parent */
            status = tl_customer_record_level(&a->w, &found, NULL, why);
        a->customer[i] = found.id;
    }
    return status;
}

static enum tl_status prepare(struct assignment *a, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status;

    status = begin(a, ws, why);
    if (status == TL_OK)
        status = tl_rules_need(ws->client, TL_RULES_OFFICE, why);
    if (status != TL_OK)
        return status;
    if ((a->request->group != NULL) == (a->request->count > 0))
        return tl_why_field(why, TL_ERR_USAGE, "group", "name either a group or customers");
    if (!tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT))
        return tl_why_set(why, TL_ERR_DENIED, "this needs the rights read and submit");
    status = schedule_find(a, why);
    if (status == TL_OK)
        status = a->request->group != NULL ? group_find(a, why) : customers_find(a, why);
    return status;
}

/* It leaves the transaction open. */
static void store(const struct assignment *a)
{
    tl_db_begin(a->w.records->db);
    if (a->request->group != NULL)
        tl_schedule_follower_put(a->w.records, TL_FOLLOWER_GROUP, a->group, a->schedule);
    for (size_t i = 0; i < a->request->count; i++)
        tl_schedule_follower_put(a->w.records, TL_FOLLOWER_CUSTOMER, a->customer[i].text,
                                 a->schedule);
}

/* Of the group, or of the first customer. */
static struct tl_assigned followed(const struct assignment *a)
{
    return a->request->group != NULL ? tl_schedule_of_group(a->w.records, a->group)
                                     : tl_schedule_of_customer(a->w.records, &a->customer[0]);
}

static const struct tl_column assigned_columns[] = {TL_COLUMN("schedule", "schedule", TEXT),
                                                    TL_COLUMN("moved", "open debts moved", NUMBER),
                                                    TL_COLUMN_END};
const struct tl_shape tl_schedule_assigned_shape = {
    "schedule.assigned", "Assigned schedule", {{.columns = assigned_columns}}};

static void warn_of_rest(const struct tl_workspace *ws, const struct tl_schedule_moves *moves)
{
    if (moves->placed > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "debts that keep their old schedule until you recall them from an agency, or "
                "withdraw the offer: %zu",
                moves->placed);
    if (moves->lacking > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "debts that keep their old schedule, because their policy has none of that name: "
                "%zu",
                moves->lacking);
}

enum tl_status tl_schedule_assign(struct tl_workspace *ws,
                                  const struct tl_schedule_assignment *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct assignment a = {.request = request};
    struct tl_schedule_moves moves;
    struct tl_assigned now;
    struct tl_json *row;
    enum tl_status status = prepare(&a, ws, why);

    if (status != TL_OK)
        return end(&a, status);
    store(&a);
    now = followed(&a);
    status = tl_records_commit(a.w.records->db, why);
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_schedules_follow(ws, &moves, why),
                             "the schedule is saved, and open debts move before their next step");
    if (status != TL_OK)
        return end(&a, status);
    warn_of_rest(ws, &moves);
    row = TL_OBJECT(TL_STR("schedule", now.schedule), TL_INT("moved", (int64_t)moves.count));
    status = tl_emit(sink, &tl_schedule_assigned_shape, &row, why);
    return end(&a, status == TL_OK && moves.denied > 0 ? TL_ERR_PARTIAL : status);
}

/* ---- its preview ---- */

static void effect_set(struct tl_json *out, const struct assignment *a,
                       const struct tl_schedule_moves *moves, const struct tl_assigned change[2])
{
    const struct tl_catalog_version *to =
        moves->count > 0 ? moves->at[0].to : version_named(&a->catalog, change[1].schedule);
    const struct tl_catalog_version *from;
    char name[TL_POLICY_NAME_MAX + 1];
    struct tl_policy *policy;
    struct tl_json *only;

    if (to == NULL)
        return;
    (void)tl_schedule_policy(name, sizeof name, tl_policy_family(tl_bytes_str(to->name)),
                             change[0].schedule);
    from = tl_catalog_current(&a->catalog, name);
    policy = tl_mem_new(2, sizeof *policy);
    only = tl_json_object();
    tl_catalog_decode(from != NULL ? from : to, &policy[0]);
    tl_catalog_decode(to, &policy[1]);
    for (size_t i = 0; i < moves->count; i++)
        tl_json_set_bool(only, TL_ID_TEXT(&moves->at[i].case_id), true);
    tl_course_set(out, &policy[1], tl_today() + TL_SAMPLE_DUE_DAYS);
    tl_effect_set(out, a->w.book, a->w.ws->key.member,
                  (const struct tl_policy *const[]){&policy[0], &policy[1]}, only);
    tl_json_free(only);
    tl_mem_free(policy);
}

enum tl_status tl_schedule_assign_preview(struct tl_workspace *ws,
                                          const struct tl_schedule_assignment *request,
                                          struct tl_json **out, struct tl_why *why)
{
    struct assignment a = {.request = request};
    struct tl_schedule_moves moves = {.count = 0};
    struct tl_assigned change[2];
    struct tl_json *shown;
    enum tl_status status = prepare(&a, ws, why);

    if (status != TL_OK)
        return end(&a, status);
    change[0] = followed(&a);
    store(&a);
    change[1] = followed(&a);
    tl_schedule_moves_plan(&moves, a.w.records, a.w.book, &a.catalog, ws->key.member);
    status = tl_db_status(a.w.records->db, why);
    tl_db_rollback(a.w.records->db);
    shown =
        TL_OBJECT(TL_STR("schedule", change[1].schedule), TL_INT("placed", (int64_t)moves.placed));
    effect_set(shown, &a, &moves, change);
    tl_mem_free(moves.at);
    if (status == TL_OK)
        status = tl_casebook_status(a.w.book, why);
    if (status == TL_OK)
        *out = tl_json_keep(shown);
    tl_json_free(shown);
    return end(&a, status);
}

/* Shows and changes the days without automatic messages. */
#include "tl/schedules.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/catalog.h"
#include "records/days_off.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/reg_f.h"

#define YEAR_DAYS  366
#define AHEAD_DAYS (5 * YEAR_DAYS)

static const struct tl_column range_columns[] = {TL_COLUMN("from_on", "days off from", DATE),
                                                 TL_COLUMN("until_on", "through", DATE),
                                                 TL_COLUMN("days", "days", NUMBER), TL_COLUMN_END};
static const struct tl_column holiday_columns[] = {TL_COLUMN("date", "holiday", DATE),
                                                   TL_COLUMN("name", "name", TEXT), TL_COLUMN_END};
const struct tl_shape tl_days_off_shape = {
    "days_off",
    "Days without messages",
    {{.key = "days_off", .list = true, .columns = range_columns, .empty = "You have no days off."},
     {.key = "holidays", .list = true, .columns = holiday_columns}}};

static void date_set(struct tl_json *row, const char *key, int64_t day)
{
    tl_json_set_str(row, key, TL_DATE((int32_t)day));
}

static int64_t day_at(const struct tl_json *days, size_t index)
{
    int64_t day = INT64_MIN;

    (void)tl_json_number(tl_json_at(days, index), &day);
    return day;
}

static struct tl_json *ranges_of(struct tl_records *records)
{
    struct tl_json *days = tl_days_off_from(records, tl_today());
    struct tl_json *rows = tl_json_array();

    for (size_t first = 0, last = 0; first < tl_json_count(days); first = ++last) {
        struct tl_json *row = tl_json_object();

        while (day_at(days, last + 1u) == day_at(days, last) + 1)
            last++;
        date_set(row, "from_on", day_at(days, first));
        date_set(row, "until_on", day_at(days, last));
        tl_json_set_int(row, "days", (int64_t)(last - first) + 1);
        tl_json_add(rows, row);
    }
    tl_json_free(days);
    return rows;
}

/* A policy does not name its holidays.  NULL: it is no federal one. */
static const char *name_of(const struct tl_holiday *holiday)
{
    static const struct {
        uint8_t month, day, nth;
        const char *name;
    } known[] = {{1, 1, 0, "New Year's Day"},  {1, 0, 3, "Martin Luther King Jr. Day"},
                 {2, 0, 3, "Presidents' Day"}, {5, 0, 5, "Memorial Day"},
                 {6, 19, 0, "Juneteenth"},     {7, 4, 0, "Independence Day"},
                 {9, 0, 1, "Labor Day"},       {10, 0, 2, "Columbus Day"},
                 {11, 11, 0, "Veterans Day"},  {11, 0, 4, "Thanksgiving"},
                 {12, 25, 0, "Christmas Day"}};

    for (size_t i = 0; i < TL_COUNT(known); i++)
        if (known[i].month == holiday->month && known[i].day == holiday->day &&
            (holiday->day != 0 || known[i].nth == holiday->nth))
            return known[i].name;
    return NULL;
}

static void holidays_mark(const struct tl_policy *policy, struct tl_json *by_day[YEAR_DAYS])
{
    const int32_t today = tl_today();

    for (int32_t day = 0; day < YEAR_DAYS; day++) {
        for (uint32_t i = 0; i < policy->holiday_count && by_day[day] == NULL; i++) {
            const struct tl_holiday *holiday = &policy->holiday[i];

            if (!tl_holiday_on(holiday, 1, today + day, true))
                continue;
            TL_TEXT(name, "%s%s", name_of(holiday) != NULL ? name_of(holiday) : "Holiday",
                    tl_holiday_on(holiday, 1, today + day, false) ? "" : ", observed");
            by_day[day] = tl_json_object();
            date_set(by_day[day], "date", today + day);
            tl_json_set_str(by_day[day], "name", name);
        }
    }
}

static struct tl_json *holidays_of(const struct tl_catalog *catalog)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *by_day[YEAR_DAYS] = {NULL};
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < catalog->count; i++) {
        if (!tl_catalog_offers(catalog, &catalog->at[i]))
            continue;
        tl_catalog_decode(&catalog->at[i], policy);
        holidays_mark(policy, by_day);
    }
    for (size_t day = 0; day < YEAR_DAYS; day++)
        if (by_day[day] != NULL)
            tl_json_add(rows, by_day[day]);
    tl_mem_free(policy);
    return rows;
}

enum tl_status tl_days_off_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_catalog catalog = {.count = 0};
    struct tl_json *take[2] = {NULL, NULL};
    struct tl_records *records;
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = tl_catalog_read(&catalog, client, ws->key.member, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK) {
        take[0] = ranges_of(records);
        status = tl_db_status(records->db, why);
    }
    if (status == TL_OK)
        take[1] = holidays_of(&catalog);
    tl_catalog_free(&catalog);
    return tl_emit_if_ok(status, sink, &tl_days_off_shape, take, why);
}

static enum tl_status range_check(const int32_t range[2], struct tl_why *why)
{
    if (range[1] < range[0])
        return tl_why_field(why, TL_ERR_USAGE, "until", "the last day is before the first");
    if (range[1] < tl_today())
        return tl_why_field(why, TL_ERR_USAGE, "from", "that date is in the past; check the year");
    if (range[1] - range[0] >= YEAR_DAYS || range[1] > tl_today() + AHEAD_DAYS)
        return tl_why_field(why, TL_ERR_USAGE, "until",
                            "days off last at most a year, and end within five; check the year");
    return TL_OK;
}

enum tl_status tl_days_off_set(struct tl_workspace *ws, const struct tl_days_off_change *change,
                               struct tl_sink *sink, struct tl_why *why)
{
    const int32_t range[] = {change->from.days,
                             change->until.given ? change->until.days : change->from.days};
    struct tl_records *records;
    int64_t changed = 0;
    enum tl_status status = change->from.given
                                ? range_check(range, why)
                                : tl_why_field(why, TL_ERR_USAGE, "from", "a first day is needed");

    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK)
        status = tl_days_off_put(records, range, !change->remove, &changed, why);
    if (status == TL_OK && change->remove && changed == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "from", "none of these days is a day off");
    return status == TL_OK ? tl_days_off_show(ws, sink, why) : status;
}

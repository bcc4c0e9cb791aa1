/* How each furnisher does, as a bureau sees it: its timeliness, rejections and disputes. */
#include "metro2_delivery.h"

#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/bureaus.h"

/* A month is on time if it is reported by this day of the next. */
#define DUE_DAY 15

static const struct tl_column columns[] = {
    TL_COLUMN("furnisher", "furnisher", MEMBER, .rank = 1),
    TL_COLUMN("last_month", "last month", TEXT, .rank = 2),
    TL_COLUMN("months", "months", NUMBER, .rank = 3),
    TL_COLUMN("on_time", "on time", NUMBER, .rank = 2),
    TL_COLUMN("days_late", "days overdue", NUMBER, .rank = 3),
    TL_COLUMN("tradelines", "reports", NUMBER),
    TL_COLUMN("rejected", "rejected", NUMBER),
    TL_COLUMN("rejected_bp", "share rejected", RATE, .rank = 2),
    TL_COLUMN("disputes", "disputes decided", NUMBER),
    TL_COLUMN("disputes_lost", "lost", NUMBER),
    TL_COLUMN("lost_bp", "share lost", RATE, .rank = 2),
    TL_COLUMN_END};
const struct tl_shape tl_bureau_furnishers_shape = {
    "metro2.furnishers",
    "Furnishers",
    {{.list = true, .empty = "Nobody has reported in two years.", .columns = columns}}};

/* Months are counted from the year 0. */
static int32_t month_of(const struct tl_json *file)
{
    const int64_t cycle = tl_json_get_int(file, "cycle");

    return (int32_t)(cycle / 100 * 12 + cycle % 100 - 1);
}

static int32_t due_on(int32_t month)
{
    return tl_date_from_civil(
        (struct tl_civil){.year = (month + 1) / 12, .month = (month + 1) % 12 + 1, .day = DUE_DAY});
}

static void share_set(struct tl_json *row, const char *key, int64_t part, int64_t whole)
{
    if (whole > 0)
        tl_json_set_int(row, key, (part * 10000 + whole / 2) / whole);
}

/* Every month from the first report on counts, so one that was skipped is not on time. */
static struct tl_json *row_of(const struct tl_json *files, const struct tl_json *newest,
                              int32_t today)
{
    const char *furnisher = tl_json_get_str(newest, "furnisher");
    struct tl_json *row = TL_OBJECT(
        TL_STR("furnisher", furnisher), TL_STR("last_month", tl_json_get_str(newest, "month")),
        TL_INT("on_time", 0), TL_INT("tradelines", 0), TL_INT("rejected", 0));
    const int32_t next_due_on = due_on(month_of(newest) + 1);
    int32_t first = month_of(newest);
    int32_t last = first;

    TL_EACH_ITEM (file, files) {
        if (!tl_json_has_str(file, "furnisher", furnisher))
            continue;
        first = month_of(file);
        tl_json_raise(row, "on_time", tl_json_get_day(file, "sent_on") <= due_on(first));
        tl_json_raise(row, "tradelines",
                      tl_json_get_int(file, "reported") + tl_json_get_int(file, "deleted"));
        tl_json_raise(row, "rejected", tl_json_get_int(file, "rejected"));
    }
    while (due_on(last + 1) < today)
        last++;
    TL_SET(row, TL_INT("months", last - first + 1),
           TL_INT("days_late", today > next_due_on ? today - next_due_on : 0));
    share_set(row, "rejected_bp", tl_json_get_int(row, "rejected"),
              tl_json_get_int(row, "tradelines"));
    return row;
}

/* A dispute is lost unless it was verified in time. */
static void disputes_count(const struct tl_metro2_office *office, struct tl_json *row)
{
    TL_FIRST_ROW (found, office->book->db,
                  "SELECT count(*) AS decided, count(CASE WHEN outcome <> 'verified' OR"
                  " unverified_on IS NOT NULL THEN 1 END) AS lost FROM bureau_dispute WHERE"
                  " furnisher = ? AND ? IN (bureau, furnisher) AND (outcome IS NOT NULL OR"
                  " unverified_on IS NOT NULL)",
                  TL_VALUES(tl_json_get_str(row, "furnisher"), office->ws->key.member)) {
        TL_SET(row, TL_INT("disputes", tl_row_int(found, "decided")),
               TL_INT("disputes_lost", tl_row_int(found, "lost")));
        share_set(row, "lost_bp", tl_row_int(found, "lost"), tl_row_int(found, "decided"));
    }
}

enum tl_status tl_bureau_furnishers(struct tl_workspace *ws, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_json *rows;
    struct tl_json *seen;
    struct tl_json *files = NULL;
    struct tl_metro2_office office;
    enum tl_status status = tl_metro2_office_read(&office, ws, why);

    if (status == TL_OK)
        status = tl_bureau_files(ws, &files, why);
    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    seen = tl_json_object();
    TL_EACH_ITEM (file, files) {
        const char *furnisher = tl_json_get_chars(file, "furnisher");
        struct tl_json *row;

        if (furnisher == NULL || tl_json_get(seen, furnisher) != NULL ||
            (!office.bureau && strcmp(furnisher, ws->key.member) != 0))
            continue;
        tl_json_set_bool(seen, furnisher, true);
        row = row_of(files, file, office.book->closed_on + 1);
        disputes_count(&office, row);
        tl_json_add(rows, row);
    }
    status = tl_casebook_status(office.book, why);
    tl_json_free(seen);
    tl_json_free(files);
    return tl_emit_if_ok(status, sink, &tl_bureau_furnishers_shape, &rows, why);
}

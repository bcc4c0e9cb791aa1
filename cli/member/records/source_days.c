/* Reads the days of the newest files and polls. */
#include "source_days.h"

#include "books_reading.h"
#include "messages.h"

#include "base/moment.h"
#include "base/today.h"
#include "import/runs.h"

/* The names of the limits among the sender's numbers. */
static const char *const limit_names[TL_SOURCES] = {"max age list", "max age bank",
                                                    "max age import"};
/* 1: lists count although they have no limit.  0: the limits are the sender's, and decide. */
#define LISTS_COUNT "lists count"

int64_t tl_source_newest(struct tl_db *db, enum tl_source source)
{
    static const char *const queries[TL_SOURCES] = {
        "SELECT max(list_on) FROM run WHERE kind = '" TL_RUN_RECONCILE
        "' AND state = '" TL_RUN_RECORDED "'",
        "SELECT max(day) FROM (SELECT max(to_on) AS day FROM bank_period UNION ALL"
        " SELECT max(booked_on) FROM bank_entry) AS days",
        "SELECT max(began_s) / 86400 FROM run WHERE kind = '" TL_RUN_IMPORT
        "' AND state = '" TL_RUN_RECORDED "'"};

    return tl_db_number(db, queries[source], NULL, 0, TL_DATE_NONE);
}

struct tl_json *tl_sources_listed_before(struct tl_records *records, int32_t day)
{
    struct tl_json *all = tl_json_array();

    TL_FEW_ROWS (row, records->db,
                 "SELECT source, max(list_on) FROM run WHERE kind = '" TL_RUN_RECONCILE
                 "' AND state = '" TL_RUN_RECORDED "' GROUP BY source HAVING max(list_on) < ?",
                 TL_VALUES(day))
        tl_json_add(all, TL_OBJECT(TL_BYTES("source", tl_row_bytes(row, "source")),
                                   TL_INT("day", row->cell[1].number)));
    return all;
}

/* The sign says whether the file is required. */
static int64_t limit_number(struct tl_max_age max)
{
    return max.required ? -(int64_t)max.days : (int64_t)max.days;
}

static int64_t lists_count(struct tl_records *records, int64_t unless)
{
    return tl_db_number(records->db, "SELECT number FROM sender WHERE name = '" LISTS_COUNT "'",
                        NULL, 0, unless);
}

void tl_source_lists_count(struct tl_records *records)
{
    if (lists_count(records, -1) < 0)
        tl_sender_set(records, LISTS_COUNT, 1, "");
}

void tl_source_limits_keep(struct tl_records *records, const struct tl_max_age max_age[TL_SOURCES])
{
    if (lists_count(records, -1) != 0)
        tl_sender_set(records, LISTS_COUNT, 0, "");
    for (size_t i = 0; i < TL_SOURCES; i++)
        if (tl_sender_number(records, limit_names[i]) != limit_number(max_age[i]))
            tl_sender_set(records, limit_names[i], limit_number(max_age[i]), "");
}

struct tl_max_age tl_source_limit(struct tl_records *records, enum tl_source source)
{
    const int64_t number = tl_sender_number(records, limit_names[source]);

    return (struct tl_max_age){(uint32_t)(number < 0 ? -number : number), number < 0};
}

/* ---- known through ---- */

/* TL_DATE_NONE: no connection has read that source. */
static int32_t polled_through(struct tl_records *records, const char *source)
{
    struct tl_json *names = tl_connection_names(records, TL_SLOT_READING);
    int32_t day = TL_DATE_NONE;

    TL_EACH_ITEM (name, names) {
        struct tl_json *reading =
            tl_connection_slot_read(records, tl_json_chars(name), TL_SLOT_READING);
        const int64_t read_s = tl_json_get_int(reading, "read_s");

        if (read_s != 0 && tl_json_has_str(reading, "source", source))
            day = tl_moment_of(read_s, tl_local_offset_min(read_s)).date - 1;
        tl_json_free(reading);
    }
    tl_json_free(names);
    return day;
}

static int64_t listed_through(struct tl_records *records, const char *source)
{
    if (tl_source_limit(records, TL_SOURCE_LIST).days == 0 && lists_count(records, 0) == 0)
        return TL_DATE_MAX;
    return tl_db_number(records->db,
                        "SELECT r.list_on - s.lag_days FROM run r JOIN list_source s ON s.source ="
                        " r.source WHERE r.source = ? AND r.kind = '" TL_RUN_RECONCILE
                        "' AND r.state = '" TL_RUN_RECORDED "' ORDER BY r.list_on DESC LIMIT 1",
                        TL_VALUES(source), TL_DATE_MAX);
}

int32_t tl_source_known_through(struct tl_records *records, const char *source)
{
    const int32_t polled_on = polled_through(records, source);
    int64_t list_on;
    int64_t bank_on = TL_DATE_NONE;

    if (polled_on != TL_DATE_NONE)
        return polled_on;
    list_on = listed_through(records, source);
    if (tl_source_limit(records, TL_SOURCE_BANK).days > 0)
        bank_on = tl_source_newest(records->db, TL_SOURCE_BANK);
    return (int32_t)(bank_on != TL_DATE_NONE && bank_on < list_on ? bank_on : list_on);
}

/* How far the lists reach at that time if they come as they did a week earlier. */
static int64_t usual_through(struct tl_records *records, const char *source, int64_t time_s)
{
    return tl_db_number(
        records->db,
        "SELECT r.list_on + 7 - s.lag_days FROM run r JOIN list_source s ON s.source"
        " = r.source WHERE r.source = ? AND r.kind = '" TL_RUN_RECONCILE
        "' AND r.state = '" TL_RUN_RECORDED "' AND r.began_s < ? ORDER BY r.list_on DESC LIMIT 1",
        TL_VALUES(source, time_s - 7 * TL_DAY_S), TL_DATE_NONE);
}

int32_t tl_source_expected_through(struct tl_records *records, const char *source, int32_t day)
{
    const int32_t known_on = tl_source_known_through(records, source);
    const int64_t end_s = (int64_t)(day + 1) * TL_DAY_S;
    int64_t list_on;

    if (known_on >= day - 1 || polled_through(records, source) != TL_DATE_NONE)
        return tl_later(known_on, day - 1);
    list_on = listed_through(records, source);
    /* Once a list has failed to come, nobody can tell when the next one will. */
    if (list_on < day - 1 && usual_through(records, source, tl_now_s()) <= list_on)
        list_on = tl_greater(
            list_on, usual_through(records, source, end_s - tl_local_offset_min(end_s) * 60));
    return (int32_t)tl_lesser(list_on, day - 1);
}

int32_t tl_sources_known_through(struct tl_records *records)
{
    int32_t earliest = tl_source_known_through(records, "");

    TL_FEW_ROWS (row, records->db, "SELECT DISTINCT source FROM run", NULL, 0) {
        struct tl_json *source = tl_json_text(tl_row_bytes(row, "source"));
        const int32_t day = tl_source_known_through(records, tl_json_chars(source));

        earliest = day < earliest ? day : earliest;
        tl_json_free(source);
    }
    return earliest;
}

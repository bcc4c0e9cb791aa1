/* Closes and reopens months. */
#include "closed.h"

#include "private.h"
#include "unexplained.h"

#include "base/mem.h"
#include "base/tell.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/entry.h"
#include "tl/months.h"

static const struct tl_column columns[] = {
    TL_COLUMN("closed_through", "closed through", DATE),
    TL_COLUMN("may_close", "may be closed through", DATE),
    TL_COLUMN("unmatched_since", "bank entries wait since", DATE, .sparse = true), TL_COLUMN_END};
const struct tl_shape tl_months_shape = {"months", "Closed months", {{.columns = columns}}};

static void set_date(struct tl_json *row, const char *key, int32_t day)
{
    if (day < TL_DATE_MIN)
        return;
    tl_json_set_str(row, key, TL_DATE(day));
}

/* The booking day of the oldest entry of an open month that is in the bank inbox; or TL_DATE_NONE.
 */
static int32_t unmatched_since(const struct tl_daybook *daybook)
{
    return (int32_t)tl_db_number(daybook->records->db,
                                 "SELECT booked_on FROM bank_entry WHERE state = 'waiting' AND"
                                 " booked_on > ? ORDER BY booked_on LIMIT 1",
                                 TL_VALUES(daybook->closed_through), TL_DATE_NONE);
}

static enum tl_status send(const struct tl_daybook *daybook, struct tl_sink *sink,
                           struct tl_why *why)
{
    const int32_t closed_on = daybook->book->closed_on;
    struct tl_json *row = tl_json_object();

    set_date(row, "closed_through", daybook->closed_through);
    set_date(row, "unmatched_since", unmatched_since(daybook));
    if (closed_on >= TL_DATE_MIN && closed_on < TL_DATE_MAX &&
        tl_month_first(closed_on + 1) - 1 > daybook->closed_through)
        set_date(row, "may_close", tl_month_first(closed_on + 1) - 1);
    return tl_emit(sink, &tl_months_shape, &row, why);
}

enum tl_status tl_months_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_daybook daybook;
    const enum tl_status status = tl_daybook_open(&daybook, ws, why);

    return status == TL_OK ? send(&daybook, sink, why) : status;
}

static enum tl_status month_read(const char *month, int32_t *first, struct tl_why *why)
{
    char date[16];

    TL_FORMAT(date, "%.8s-01", month != NULL ? month : "");
    if (!tl_date_parse(tl_bytes_str(date), first))
        return tl_why_field(why, TL_ERR_USAGE, "month", "write the month like 2026-03");
    return TL_OK;
}

/* Others may close a month at the same time, so the last one is read again in the transaction. */
static void begin(struct tl_daybook *daybook)
{
    tl_db_begin(daybook->records->db);
    daybook->closed_through = tl_closed_through(daybook->records);
}

static enum tl_status end(const struct tl_daybook *daybook, struct tl_sink *sink,
                          struct tl_why *why)
{
    enum tl_status status = tl_casebook_status(daybook->book, why);

    if (status != TL_OK) {
        tl_db_rollback(daybook->records->db);
        return status;
    }
    status = tl_records_commit(daybook->records->db, why);
    return status == TL_OK ? send(daybook, sink, why) : status;
}

struct month_closure {
    struct tl_records *records;
    int64_t place;
    int32_t first; /* the first day with a line */
    const int32_t *days;
};

static void keep_line(void *host, const struct tl_daybook_line *line)
{
    struct month_closure *c = host;

    tl_closed_put(c->records, line, ++c->place);
    c->first = line->day < c->first ? line->day : c->first;
}

static void keep_interest(void *host, const struct tl_daybook_interest *interest)
{
    const struct month_closure *c = host;

    tl_closed_interest_put(c->records, c->days[interest->index], interest);
}

static void close_through(struct tl_daybook *daybook, int32_t last)
{
    const int32_t since = daybook->closed_through + 1;
    struct month_closure c = {daybook->records, tl_closed_last_place(daybook->records), last, NULL};
    size_t count;
    int32_t *days;
    int32_t first;

    tl_daybook_each(daybook, &(struct tl_daybook_query){since, last, false}, keep_line, &c);
    first = tl_daybook_has_closed(daybook) ? since : c.first;
    days = tl_month_ends(first, last, &count);
    c.days = days + 1;
    tl_daybook_interest_each(daybook, c.days, count - 1u, keep_interest, &c);
    for (size_t i = 1; i < count; i++)
        tl_closed_set_through(daybook->records, days[i]);
    tl_mem_free(days);
    tl_unexplained_close(daybook, last);
    daybook->closed_through = last;
    tl_closed_terms_keep(daybook, first);
}

enum tl_status tl_month_close(struct tl_workspace *ws, const char *month, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_daybook daybook;
    int32_t first;
    int32_t unmatched_on;
    enum tl_status status = month_read(month, &first, why);

    if (status == TL_OK)
        status = tl_daybook_open(&daybook, ws, why);
    if (status == TL_OK && tl_month_last(first) > daybook.book->closed_on)
        status = tl_why_field(why, TL_ERR_USAGE, "not_over",
                              "%s is not over, because its last business day is not closed", month);
    if (status != TL_OK)
        return status;
    begin(&daybook);
    unmatched_on = unmatched_since(&daybook);
    if (unmatched_on != TL_DATE_NONE && unmatched_on <= tl_month_last(first))
        tl_warn(tl_workspace_listener(ws), NULL,
                "bank entries from %s on still wait in the inbox; once matched, they count in a "
                "later month, unless you reopen this one",
                TL_DATE(unmatched_on));
    if (tl_month_last(first) > daybook.closed_through)
        close_through(&daybook, tl_month_last(first));
    return end(&daybook, sink, why);
}

enum tl_status tl_month_reopen(struct tl_workspace *ws, const char *month, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_daybook daybook;
    int32_t first;
    enum tl_status status = month_read(month, &first, why);

    if (status == TL_OK)
        status = tl_daybook_open(&daybook, ws, why);
    if (status != TL_OK)
        return status;
    begin(&daybook);
    if (first <= daybook.closed_through)
        tl_warn(tl_workspace_listener(ws), NULL,
                "late entries now count in their own months, so files that you took for %s or a "
                "later month may no longer agree",
                month);
    tl_closed_forget(daybook.records, first - 1);
    daybook.closed_through = tl_closed_through(daybook.records);
    return end(&daybook, sink, why);
}

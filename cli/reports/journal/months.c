/* Closes and reopens months. */
#include "closed.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/closed_months.h"
#include "records/sightings.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/entry.h"
#include "tl/months.h"

static const struct tl_column columns[] = {TL_COLUMN("closed_through", "closed through", DATE),
                                           TL_COLUMN("may_close", "may be closed through", DATE),
                                           TL_COLUMN_END};
const struct tl_shape tl_months_shape = {"months", "Closed months", {{.columns = columns}}};

static void set_date(struct tl_json *row, const char *key, int32_t day)
{
    char text[11];

    if (day < TL_DATE_MIN)
        return;
    tl_date_text(text, day);
    tl_json_set_str(row, key, text);
}

static enum tl_status send(const struct tl_journal *journal, struct tl_sink *sink,
                           struct tl_why *why)
{
    const int32_t closed_on = journal->book->closed_on;
    struct tl_json *row = tl_json_object();

    set_date(row, "closed_through", journal->closed_through);
    if (closed_on >= TL_DATE_MIN && closed_on < TL_DATE_MAX &&
        tl_month_first(closed_on + 1) - 1 > journal->closed_through)
        set_date(row, "may_close", tl_month_first(closed_on + 1) - 1);
    return tl_emit(sink, &tl_months_shape, &row, why);
}

enum tl_status tl_months_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_journal journal;
    const enum tl_status status = tl_journal_open(&journal, ws, why);

    return status == TL_OK ? send(&journal, sink, why) : status;
}

static enum tl_status month_read(const char *month, int32_t *first, struct tl_why *why)
{
    char date[16];

    (void)snprintf(date, sizeof date, "%.8s-01", month != NULL ? month : "");
    if (!tl_date_parse(tl_bytes_str(date), first))
        return tl_why_field(why, TL_ERR_USAGE, "month", "write the month like 2026-03");
    return TL_OK;
}

/* Others may close a month at the same time, so the last one is read again in the transaction. */
static enum tl_status begin(struct tl_journal *journal, struct tl_why *why)
{
    enum tl_status status;

    if (journal->records->apart) /* two copies of a closed month could not be merged */
        return tl_why_set(why, TL_ERR_DENIED,
                          "closed months are kept in the member's records, which are out of reach; "
                          "do this on the node's machine");
    status = tl_closed_months_need(journal->records, why);
    if (status == TL_OK) /* or what it takes from earlier releases would look new afterward */
        status = tl_sightings_need(journal->records, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(journal->records->db);
    journal->closed_through = tl_closed_through(journal->records);
    return TL_OK;
}

static enum tl_status end(const struct tl_journal *journal, struct tl_sink *sink,
                          struct tl_why *why)
{
    enum tl_status status = tl_casebook_status(journal->book, why);

    if (status != TL_OK) {
        tl_db_rollback(journal->records->db);
        return status;
    }
    status = tl_records_commit(journal->records->db, why);
    return status == TL_OK ? send(journal, sink, why) : status;
}

struct closing {
    struct tl_records *records;
    int64_t place;
    int32_t first; /* the first day with a line */
    const int32_t *days;
};

static void keep_line(void *host, const struct tl_journal_line *line)
{
    struct closing *c = host;

    tl_closed_put(c->records, line, ++c->place);
    c->first = line->day < c->first ? line->day : c->first;
}

static void keep_interest(void *host, const struct tl_journal_interest *interest)
{
    const struct closing *c = host;

    tl_closed_interest_put(c->records, c->days[interest->index], interest);
}

static void close_through(struct tl_journal *journal, int32_t last)
{
    const int32_t since = journal->closed_through + 1;
    struct closing c = {journal->records, tl_closed_last_place(journal->records), last, NULL};
    size_t count;
    int32_t *days;

    tl_journal_each(journal, &(struct tl_journal_query){since, last, false}, keep_line, &c);
    days = tl_month_ends(tl_journal_has_closed(journal) ? since : c.first, last, &count);
    c.days = days + 1;
    tl_journal_interest_each(journal, c.days, count - 1u, keep_interest, &c);
    for (size_t i = 1; i < count; i++)
        tl_closed_set_through(journal->records, days[i]);
    tl_mem_free(days);
    journal->closed_through = last;
}

enum tl_status tl_month_close(struct tl_workspace *ws, const char *month, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_journal journal;
    int32_t first;
    enum tl_status status = month_read(month, &first, why);

    if (status == TL_OK)
        status = tl_journal_open(&journal, ws, why);
    if (status == TL_OK && tl_month_last(first) > journal.book->closed_on)
        status = tl_why_field(why, TL_ERR_USAGE, "not_over",
                              "%s is not over, because its last business day is not closed", month);
    if (status == TL_OK)
        status = begin(&journal, why);
    if (status != TL_OK)
        return status;
    if (tl_month_last(first) > journal.closed_through)
        close_through(&journal, tl_month_last(first));
    return end(&journal, sink, why);
}

enum tl_status tl_month_reopen(struct tl_workspace *ws, const char *month, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_journal journal;
    int32_t first;
    enum tl_status status = month_read(month, &first, why);

    if (status == TL_OK)
        status = tl_journal_open(&journal, ws, why);
    if (status == TL_OK)
        status = begin(&journal, why);
    if (status != TL_OK)
        return status;
    if (first <= journal.closed_through)
        tl_warn(tl_workspace_listener(ws), NULL,
                "late entries now count in their own months, so files that you took for %s or a "
                "later month may no longer agree",
                month);
    tl_closed_forget(journal.records, first - 1);
    journal.closed_through = tl_closed_through(journal.records);
    return end(&journal, sink, why);
}

/* Brings the mirror up to date, and reads again what the pages left in doubt. */
#include "private.h"

#include "import/runs.h"
#include "records/labels.h"
#include "tables/stored_numbers.h"
#include "workspace/same_payment.h"

#define ROUNDS   4u
#define KEY_TEXT 110u

struct fetcher {
    struct tl_poll *p;
    struct tl_db *db;
    struct tl_mirror_arrival arrival;
    int32_t money_from;
    int32_t adopting_from; /* an earlier payment's invoice is not worth a request */
    struct tl_json *asked; /* "KIND/ID" of each record that was read by itself, or set aside */
    size_t requests;       /* of this round */
    bool lacks_money;      /* an invoice fell, and nothing says why */
    enum tl_status status; /* the first failure; nothing is read after it */
    struct tl_why *why;
};

static const char *key_of(char out[KEY_TEXT], enum tl_books_kind kind, const char *id)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%d/%s", (int)kind, id);
    return out;
}

static void record_take(struct fetcher *f, const struct tl_json *stored)
{
    const struct tl_books_record record = tl_books_record_read(stored);
    char key[KEY_TEXT];

    if (record.state == TL_BOOKS_UNREADABLE) {
        tl_poll_unreadable_add(f->p, stored);
        tl_json_set_int(f->asked, key_of(key, record.kind, record.id), 1);
        return;
    }
    f->p->count.changed += tl_mirror_put(&f->p->mirror, stored, f->arrival);
    tl_poll_unreadable_drop(f->p, &record);
}

static enum tl_status page_take(void *host, const struct tl_json *records, struct tl_why *why)
{
    struct fetcher *f = host;

    if (tl_json_count(records) == 0)
        return TL_OK;
    tl_db_begin(f->db);
    TL_EACH_ITEM (record, records)
        record_take(f, record);
    return tl_records_commit(f->db, why);
}

static struct tl_books_reading pages_read(struct fetcher *f, int64_t cursor_s)
{
    struct tl_books_reading reading = {
        .cursor_s = cursor_s, .money_from = f->money_from, .take = page_take, .host = f};

    if (f->status == TL_OK)
        f->status = tl_books_read(&f->p->connection->session, &reading, f->why);
    return reading;
}

/* At most once in a poll. */
static void ask(struct fetcher *f, enum tl_books_kind kind, const char *id)
{
    struct tl_json *record = NULL;
    struct tl_json *page;
    char key[KEY_TEXT];

    if (f->status != TL_OK || id[0] == '\0' || tl_json_get(f->asked, key_of(key, kind, id)) != NULL)
        return;
    tl_json_set_int(f->asked, key, 1);
    f->requests++;
    f->status = tl_books_get(&f->p->connection->session, kind, id, &record, f->why);
    if (f->status != TL_OK)
        return;
    page = tl_json_array();
    tl_json_add(page, record);
    f->status = page_take(f, page, f->why);
    tl_json_free(page);
}

/* `sql` selects kinds and ids. */
static void ask_each(struct fetcher *f, const char *sql, const struct tl_cell *cells, size_t count)
{
    struct tl_json *keys = tl_json_array();

    TL_EACH_ROW (row, f->db, sql, cells, count) {
        tl_json_add(keys, tl_json_int(row->cell[0].number));
        tl_json_add(keys, tl_json_text(row->cell[1].bytes));
    }
    for (size_t i = 0; i < tl_json_count(keys); i += 2u) {
        int64_t kind = 0;

        if (tl_json_number(tl_json_at(keys, i), &kind))
            ask(f, (enum tl_books_kind)kind, tl_json_chars(tl_json_at(keys, i + 1u)));
    }
    tl_json_free(keys);
}

/* A record that a full read lacks may have moved between two pages. */
static void vanished_confirm(struct fetcher *f)
{
    const struct tl_cell cells[] = {tl_cell_text(f->p->mirror.name), tl_cell_int(f->arrival.stamp),
                                    tl_cell_int(f->money_from)};

    ask_each(f,
             "SELECT kind, id FROM books_mirror WHERE name = ? AND seen <> ? AND (open_minor <> 0"
             " OR listed_on >= ?)",
             cells, 3);
    ask_each(f,
             "SELECT kind, id FROM books_mirror c WHERE name = ? AND kind = " SQL_BOOKS_CUSTOMER
             " AND seen <> ? AND"
             " EXISTS (SELECT 1 FROM books_mirror o WHERE o.name = c.name AND o.customer = c.id AND"
             " o.open_minor <> 0)",
             cells, 2);
}

/* One that a full read lacks is old and closed, or gone.  It matters only if it has a debt. */
static void unreadable_confirm(struct fetcher *f)
{
    struct tl_json *all = tl_poll_unreadable_all(f->p);

    if (tl_json_count(all) > 0 && f->status == TL_OK)
        f->status = tl_workspace_book(f->p->connection->ws, &f->p->book, f->why);
    for (size_t i = 0; i < tl_json_count(all) && f->status == TL_OK; i++) {
        const struct tl_books_record record = tl_books_record_read(tl_json_at(all, i));
        struct tl_json *debts = tl_poll_unreadable_debts(f->p, &record);
        char key[KEY_TEXT];

        if (tl_json_count(debts) > 0)
            ask(f, record.kind, record.id);
        else if (tl_json_get(f->asked, key_of(key, record.kind, record.id)) == NULL)
            tl_poll_unreadable_drop(f->p, &record);
        tl_json_free(debts);
    }
    tl_json_free(all);
}

/* ---- partners ---- */

static bool is_known(const struct fetcher *f, enum tl_books_kind kind, const char *id)
{
    return tl_db_number(f->db, "SELECT 1 FROM books_mirror WHERE name = ? AND kind = ? AND id = ?",
                        TL_VALUES(f->p->mirror.name, kind, id), 0) != 0;
}

static void need(struct fetcher *f, enum tl_books_kind kind, const char *id)
{
    if (id[0] != '\0' && !is_known(f, kind, id))
        ask(f, kind, id);
}

int64_t tl_poll_rest_of(const struct tl_poll *p, const struct tl_books_record *invoice)
{
    return invoice->total_minor - invoice->open_minor -
           tl_db_number(p->mirror.records->db,
                        "SELECT CAST(coalesce(sum(minor), 0) AS BIGINT) FROM books_share WHERE"
                        " name = ? AND invoice = ?",
                        TL_VALUES(p->mirror.name, invoice->id), 0);
}

/* An invoice and its shares are in step while its rest stays as it was. */
static void invoice_check(struct fetcher *f, const struct tl_mirror_row *row)
{
    const struct tl_cell cells[] = {tl_cell_text(f->p->mirror.name), tl_cell_text(row->record.id)};
    const int64_t rest = tl_poll_rest_of(f->p, &row->record);
    const int64_t before = tl_json_get_int(row->notes, "rest");

    if (rest == before || (rest > 0 && f->p->first))
        return;
    if (rest < before)
        ask_each(f, "SELECT kind, id FROM books_share WHERE name = ? AND invoice = ?", cells, 2);
    f->lacks_money = f->lacks_money || rest > before;
    ask(f, TL_BOOKS_INVOICE, row->record.id);
}

static void shares_check(struct fetcher *f, const struct tl_mirror_row *row)
{
    if (row->record.kind == TL_BOOKS_CREDIT
            ? !f->p->first || row->record.dated_on < f->adopting_from
            : tl_json_get_bool(row->notes, "early") && row->record.dated_on < f->adopting_from)
        return;
    for (size_t i = 0; i < tl_json_count(row->record.shares); i++)
        need(f, TL_BOOKS_INVOICE, tl_books_share_at(row->record.shares, i).invoice_id);
}

/* Some vendors show a merge only by moving the records and retiring the old customer. */
static void move_check(struct fetcher *f, const struct tl_mirror_row *row)
{
    const char *was = tl_json_get_str(row->notes, "customer");
    const struct tl_cell cells[] = {tl_cell_text(f->p->mirror.name), tl_cell_text(was)};
    struct tl_mirror_row old;

    if (was[0] == '\0' || strcmp(was, row->record.customer_id) == 0)
        return;
    ask(f, TL_BOOKS_CUSTOMER, was);
    if (tl_mirror_get(&f->p->mirror, TL_BOOKS_CUSTOMER, was, &old) && f->status == TL_OK &&
        old.record.state != TL_BOOKS_POSTED && old.record.merged_into[0] == '\0' &&
        tl_json_get(old.notes, "merged_into") == NULL) {
        tl_json_set_str(old.notes, "merged_into", row->record.customer_id);
        tl_db_begin(f->db);
        tl_mirror_keep(&f->p->mirror, &old);
        tl_db_put(f->db,
                  "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND kind = " SQL_BOOKS_CUSTOMER
                  " AND id = ?",
                  cells, 2);
        f->status = tl_records_commit(f->db, f->why);
    }
    tl_mirror_row_free(&old);
}

/* An erased customer comes back only with a new debt. */
static void customer_check(struct fetcher *f, const struct tl_mirror_row *row)
{
    const char *id = row->record.customer_id;
    const struct tl_cell cells[] = {tl_cell_text(f->p->mirror.name), tl_cell_text(id)};
    const int64_t erased =
        tl_db_number(f->db,
                     "SELECT erased FROM books_mirror WHERE name = ? AND kind = " SQL_BOOKS_CUSTOMER
                     " AND id = ?",
                     cells, 2, -1);
    const bool returns = erased == 1 && !row->erased && tl_mirror_open(&row->record) > 0;

    if (returns)
        tl_db_put(f->db,
                  "DELETE FROM books_mirror WHERE name = ? AND kind = " SQL_BOOKS_CUSTOMER
                  " AND id = ?",
                  cells, 2);
    if (returns || erased < 0)
        ask(f, TL_BOOKS_CUSTOMER, id);
    move_check(f, row);
}

static void row_check(struct fetcher *f, const struct tl_mirror_row *row)
{
    if (row->record.kind == TL_BOOKS_CUSTOMER) {
        need(f, TL_BOOKS_CUSTOMER, row->record.parent_id);
        need(f, TL_BOOKS_CUSTOMER, row->record.merged_into);
        return;
    }
    customer_check(f, row);
    if (row->record.kind == TL_BOOKS_INVOICE)
        invoice_check(f, row);
    else if (row->record.state == TL_BOOKS_POSTED)
        shares_check(f, row);
}

/* What one round reads may have partners of its own. */
static void partners_read(struct fetcher *f)
{
    f->requests = 1;
    for (unsigned round = 0; round < ROUNDS && f->requests > 0 && f->status == TL_OK; round++) {
        struct tl_mirror_rows rows = {0};

        f->requests = 0;
        tl_mirror_load(&f->p->mirror, "dirty = 1", NULL, 0, &rows);
        for (size_t i = 0; i < rows.count && f->status == TL_OK; i++)
            row_check(f, &rows.at[i]);
        tl_mirror_rows_free(&rows);
    }
}

/* ---- the whole ---- */

/* Earlier files have cases whose payments came after the last of them. */
static int32_t adopting_from(const struct tl_poll *p, int32_t connected_on)
{
    struct tl_records *records = p->mirror.records;
    int64_t last_on = TL_DATE_NONE;

    if (!p->first || tl_labels_last(records) == 0)
        return connected_on;
    last_on = tl_db_number(records->db,
                           "SELECT min(day) FROM (SELECT max(list_on) AS day FROM run WHERE"
                           " kind = '" TL_RUN_RECONCILE "' AND " TL_RUN_STANDS
                           " AND list_on > ? GROUP BY source) d",
                           TL_VALUES(connected_on - 366), TL_DATE_NONE);
    return last_on != TL_DATE_NONE && last_on <= connected_on ? (int32_t)last_on - TL_LAG_DAYS
                                                              : connected_on - TL_FAR_DAYS;
}

static void days_choose(struct fetcher *f)
{
    const struct tl_poll *p = f->p;
    const int32_t connected_on =
        (int32_t)tl_json_get_int_or(p->connection->settings, "connected_on", p->today);
    const int32_t read_on = (int32_t)tl_json_get_int_or(p->reading, "full_on", connected_on);

    f->adopting_from = adopting_from(p, connected_on);
    f->money_from = (read_on < p->today ? read_on : p->today) - TL_FAR_DAYS;
    if (p->first && f->adopting_from < f->money_from)
        f->money_from = f->adopting_from;
    /* The first read has all payments of the weeks before, so one that comes later is new. */
    f->arrival.early_before = p->first ? connected_on : connected_on - TL_FAR_DAYS;
    tl_random(&f->arrival.stamp, sizeof f->arrival.stamp);
}

enum tl_status tl_poll_fetch(struct tl_poll *p, bool full, struct tl_why *why)
{
    struct fetcher f = {.p = p, .db = p->mirror.records->db, .asked = tl_json_object(), .why = why};
    struct tl_books_reading reading;

    days_choose(&f);
    /* Changes come first at night too: a full read lacks a payment with an old date. */
    reading = pages_read(&f, tl_json_get_int(p->reading, "cursor_s"));
    p->cursor_s = reading.next_cursor_s;
    p->was_full = full || reading.was_full;
    if (full && !reading.was_full) {
        f.arrival.stamp ^= 1;
        (void)pages_read(&f, 0);
    }
    if (p->was_full && f.status == TL_OK) {
        vanished_confirm(&f);
        unreadable_confirm(&f);
    }
    TL_EACH_ITEM (item, p->again)
        ask(&f, TL_BOOKS_INVOICE, tl_json_chars(item));
    partners_read(&f);
    if (f.lacks_money) {
        (void)pages_read(&f, p->cursor_s);
        partners_read(&f);
    }
    tl_json_free(f.asked);
    return f.status == TL_OK ? tl_db_status(f.db, why) : f.status;
}

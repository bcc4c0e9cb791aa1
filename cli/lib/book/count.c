/* What follows from the records of cases, once the book is level with the ledger: a case that many
 * pages touched is as it is only once.
 *
 * A case whose past or policy the book lacks is put off until the transaction is over and the node
 * has been asked. */
#include "lineage.h"
#include "policies.h"
#include "rows.h"
#include "schema.h"

#include "base/mem.h"
#include "base/tell.h"

#include <stdio.h>

#define COUNT(cells) (sizeof(cells) / sizeof(cells)[0])
#define PUT_OFF_MAX  1024u
/* From here on the database gets the memory for a bulk update. */
#define MANY_CASES 4096u
/* Of the cases' pasts in memory at a time. */
#define PAST_BYTES (16u << 20)

struct put_off {
    struct tl_id id;
    bool gap;
    struct tl_book_past past;
};

struct count {
    struct tl_casebook *book;
    struct tl_cell cells[2]; /* the last case seen, and the last day that is over */
    char last[2 * TL_ID_BYTES + 1];
    bool seen;    /* any */
    size_t cases; /* so far */
    struct put_off off[PUT_OFF_MAX];
    size_t offs;
    bool lacks_policy;
    struct tl_progress progress;
};

/* Leaves of the case's history that are there.  An entry that came before there was a case, from a
 * key that was gone, or as one too many names the case and is not in it. */
static int64_t count_leaves(struct tl_casebook *book, const struct tl_cell *id, uint64_t opened)
{
    const struct tl_cell from = tl_cell_int((int64_t)opened);
    const struct tl_cell cells[] = {*id, from, *id, from};

    /* Two counts, each from an index: the rows of a case lie all over the table. */
    return tl_db_number(book->db,
                        "SELECT (SELECT count(*) FROM leaf WHERE case_id = ? AND leaf >= ?) -"
                        " (SELECT count(*) FROM leaf l WHERE l.case_id = ? AND l.leaf >= ? AND"
                        " l.void = 1 AND EXISTS (SELECT 1 FROM leaf d WHERE d.leaf = l.leaf + 1"
                        " AND d.cause = l.leaf AND d.case_id IS NULL))",
                        cells, COUNT(cells), 0);
}

static bool decode(struct tl_casebook *book, struct tl_case *c, const struct tl_db_row *row)
{
    if (tl_case_decode(c, row->cell[1].bytes) == TL_OK)
        return true;
    tl_book_damaged(book, "case", row->cell[0].bytes);
    return false;
}

static void stand(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->stand != NULL)
            (*table)->stand(book, id, c);
}

/* The history of a case that was undone and opened again begins with its first AGREEMENT. */
static bool has_gap(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c)
{
    int64_t first;

    if (count_leaves(book, id, c->opened_leaf) >= c->leaves)
        return false;
    first = tl_db_number(book->db,
                         "SELECT min(leaf) FROM leaf WHERE case_id = ? AND type = 'AGREEMENT' AND"
                         " void = 0",
                         id, 1, (int64_t)c->opened_leaf);
    return (uint64_t)first >= c->opened_leaf || count_leaves(book, id, (uint64_t)first) < c->leaves;
}

/* What was written before a case came to the member, or while it was away, the feed has not. */
static void count_changed(struct count *count, const struct tl_cell *id, const struct tl_case *c)
{
    struct tl_casebook *book = count->book;
    bool gap = book->client != NULL && has_gap(book, id, c);
    bool lacks_policy = book->client != NULL && !tl_book_policy_known(book, &c->policy);

    count->lacks_policy = count->lacks_policy || lacks_policy;
    if (gap || lacks_policy)
        count->off[count->offs++] = (struct put_off){.id = c->id, .gap = gap};
    else
        stand(book, id, c);
}

static bool must_end(const struct count *count)
{
    return count->offs == PUT_OFF_MAX || count->lacks_policy || tl_book_long(count->book);
}

static bool count_case(void *host, const struct tl_db_row *row)
{
    struct count *count = host;
    const struct tl_cell *id = &row->cell[0];
    struct tl_case c;

    count->seen = true;
    count->cases++;
    (void)snprintf(count->last, sizeof count->last, "%.*s", (int)id->bytes.len,
                   (const char *)id->bytes.ptr);
    if (!decode(count->book, &c, row))
        return false;
    if (row->cell[2].kind != TL_CELL_NONE)
        tl_book_put_count(count->book, id, &c);
    else
        count_changed(count, id, &c);
    return !must_end(count);
}

#define CASES "SELECT case_id, record, counted_on FROM case_now WHERE party <> 0 AND case_id > ?"
#define SOME  " ORDER BY case_id LIMIT 4096"

/* Those that have changed; when a day is over, all. */
static void count_some(struct count *count, bool all)
{
    const struct tl_db_visitor visitor = {count_case, count};

    if (count->cases >= MANY_CASES)
        tl_book_much(count->book, true);
    tl_progress_step(&count->progress, count->cases);
    count->seen = false;
    count->cells[0] = tl_cell_text(count->last);
    if (all)
        tl_db_each(count->book->db, CASES " AND counted_on IS DISTINCT FROM ?" SOME, count->cells,
                   2, &visitor);
    else
        tl_db_each(count->book->db, CASES " AND counted_on IS NULL" SOME, count->cells, 1,
                   &visitor);
}

/* ---- cases that were put off ---- */

static bool stand_row(void *host, const struct tl_db_row *row)
{
    struct tl_case c;

    if (decode(host, &c, row))
        stand(host, &row->cell[0], &c);
    return false;
}

static void count_late(struct tl_casebook *book, const struct put_off *off)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell id;

    tl_hex(hex, tl_bytes(off->id.b, TL_ID_BYTES));
    id = tl_cell_text(hex);
    if (off->gap)
        tl_book_past_put(book, &off->id, &off->past);
    tl_db_few(book->db, "SELECT case_id, record FROM case_now WHERE party <> 0 AND case_id = ?",
              &id, 1, &(struct tl_db_visitor){stand_row, book});
}

/* Takes cases off the end of the list. */
static enum tl_status count_put_off(struct count *count, struct tl_why *why)
{
    struct tl_casebook *book = count->book;
    size_t end = count->offs;
    size_t bytes = 0;
    enum tl_status status = count->lacks_policy ? tl_book_policies_read(book, why) : TL_OK;

    count->lacks_policy = false;
    while (status == TL_OK && count->offs > 0 && bytes < PAST_BYTES) {
        struct put_off *off = &count->off[--count->offs];

        if (off->gap)
            status = tl_book_past_read(book, &off->id, &off->past, why);
        bytes += off->past.bytes;
    }
    if (status == TL_OK)
        status = tl_book_begin(book, why);
    for (size_t i = count->offs; i < end; i++) {
        if (status == TL_OK)
            count_late(book, &count->off[i]);
        tl_book_past_free(&count->off[i].past);
    }
    return status == TL_OK ? tl_book_commit(book, why) : status;
}

/* ---- all of them ---- */

/* The day is stored with the last transaction. */
static enum tl_status count_all(struct count *count, bool all, const struct tl_cell today[2],
                                struct tl_why *why)
{
    struct tl_casebook *book = count->book;
    enum tl_status status = TL_OK;
    bool done = false;

    while (status == TL_OK && !done) {
        status = tl_book_begin(book, why);
        if (status != TL_OK)
            return status;
        do
            count_some(count, all);
        while (count->seen && !must_end(count));
        done = !count->seen && count->offs == 0;
        if (done)
            tl_db_put(book->db, "UPDATE progress SET closed_on = ?, closed_day = ?", today, 2);
        status = tl_book_commit(book, why);
        while (status == TL_OK && count->offs > 0)
            status = count_put_off(count, why);
    }
    return status;
}

/* Most calls find nothing to do: they are to find it at once, and wait for nobody who writes. */
static bool is_counted(struct tl_casebook *book, bool all)
{
    return !all && tl_db_number(book->db,
                                "SELECT 1 FROM case_now WHERE party <> 0 AND counted_on IS NULL"
                                " LIMIT 1",
                                NULL, 0, 0) == 0;
}

/* upgrade.c leaves this row in a table that it cannot fill. */
static enum tl_status finish_upgrade(struct tl_casebook *book, struct tl_why *why)
{
    enum tl_status status;

    if (tl_db_number(book->db, "SELECT 1 FROM next_step WHERE case_id = ''", NULL, 0, 0) == 0)
        return TL_OK;
    status = tl_book_begin(book, why);
    if (status != TL_OK)
        return status;
    tl_db_script(book->db, "UPDATE case_now SET counted_on = NULL;"
                           "DELETE FROM next_step WHERE case_id = ''");
    return tl_book_commit(book, why);
}

enum tl_status tl_book_count(struct tl_casebook *book, struct tl_why *why)
{
    const bool much = book->records != NULL;
    struct count *count;
    enum tl_status status = finish_upgrade(book, why);
    struct tl_cell today[2];
    char day[11];
    bool all;

    if (status != TL_OK)
        return status;
    tl_date_text(day, book->closed_on);
    today[0] = tl_cell_text(day);
    today[1] = tl_cell_int(book->closed_on);
    all = tl_db_number(book->db, "SELECT 1 FROM progress WHERE closed_on = ?", today, 1, 0) == 0;
    if (is_counted(book, all))
        return tl_db_status(book->db, why);
    count = tl_mem_new(1, sizeof *count);
    count->book = book;
    count->cells[1] = today[0];
    tl_progress_start(&count->progress,
                      book->client != NULL ? tl_client_listener(book->client) : NULL,
                      "updating cases", 0);
    status = count_all(count, all, today, why);
    tl_progress_end(&count->progress);
    tl_book_much(book, much);
    tl_mem_free(count);
    return status;
}

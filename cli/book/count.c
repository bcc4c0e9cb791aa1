/* What follows from the records of cases, once the book is level with the ledger: a case that many
 * pages touched is as it is only once. */
#include "rows.h"
#include "schema.h"

#include "tl/clock.h"

#include <stdio.h>

#define COUNT(cells) (sizeof(cells) / sizeof(cells)[0])
#define LONG_MS      5000u
/* Each transaction writes most pages of the indexes anew.  Well below the minute that others wait.
 */
#define LONG_MUCH_MS 20000u

struct count {
    struct tl_casebook *book;
    struct tl_why *why;
    enum tl_status status;
    struct tl_cell cells[2]; /* the last case seen, and the last day that is over */
    char last[2 * TL_ID_BYTES + 1];
    bool seen; /* any */
};

void tl_book_begin(struct tl_casebook *book)
{
    book->began_ms = tl_clock_mono_ms();
    tl_db_begin(book->db);
}

bool tl_book_long(const struct tl_casebook *book)
{
    return tl_clock_mono_ms() - book->began_ms > (book->records != NULL ? LONG_MUCH_MS : LONG_MS);
}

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

/* What was written before a case came to the member, or while it was away, the feed has not. */
static enum tl_status fill_gap(struct tl_casebook *book, const struct tl_cell *id,
                               const struct tl_case *c, struct tl_why *why)
{
    if (count_leaves(book, id, c->opened_leaf) >= c->leaves)
        return TL_OK;
    return tl_book_past(book, &c->id, book->next, why);
}

static bool count_case(void *host, const struct tl_db_row *row)
{
    struct count *count = host;
    struct tl_casebook *book = count->book;
    const struct tl_cell *id = &row->cell[0];
    struct tl_case c;

    count->seen = true;
    (void)snprintf(count->last, sizeof count->last, "%.*s", (int)id->bytes.len,
                   (const char *)id->bytes.ptr);
    if (tl_case_decode(&c, row->cell[1].bytes) != TL_OK)
        return true;
    if (row->cell[2].kind != TL_CELL_NONE) {
        tl_book_put_count(book, id, &c);
        return !tl_book_long(book);
    }
    count->status = fill_gap(book, id, &c, count->why);
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->stand != NULL && count->status == TL_OK)
            (*table)->stand(book, id, &c);
    return count->status == TL_OK && !tl_book_long(book);
}

#define CASES "SELECT case_id, record, counted_on FROM case_now WHERE party <> 0 AND case_id > ?"
#define SOME  " ORDER BY case_id LIMIT 4096"

/* Those that have changed; when a day is over, all. */
static void count_some(struct count *count, bool all)
{
    const struct tl_db_visitor visitor = {count_case, count};

    count->seen = false;
    count->cells[0] = tl_cell_text(count->last);
    if (all)
        tl_db_each(count->book->db, CASES " AND counted_on IS DISTINCT FROM ?" SOME, count->cells,
                   2, &visitor);
    else
        tl_db_each(count->book->db, CASES " AND counted_on IS NULL" SOME, count->cells, 1,
                   &visitor);
}

static enum tl_status count_all(struct count *count, bool all)
{
    struct tl_casebook *book = count->book;

    tl_book_begin(book);
    do {
        if (tl_book_long(book)) {
            tl_db_script(book->db, "COMMIT");
            tl_book_begin(book);
        }
        count_some(count, all);
    } while (count->seen && count->status == TL_OK);
    return count->status;
}

/* Most calls find nothing to do: they are to find it at once, and wait for nobody who writes. */
static bool is_counted(struct tl_casebook *book, bool all)
{
    return !all && tl_db_number(book->db,
                                "SELECT 1 FROM case_now WHERE party <> 0 AND counted_on IS NULL"
                                " LIMIT 1",
                                NULL, 0, 0) == 0;
}

enum tl_status tl_book_count(struct tl_casebook *book, struct tl_why *why)
{
    struct count count = {.book = book, .why = why, .status = TL_OK};
    struct tl_cell today[2];
    char day[11];
    bool all;

    tl_date_text(day, book->closed_on);
    today[0] = tl_cell_text(day);
    today[1] = tl_cell_int(book->closed_on);
    count.cells[1] = today[0];
    all = tl_db_number(book->db, "SELECT 1 FROM progress WHERE closed_on = ?", today, 1, 0) == 0;
    if (is_counted(book, all))
        return tl_db_status(book->db, why);
    if (count_all(&count, all) != TL_OK) {
        tl_db_script(book->db, "ROLLBACK");
        return count.status;
    }
    TL_BOOK_RUN(book, "UPDATE progress SET closed_on = ?, closed_day = ?", today);
    tl_db_script(book->db, "COMMIT");
    return tl_db_status(book->db, why);
}

/* What follows from the records of cases, once the book is level with the ledger: a case that many
 * pages touched is counted only once.
 *
 * A case whose past or policy the book lacks is put off until the transaction is over and the node
 * has been asked. */
#include "policies.h"
#include "private.h"
#include "schema.h"

#include "base/mem.h"
#include "base/tell.h"

/* From here on the database gets the memory for a bulk update. */
#define MANY_CASES 4096u
/* Of the cases' pasts in memory at a time. */
#define PAST_BYTES (16u << 20)

struct count {
    struct tl_casebook *book;
    struct tl_book_batch batch;
    char day[11];                    /* the last that is over */
    bool new_day;                    /* there are cases as of another one */
    char dated[2 * TL_ID_BYTES + 1]; /* the last case that was brought to it */
    uint64_t dates;                  /* how many were */
    struct tl_progress progress;
};

static const struct tl_listener *listener_of(const struct tl_casebook *book)
{
    return book->client != NULL ? tl_client_listener(book->client) : NULL;
}

/* ---- indexes ---- */

/* One in each transaction, as others wait. */
enum tl_status tl_book_index(struct tl_casebook *book, struct tl_why *why)
{
    const size_t missing = tl_book_indexes_missing(book->db);
    struct tl_progress progress;
    enum tl_status status = tl_db_status(book->db, why);

    if (missing == 0 || status != TL_OK)
        return status;
    tl_db_sorting(book->db);
    tl_progress_start(&progress, listener_of(book), "building indexes", missing);
    for (size_t i = 0; i < missing && status == TL_OK; i++) {
        status = tl_book_begin(book, why);
        if (status != TL_OK)
            break;
        tl_book_index_next(book->db);
        status = tl_book_commit(book, why);
        tl_progress_step(&progress, i + 1u);
    }
    tl_progress_end(&progress);
    tl_db_much(book->db, book->records != NULL);
    return status;
}

/* ---- steps in a transaction; false: nothing was left to do ---- */

static bool make_anew(struct tl_casebook *book)
{
    char hex[2 * TL_ID_BYTES + 1] = "";
    struct tl_cell cell;
    struct tl_id id;

    TL_FIRST_ROW (row, book->db,
                  "SELECT case_id FROM case_pending WHERE task = 1 ORDER BY case_id LIMIT 1", NULL,
                  0)
        tl_cell_copy(hex, 2 * TL_ID_BYTES + 1, tl_row_cell(row, "case_id"));
    if (hex[0] == '\0')
        return false;
    cell = tl_cell_text(hex);
    if (!tl_unhex(id.b, sizeof id.b, hex)) {
        tl_book_damaged(book, "case", cell.bytes);
        return false;
    }
    tl_book_make_anew(book, &id);
    tl_book_unpend(book, TL_BOOK_ANEW, &cell);
    tl_book_pend(book, TL_BOOK_COUNT, &id);
    return true;
}

/* A closed case with no balance does not age. */
#define OF_OTHER_DAY                                                                               \
    " FROM case_now WHERE party + unplaced <> 0 AND (ended = 0 OR owed_minor <> 0 OR"              \
    " days_past_due <> 0) AND counted_on <> ?"

/* When a day is over, cases that have not changed are a day older. */
static bool date_some(struct count *count)
{
    const uint64_t dates = count->dates;
    char after[sizeof count->dated];

    if (!count->new_day)
        return false;
    memcpy(after, count->dated, sizeof after);
    TL_EACH_ROW (row, count->book->db,
                 "SELECT case_id, record" OF_OTHER_DAY
                 " AND case_id > ? ORDER BY case_id LIMIT 4096",
                 TL_VALUES(count->day, after)) {
        struct tl_case c;

        count->dates++;
        TL_ROW_COPY(count->dated, row, "case_id");
        if (!tl_book_case_read(count->book, row, "record", &c))
            break;
        tl_book_put_count(count->book, tl_row_cell(row, "case_id"), &c);
        if (tl_book_long(count->book))
            break;
    }
    return count->dates != dates;
}

static bool step(struct count *count)
{
    const uint64_t cases = count->batch.cases + count->dates;

    if (cases >= MANY_CASES)
        tl_book_much(count->book, cases);
    tl_progress_step(&count->progress, cases);
    return make_anew(count->book) || tl_book_batch_next(&count->batch) || date_some(count);
}

/* ---- cases that were put off ---- */

static void count_late(struct count *count, const struct tl_book_put_off *off)
{
    if (off->gap)
        tl_book_past_put(count->book, &off->id, &off->past);
    tl_book_batch_late(&count->batch, &off->id);
}

/* Takes cases off the end of the list. */
static enum tl_status count_put_off(struct count *count, struct tl_why *why)
{
    struct tl_casebook *book = count->book;
    struct tl_book_batch *batch = &count->batch;
    size_t end = batch->offs;
    size_t bytes = 0;
    enum tl_status status = batch->lacks_policy ? tl_book_policies_read(book, why) : TL_OK;

    batch->lacks_policy = false;
    while (status == TL_OK && batch->offs > 0 && bytes < PAST_BYTES) {
        struct tl_book_put_off *off = &batch->off[--batch->offs];

        if (off->gap)
            status = tl_book_past_read(book, &off->id, &off->past, why);
        bytes += off->past.bytes;
    }
    if (status == TL_OK)
        status = tl_book_begin(book, why);
    for (size_t i = batch->offs; i < end; i++) {
        if (status == TL_OK)
            count_late(count, &batch->off[i]);
        tl_book_past_free(&batch->off[i].past);
    }
    return status == TL_OK ? tl_book_commit(book, why) : status;
}

/* ---- all of them ---- */

/* The day is stored with the last transaction. */
static enum tl_status count_some(struct count *count, bool *done, struct tl_why *why)
{
    struct tl_casebook *book = count->book;
    const struct tl_cell today[] = {tl_cell_text(count->day), tl_cell_int(book->closed_on)};
    enum tl_status status = tl_book_index(book, why); /* another program may rebuild the book */
    bool more;

    if (status == TL_OK)
        status = tl_book_begin(book, why);
    if (status != TL_OK)
        return status;
    do
        more = step(count);
    while (more && !tl_book_batch_waits(&count->batch) && !tl_book_long(book));
    *done = !more && count->batch.offs == 0;
    if (*done)
        TL_BOOK_RUN(book, "UPDATE progress SET closed_on = ?, closed_day = ?", today);
    status = tl_book_commit(book, why);
    while (status == TL_OK && count->batch.offs > 0)
        status = count_put_off(count, why);
    return status;
}

static enum tl_status count_all(struct count *count, bool new_day, struct tl_why *why)
{
    struct tl_db *db = count->book->db;
    const int64_t pending = tl_db_number(db, "SELECT count(*) FROM case_pending", NULL, 0, 0);
    enum tl_status status = TL_OK;

    /* A first build has none, and this reads the table in its own order. */
    count->new_day = new_day && tl_db_number(db, "SELECT 1" OF_OTHER_DAY " LIMIT 1",
                                             TL_VALUES(count->day), 0) == 1;
    tl_progress_start(&count->progress, listener_of(count->book), "updating cases",
                      count->new_day ? 0 : (uint64_t)pending);
    for (bool done = false; status == TL_OK && !done;)
        status = count_some(count, &done, why);
    tl_progress_end(&count->progress);
    return status;
}

/* A migration leaves this row in a table that it cannot fill. */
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
    tl_book_pend_uncounted(book);
    return tl_book_commit(book, why);
}

enum tl_status tl_book_count(struct tl_casebook *book, struct tl_why *why)
{
    const bool much = book->records != NULL;
    struct count *count;
    enum tl_status status = finish_upgrade(book, why);
    struct tl_cell today;
    char day[sizeof count->day];
    bool new_day;

    if (status != TL_OK)
        return status;
    tl_date_text(day, book->closed_on);
    today = tl_cell_text(day);
    new_day =
        tl_db_number(book->db, "SELECT 1 FROM progress WHERE closed_on = ?", &today, 1, 0) == 0;
    /* Most calls find nothing to do: they are to find it at once, and wait for nobody who writes.
     */
    if (!new_day && !tl_db_any(book->db, "case_pending"))
        return tl_db_status(book->db, why);
    count = tl_mem_new(1, sizeof *count);
    count->book = count->batch.book = book;
    memcpy(count->day, day, sizeof day);
    status = count_all(count, new_day, why);
    if (!much)
        tl_book_much(book, 0);
    tl_book_batch_fini(&count->batch);
    tl_mem_free(count);
    return status;
}

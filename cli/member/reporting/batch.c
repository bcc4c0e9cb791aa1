/* A batch first reads all that it needs, and then only writes: the database can store the rows of
 * one case while those of the next are worked out. */
#include "private.h"

#include "policies.h"
#include "schema.h"

#include "tl/authority.h"

#include "base/mem.h"

/* Of the records in memory at a time. */
#define BATCH_BYTES (16u << 20)
/* Cases that go through one table after the other, so that its rows come together. */
#define GROUP 64u

struct tl_book_batched {
    char id[2 * TL_ID_BYTES + 1];
    struct tl_bytes record; /* owned */
    uint64_t height;
    bool whole; /* its row in case_now, and as of the last closed day */
};

/* ---- what the book lacks ---- */

/* Leaves of the case's history that are there.  An entry that came before there was a case, from a
 * key that was gone, or as one too many names the case and is not in it.  Nor is one that its
 * author may not record, and there the denial names the case too. */
static int64_t count_leaves(struct tl_casebook *book, const struct tl_cell *id, uint64_t opened)
{
    const struct tl_cell from = tl_cell_int((int64_t)opened);

    /* Two counts, each from an index: the rows of a case lie all over the table. */
    return tl_db_number(book->db,
                        "SELECT (SELECT count(*) FROM leaf WHERE case_id = ? AND leaf >= ?) -"
                        " (SELECT count(*) + count(d.case_id) FROM leaf l CROSS JOIN leaf d WHERE"
                        " l.case_id = ? AND l.leaf >= ? AND l.void = 1 AND d.leaf = l.leaf + 1 AND"
                        " d.cause = l.leaf AND (d.case_id IS NULL OR d.rule = '" TL_AUTHORITY_RULE
                        "'))",
                        TL_VALUES(*id, from, *id, from), 0);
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
static bool put_off(struct tl_book_batch *batch, const struct tl_cell *id, const struct tl_case *c)
{
    struct tl_casebook *book = batch->book;
    const bool may_ask = book->client != NULL && !batch->late;
    const bool gap = may_ask && has_gap(book, id, c);
    const bool lacks_policy = may_ask && !tl_book_policy_known(book, &c->policy);

    batch->lacks_policy = batch->lacks_policy || lacks_policy;
    if (gap || lacks_policy)
        batch->off[batch->offs++] = (struct tl_book_put_off){.id = c->id, .gap = gap};
    return gap || lacks_policy;
}

bool tl_book_batch_waits(const struct tl_book_batch *batch)
{
    return batch->offs == TL_BOOK_PUT_OFF_MAX || batch->lacks_policy;
}

/* ---- reading ---- */

enum { ID, PARTY, RECORD, HEIGHT, WHOLE };
#define PENDING                                                                                    \
    "SELECT p.case_id, c.party + c.unplaced, c.record, c.height,"                                  \
    " CASE WHEN c.counted_on = ? THEN 1 ELSE 0 END"                                                \
    " FROM case_pending p LEFT JOIN case_now c ON c.case_id = p.case_id WHERE p.task = 0 AND"

static void keep(struct tl_book_batch *batch, const struct tl_cell *cell)
{
    struct tl_book_batched *item;

    item = TL_APPENDED(batch->item, batch->count, batch->cap);
    *item = (struct tl_book_batched){.record = tl_book_keep(cell[RECORD].bytes),
                                     .height = (uint64_t)cell[HEIGHT].number,
                                     .whole = cell[WHOLE].number != 0};
    tl_cell_copy(item->id, sizeof item->id, &cell[ID]);
    batch->bytes += item->record.len;
}

/* False: it stays out of the batch. */
static bool settle(struct tl_book_batch *batch, const struct tl_cell *cell)
{
    struct tl_case c;

    if (cell[PARTY].number == 0)
        return false;
    if (tl_case_decode(&c, cell[RECORD].bytes) != TL_OK) {
        tl_book_damaged(batch->book, "case", cell[ID].bytes);
        return false;
    }
    if (put_off(batch, &cell[ID], &c))
        return false;
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->settle != NULL)
            (*table)->settle(batch->book, &cell[ID], &c);
    return true;
}

static bool take_case(struct tl_book_batch *batch, const struct tl_db_row *row)
{
    char id[2 * TL_ID_BYTES + 1];
    struct tl_cell cell;

    tl_cell_copy(id, sizeof id, &row->cell[ID]);
    if (strcmp(id, batch->last) == 0)
        return true;
    memcpy(batch->last, id, sizeof id);
    cell = tl_cell_text(id);
    if (!batch->late) {
        memcpy(batch->after, id, sizeof id);
        batch->cases++;
    }
    if (settle(batch, row->cell))
        keep(batch, row->cell);
    else
        tl_book_unpend(batch->book, TL_BOOK_COUNT, &cell);
    return batch->bytes < BATCH_BYTES && !tl_book_batch_waits(batch) && !tl_book_long(batch->book);
}

/* ---- writing ---- */

static void stand(struct tl_casebook *book, const struct tl_book_batched *item, size_t count,
                  struct tl_case *c)
{
    struct tl_cell id[GROUP];

    for (size_t i = 0; i < count; i++) {
        id[i] = tl_cell_text(item[i].id);
        if (tl_case_decode(&c[i], item[i].record) != TL_OK) {
            tl_book_damaged(book, "case", id[i].bytes);
            return;
        }
        if (!item[i].whole)
            tl_book_put_row(book, &id[i], &c[i], item[i].record, item[i].height);
        /* Another program is still storing its leaves, and will not store the same record again. */
        if (book->client != NULL && c[i].last_leaf + 1u > book->next)
            tl_book_pend(book, TL_BOOK_COUNT, &c[i].id);
    }
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        for (size_t i = 0; i < count && (*table)->stand != NULL; i++)
            (*table)->stand(book, &id[i], &c[i]);
}

static void write_all(struct tl_book_batch *batch)
{
    struct tl_casebook *book = batch->book;
    const struct tl_cell range[] = {tl_cell_text(batch->item[0].id),
                                    tl_cell_text(batch->item[batch->count - 1u].id)};
    struct tl_case *cases = tl_mem_new(GROUP, sizeof *cases);

    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->renew != NULL)
            (*table)->renew(book, range);
    TL_BOOK_RUN(book, "DELETE FROM case_pending WHERE task = 0 AND case_id BETWEEN ? AND ?", range);
    for (size_t i = 0; i < batch->count; i += GROUP)
        stand(book, &batch->item[i], batch->count - i < GROUP ? batch->count - i : GROUP, cases);
    for (size_t i = 0; i < batch->count; i++)
        tl_book_drop(batch->item[i].record);
    tl_mem_free(cases);
    batch->count = batch->bytes = 0;
}

static void run(struct tl_book_batch *batch, const char *sql, const char *id)
{
    char day[11];
    const struct tl_cell cells[] = {tl_book_date_cell(day, batch->book->closed_on),
                                    tl_cell_text(id)};

    batch->last[0] = '\0';
    TL_EACH_ROW (row, batch->book->db, sql, cells, 2)
        if (!take_case(batch, row))
            break;
    if (batch->count > 0)
        write_all(batch);
}

/* Cases that are put off leave the table only for the batch's statements. */
bool tl_book_batch_next(struct tl_book_batch *batch)
{
    const uint64_t cases = batch->cases;
    const size_t offs = batch->offs;
    char after[sizeof batch->after];

    memcpy(after, batch->after, sizeof after);
    batch->late = false;
    run(batch, PENDING " p.case_id > ? ORDER BY p.case_id LIMIT 4096", after);
    for (size_t i = offs; i < batch->offs; i++)
        tl_book_pend(batch->book, TL_BOOK_COUNT, &batch->off[i].id);
    return batch->cases != cases;
}

void tl_book_batch_late(struct tl_book_batch *batch, const struct tl_id *id)
{
    tl_book_pend(batch->book, TL_BOOK_COUNT, id); /* another program may have counted it */
    batch->late = true;
    run(batch, PENDING " p.case_id = ?", TL_ID_TEXT(id));
}

void tl_book_batch_fini(struct tl_book_batch *batch)
{
    tl_mem_free(batch->item);
}

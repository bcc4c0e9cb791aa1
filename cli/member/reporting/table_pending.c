/* Table case_pending: see private.h. */
#include "private.h"
#include "table.h"

void tl_book_pend(struct tl_casebook *book, enum tl_book_task task, const struct tl_id *id)
{
    char hex[2 * TL_ID_BYTES + 1];
    struct tl_cell cells[2] = {tl_cell_int(task)};

    tl_hex(hex, tl_bytes(id->b, sizeof id->b));
    cells[1] = tl_cell_text(hex);
    TL_BOOK_RUN(book, "INSERT INTO case_pending (task, case_id) VALUES (?, ?)", cells);
}

void tl_book_pend_uncounted(struct tl_casebook *book)
{
    tl_db_script(book->db,
                 "INSERT INTO case_pending (task, case_id) SELECT 0, case_id FROM case_now"
                 " WHERE party + unplaced <> 0 AND counted_on IS NULL");
}

void tl_book_unpend(struct tl_casebook *book, enum tl_book_task task, const struct tl_cell *id)
{
    const struct tl_cell cells[] = {tl_cell_int(task), *id};

    TL_BOOK_RUN(book, "DELETE FROM case_pending WHERE task = ? AND case_id = ?", cells);
}

const struct tl_table tl_table_pending = {
    /* It has no key, so that its index can wait (indexes.c). */
    .tables = "CREATE TABLE IF NOT EXISTS case_pending (task INTEGER NOT NULL, case_id TEXT NOT"
              " NULL);"};

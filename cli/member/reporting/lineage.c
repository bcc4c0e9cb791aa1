/* Keeps the book's transactions within one history. */
#include "private.h"

#include "table.h"

#include "tl/clock.h"

#define LONG_MS 5000u
/* Each transaction writes most pages of the indexes again.  Well below the minute that others wait.
 */
#define LONG_BULK_WRITE_MS 20000u

void tl_book_read_progress(struct tl_casebook *book)
{
    TL_FIRST_ROW (row, book->db,
                  "SELECT next, entry, author, block_height, block_hash FROM progress", NULL, 0) {
        struct tl_bytes hash = tl_row_bytes(row, "block_hash");

        book->next = (uint64_t)tl_row_int(row, "next");
        book->last = (struct tl_book_last){book->next - 1u, (uint64_t)tl_row_int(row, "entry"),
                                           (uint32_t)tl_row_int(row, "author")};
        book->stored = (struct tl_block_mark){.height = (uint64_t)tl_row_int(row, "block_height")};
        if (hash.len == TL_HASH_BYTES)
            memcpy(book->stored.hash.b, hash.ptr, hash.len);
        else if (book->stored.height != 0)
            tl_db_fail(book->db, TL_ERR_CORRUPT, "its block hash is damaged");
    }
}

/* ---- transactions ---- */

static enum tl_status find(struct tl_casebook *book, const struct tl_block_mark *mark,
                           struct tl_block_mark *tip, struct tl_why *why)
{
    struct tl_history node;
    enum tl_status status = tl_history_find(book->client, mark, &node, why);

    if (status != TL_OK)
        return status;
    if (node.is != TL_HISTORY_SAME)
        return tl_why_set(why, TL_ERR_FORK,
                          "the node does not have block %" PRIu64 " of the book's history;"
                          " do all programs that write this book ask nodes of one history?",
                          mark->height);
    *tip = node.tip;
    return TL_OK;
}

enum tl_status tl_book_confirm(struct tl_casebook *book, struct tl_why *why)
{
    return find(book, &book->seen, &book->seen, why);
}

/* A mark that another program has stored is looked for too, outside the transaction. */
enum tl_status tl_book_begin(struct tl_casebook *book, struct tl_why *why)
{
    for (;;) {
        enum tl_status status = book->client == NULL ? TL_OK : tl_book_confirm(book, why);
        struct tl_block_mark tip;

        if (status != TL_OK)
            return status;
        tl_db_begin(book->db);
        book->began_ms = tl_clock_mono_ms();
        tl_book_read_progress(book);
        status = tl_db_status(book->db, why);
        if (status == TL_OK && (tl_block_mark_eq(&book->stored, &book->checked) ||
                                tl_block_mark_eq(&book->stored, &book->seen)))
            return TL_OK;
        tl_db_rollback(book->db);
        if (status == TL_OK)
            status = find(book, &book->stored, &tip, why);
        if (status != TL_OK)
            return status;
        book->checked = book->stored;
    }
}

bool tl_book_long(const struct tl_casebook *book)
{
    return tl_clock_mono_ms() - book->began_ms >
           (book->records != NULL ? LONG_BULK_WRITE_MS : LONG_MS);
}

enum tl_status tl_book_commit(struct tl_casebook *book, struct tl_why *why)
{
    const struct tl_cell cells[] = {tl_cell_int((int64_t)book->seen.height),
                                    tl_cell_blob(tl_bytes(book->seen.hash.b, TL_HASH_BYTES))};

    TL_BOOK_RUN(book, "UPDATE progress SET block_height = ?, block_hash = ?", cells);
    tl_db_script(book->db, "COMMIT");
    book->checked = book->seen;
    return tl_db_status(book->db, why);
}

/* Keeps the blocks' hashes in the reporting database. */
#include "block_hashes.h"

#include "base/mem.h"
#include "client/block_heads.h"

static struct tl_cell hash_cell(const struct tl_hash *hash)
{
    return tl_cell_blob(tl_bytes(hash->b, sizeof hash->b));
}

static int64_t stored_height(struct tl_casebook *book, const struct tl_hash *hash)
{
    return tl_db_number(book->db, "SELECT height FROM block_hash WHERE hash = ?",
                        TL_VALUES(hash_cell(hash)), 0);
}

/* The height up to which the table has the node's history.  A block's hash covers all before it, so
 * one comparison tells; after a restore of an older backup, the table is filled again. */
static enum tl_status known_height(struct tl_casebook *book, uint64_t tip, uint64_t *known,
                                   struct tl_why *why)
{
    const int64_t last =
        tl_db_number(book->db, "SELECT max(height) FROM block_hash WHERE height <= ?",
                     TL_VALUES((int64_t)tip), 0);
    struct tl_block_head head;
    const enum tl_status status = tl_block_heads(book->client, (uint64_t)last, 1, &head, why);

    *known = status == TL_OK && stored_height(book, &head.hash) == last ? (uint64_t)last : 0;
    return status;
}

enum tl_status tl_book_block_height(struct tl_casebook *book, const struct tl_hash *hash,
                                    uint64_t *height, struct tl_why *why)
{
    struct tl_block_head *head = tl_mem_new(TL_API_PAGE_MAX, sizeof *head);
    uint64_t known = 0;
    uint64_t tip = 0;
    enum tl_status status = tl_block_tip(book->client, &tip, why);

    if (!tl_db_has(book->db, "block_hash")) {
        tl_db_begin(book->db);
        tl_db_script(book->db, "CREATE TABLE IF NOT EXISTS block_hash (height INTEGER PRIMARY KEY,"
                               " hash BLOB NOT NULL);"
                               "CREATE INDEX IF NOT EXISTS block_by_hash ON block_hash (hash)");
        tl_db_script(book->db, "COMMIT");
    }
    if (status == TL_OK)
        status = known_height(book, tip, &known, why);
    while (status == TL_OK && known < tip) {
        const size_t count = tip - known < TL_API_PAGE_MAX ? tip - known : TL_API_PAGE_MAX;

        status = tl_block_heads(book->client, known + 1u, count, head, why);
        if (status != TL_OK)
            break;
        tl_db_begin(book->db);
        for (size_t i = 0; i < count; i++) {
            known++;
            tl_db_put(book->db,
                      "INSERT INTO block_hash (height, hash) VALUES (?, ?) ON CONFLICT (height) DO"
                      " UPDATE SET hash = excluded.hash",
                      TL_VALUES((int64_t)known, hash_cell(&head[i].hash)));
        }
        tl_db_script(book->db, "COMMIT");
        status = tl_casebook_status(book, why);
    }
    tl_mem_free(head);
    *height = (uint64_t)stored_height(book, hash);
    if (*height > tip)
        *height = 0;
    return status == TL_OK ? tl_casebook_status(book, why) : status;
}

/* Stores and finds the notes of entries that took effect. */
#include "private.h"

#include "base/mem.h"

/* `entry` begins with a part of the case's id, so that a batch is looked up in the index's order.
 */
#define CASE_BYTES 6u
#define HASH_BYTES 18u

struct tl_noted_block {
    struct tl_block_mark mark;
    bool is_there;
};

/* False also if the node does not say: the import finds that out by itself. */
static bool look_for(struct tl_client *client, const struct tl_block_mark *mark,
                     struct tl_history *history)
{
    struct tl_why ignored = {0};

    if (tl_history_find(client, mark, history, &ignored) != TL_OK)
        history->is = TL_HISTORY_BEHIND;
    return history->is == TL_HISTORY_SAME;
}

void tl_entry_notes_open(struct tl_entry_notes *notes, struct tl_records *records,
                         struct tl_client *client)
{
    struct tl_history now;

    *notes = (struct tl_entry_notes){0};
    if (tl_db_is_far(records->db) || !look_for(client, &notes->began, &now) || now.rejoining)
        return;
    *notes = (struct tl_entry_notes){.records = records, .client = client, .began = now.tip};
}

/* The cell borrows `key`.  Whether an entry is the same depends on its other reference too.
 * That may have an account number, so the hash is keyed. */
static struct tl_cell key_of(uint8_t key[CASE_BYTES + HASH_BYTES], const struct tl_records *records,
                             const struct tl_batch *batch, size_t index)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "entry note");
    tl_hasher_put(&hasher, tl_bytes(records->key.b, sizeof records->key.b));
    tl_hasher_u64(&hasher, batch->item[index].len);
    tl_hasher_put(&hasher, tl_batch_entry(batch, index));
    tl_hasher_put(&hasher, tl_batch_other_ref(batch, index));
    tl_hasher_done(&hasher, &hash);
    (void)memcpy(key, batch->item[index].case_id.b, CASE_BYTES);
    (void)memcpy(key + CASE_BYTES, hash.b, HASH_BYTES);
    return tl_cell_blob(tl_bytes(key, CASE_BYTES + HASH_BYTES));
}

/* ---- finding ---- */

/* A block above the tip is not asked for, because the node would be given time to get there. */
static bool is_there(struct tl_entry_notes *notes, const struct tl_block_mark *mark)
{
    struct tl_noted_block *block;
    struct tl_history history;

    if (mark->height == 0 || mark->height > notes->began.height)
        return false;
    for (size_t i = 0; i < notes->blocks; i++)
        if (notes->block[i].mark.height == mark->height &&
            tl_block_mark_eq(&notes->block[i].mark, mark))
            return notes->block[i].is_there;
    block = TL_APPENDED(notes->block, notes->blocks, notes->cap);
    *block = (struct tl_noted_block){*mark, look_for(notes->client, mark, &history)};
    notes->silent = history.is == TL_HISTORY_BEHIND;
    return block->is_there;
}

enum tl_status tl_entry_notes_find(struct tl_entry_notes *notes, struct tl_batch *batch,
                                   const uint32_t *by_case, struct tl_why *why)
{
    struct tl_db *db;

    if (notes->records == NULL)
        return TL_OK;
    db = notes->records->db;
    tl_db_snapshot(db);
    for (size_t i = 0; i < batch->count && !notes->silent; i++) {
        uint8_t key[CASE_BYTES + HASH_BYTES];
        struct tl_block_mark mark = {0};
        struct tl_cell cell;

        if (batch->item[by_case[i]].known != TL_BATCH_ON_LEDGER)
            continue;
        cell = key_of(key, notes->records, batch, by_case[i]);
        TL_FIRST_ROW (row, db, "SELECT block_height, block_hash FROM entry_note WHERE entry = ?",
                      &cell, 1)
            if (tl_row_bytes(row, "block_hash").len == TL_HASH_BYTES) {
                mark.height = (uint64_t)tl_row_int(row, "block_height");
                (void)memcpy(mark.hash.b, tl_row_bytes(row, "block_hash").ptr, TL_HASH_BYTES);
            }
        if (is_there(notes, &mark))
            batch->item[by_case[i]].effect = TL_BATCH_NOTED;
    }
    tl_db_rollback(db);
    return tl_db_status(db, why);
}

/* ---- keeping ---- */

static bool any_seen(const struct tl_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++)
        if (batch->item[i].effect == TL_BATCH_SEEN)
            return true;
    return false;
}

enum tl_status tl_entry_notes_keep(struct tl_entry_notes *notes, const struct tl_batch *batch,
                                   uint64_t height, struct tl_why *why)
{
    struct tl_history now;
    uint32_t *by_case;

    if (notes->records == NULL || !any_seen(batch) ||
        !look_for(notes->client, &notes->began, &now) || now.tip.height < height)
        return TL_OK;
    by_case = tl_batch_by_case(batch);
    tl_db_begin(notes->records->db);
    for (size_t i = 0; i < batch->count; i++) {
        uint8_t key[CASE_BYTES + HASH_BYTES];

        if (batch->item[by_case[i]].effect == TL_BATCH_SEEN)
            tl_db_put(notes->records->db,
                      "INSERT INTO entry_note VALUES (?, ?, ?) ON CONFLICT (entry) DO UPDATE SET"
                      " block_height = excluded.block_height, block_hash = excluded.block_hash",
                      TL_VALUES(key_of(key, notes->records, batch, by_case[i]),
                                (int64_t)now.tip.height,
                                tl_cell_blob(tl_bytes(now.tip.hash.b, TL_HASH_BYTES))));
    }
    tl_mem_free(by_case);
    return tl_records_commit(notes->records->db, why);
}

void tl_entry_notes_free(struct tl_entry_notes *notes)
{
    tl_mem_free(notes->block);
}

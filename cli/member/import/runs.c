/* Stores runs and the hashes of their entries. */
#include "runs.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "db/db_load.h"

#include "tl/basics.h"

#include <sys/stat.h>

bool tl_run_hash_file(struct tl_hash *out, const char *path)
{
    uint8_t block[16384];
    struct tl_hasher hasher;
    struct stat about;
    FILE *file;
    size_t len;
    bool whole;

    if (stat(path, &about) != 0 || !S_ISREG(about.st_mode) || (file = fopen(path, "rb")) == NULL)
        return false;
    tl_hasher_init(&hasher);
    do {
        len = fread(block, 1, sizeof block, file);
        tl_hasher_put(&hasher, tl_bytes(block, len));
    } while (len == sizeof block);
    tl_hasher_done(&hasher, out);
    whole = ferror(file) == 0;
    (void)fclose(file);
    return whole;
}

/* A list that is reconciled again only completes its run.  An import that is repeated has new
 * entries only by another mapping, and those are a run of their own. */
static int64_t continued(const struct tl_import_run *run, const struct tl_cell cells[4])
{
    if (strcmp(run->kind, TL_RUN_IMPORT) == 0)
        return tl_db_number(run->records->db,
                            "SELECT number FROM run WHERE kind = ? AND source = ? AND file_hash = ?"
                            " AND state = '" TL_RUN_UNFINISHED "'",
                            cells, 3, 0);
    return tl_db_number(
        run->records->db,
        "SELECT number FROM (SELECT * FROM run WHERE kind = ? AND source = ? AND " TL_RUN_STANDS
        " ORDER BY number DESC LIMIT 1) AS newest"
        " WHERE file_hash = ? AND list_on = ?",
        cells, 4, 0);
}

void tl_run_begin(struct tl_import_run *run)
{
    const char *name = tl_file_name(run->path);
    struct tl_cell cells[] = {tl_cell_text(run->kind),
                              tl_cell_text(run->source),
                              tl_cell_blob(tl_bytes(run->file_hash.b, TL_HASH_BYTES)),
                              run->list_on != TL_DATE_NONE ? tl_cell_int(run->list_on)
                                                           : tl_cell_text(NULL),
                              tl_cell_text(tl_utf8_ok(tl_bytes_str(name)) ? name : "?"),
                              tl_cell_int(tl_now_s()),
                              tl_cell_int(0)};

    run->number = continued(run, cells);
    if (run->number != 0)
        return;
    run->number =
        tl_db_number(run->records->db, "SELECT coalesce(max(number), 0) + 1 FROM run", NULL, 0, 1);
    cells[6] = tl_cell_int(run->number);
    tl_db_put(run->records->db,
              "INSERT INTO run (kind, source, file_hash, list_on, file, began_s, number, state)"
              " VALUES (?, ?, ?, ?, ?, ?, ?, '" TL_RUN_UNFINISHED "')",
              cells, TL_COUNT(cells));
}

static void note_entry(const struct tl_import_run *run, const struct tl_batch_item *item,
                       struct tl_bytes entry)
{
    struct tl_hash hash;

    tl_hash_plain(&hash, entry);
    tl_db_put(run->records->db,
              "INSERT INTO run_entry VALUES (?, ?, ?, ?) ON CONFLICT (hash) DO UPDATE"
              " SET run = excluded.run",
              TL_VALUES(tl_cell_blob(tl_bytes(hash.b, TL_HASH_BYTES)), run->number,
                        TL_ID_TEXT(&item->case_id), tl_cell_int(item->type)));
}

/* The new entries in the order of the table's key: the start of each one's hash, above its index.
 */
static uint64_t *new_by_hash(const struct tl_batch *batch, size_t *count)
{
    uint64_t *turn = tl_mem_new(batch->count, sizeof *turn);
    struct tl_hash hash;

    *count = 0;
    for (uint32_t i = 0; i < batch->count; i++) {
        if (batch->item[i].known != 0)
            continue;
        tl_hash_plain(&hash, tl_batch_entry(batch, i));
        turn[(*count)++] = (uint64_t)tl_get_u32be(hash.b) << 32 | i;
    }
    TL_SORT(turn, *count, tl_u64_order);
    return turn;
}

enum tl_status tl_run_note(struct tl_import_run *run, const struct tl_batch *batch,
                           struct tl_why *why)
{
    size_t count;
    uint64_t *turn = new_by_hash(batch, &count);
    struct tl_db_load load;

    tl_db_begin(run->records->db);
    if (count > 0 && run->number == 0)
        tl_run_begin(run);
    load = tl_db_load_begin(run->records->db, "run_entry", count);
    for (size_t k = 0; k < count; k++)
        note_entry(run, &batch->item[(uint32_t)turn[k]], tl_batch_entry(batch, (uint32_t)turn[k]));
    tl_mem_free(turn);
    tl_db_load_end(&load);
    return tl_why_wrap(why, tl_records_commit(run->records->db, why),
                       "cannot note the run in the member's records");
}

enum tl_status tl_run_end(const struct tl_import_run *run, struct tl_why *why)
{
    tl_db_put(
        run->records->db,
        "UPDATE run SET state = '" TL_RUN_RECORDED "' WHERE kind = ? AND source = ?"
        " AND file_hash = ? AND state = '" TL_RUN_UNFINISHED "'",
        TL_VALUES(run->kind, run->source, tl_cell_blob(tl_bytes(run->file_hash.b, TL_HASH_BYTES))));
    return tl_db_status(run->records->db, why);
}

int64_t tl_runs_unfinished(struct tl_records *records)
{
    return tl_db_number(records->db,
                        "SELECT coalesce(max(number), 0) FROM run WHERE state = '" TL_RUN_UNFINISHED
                        "' AND number IN"
                        " (SELECT max(number) FROM run GROUP BY kind, source)",
                        NULL, 0, 0);
}

enum tl_status tl_run_mark(struct tl_records *records, int64_t number, const char *state,
                           struct tl_why *why)
{
    tl_db_put(records->db, "UPDATE run SET state = ? WHERE number = ?", TL_VALUES(state, number));
    return tl_db_status(records->db, why);
}

bool tl_runs_have_listed(struct tl_records *records, const struct tl_cell *case_id)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM list_case WHERE case_id = ? AND EXISTS (SELECT 1 FROM run"
                        " WHERE kind = '" TL_RUN_RECONCILE "' AND " TL_RUN_STANDS ")",
                        case_id, 1, 0) != 0;
}

/* Brings each part of the records to the version that this program uses. */
#include "records.h"

#include "base/mem.h"

/* The database keeps each script, so that a copy needs no knowledge of the parts. */
static const char steps[] = "CREATE TABLE IF NOT EXISTS step (part TEXT NOT NULL, number INTEGER"
                            " NOT NULL, script TEXT NOT NULL, PRIMARY KEY (part, number))";

/* `cells` are the part, the number and the script. */
static void step_once(struct tl_db *db, const struct tl_cell cells[3])
{
    char *script = tl_mem_copy((const char *)cells[2].bytes.ptr, cells[2].bytes.len);

    tl_db_begin(db);
    if (!tl_db_has(db, "step"))
        tl_db_script(db, steps);
    if (tl_db_run(db, "INSERT INTO step VALUES (?, ?, ?) ON CONFLICT DO NOTHING", cells, 3) == 1)
        tl_db_script(db, script);
    tl_db_script(db, "COMMIT");
    tl_db_rollback(db);
    tl_mem_free(script);
}

enum tl_status tl_records_need(struct tl_records *records, const struct tl_records_part *part,
                               struct tl_why *why)
{
    struct tl_db *db = records->db;
    const struct tl_cell name = tl_cell_text(part->name);
    const size_t version =
        tl_db_has(db, "step")
            ? (size_t)tl_db_number(db, "SELECT count(*) FROM step WHERE part = ?", &name, 1, 0)
            : 0;

    if (version > part->steps)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "a later release has changed the member's records; upgrade this program");
    for (size_t at = version; at < part->steps; at++)
        step_once(db,
                  (struct tl_cell[]){name, tl_cell_int((int64_t)at), tl_cell_text(part->step[at])});
    return tl_db_status(db, why);
}

void tl_records_follow(struct tl_db *to, struct tl_db *from)
{
    TL_EACH_ROW (row, from, "SELECT part, number, script FROM step ORDER BY part, number", NULL, 0)
        step_once(to, row->cell);
}

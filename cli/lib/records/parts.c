/* Brings each part of the records to the version that this program uses. */
#include "records.h"

static int64_t version_of(struct tl_db *db, const struct tl_cell *name)
{
    return tl_db_has(db, "part")
               ? tl_db_number(db, "SELECT version FROM part WHERE name = ?", name, 1, 0)
               : 0;
}

enum tl_status tl_records_need(struct tl_records *records, const struct tl_records_part *part,
                               struct tl_why *why)
{
    struct tl_db *db = records->db;
    const struct tl_cell cells[] = {tl_cell_text(part->name), tl_cell_int((int64_t)part->steps)};
    int64_t version = version_of(db, cells);

    if (version < (int64_t)part->steps) {
        tl_db_begin(db);
        tl_db_script(db, "CREATE TABLE IF NOT EXISTS part (name TEXT PRIMARY KEY,"
                         " version INTEGER NOT NULL)");
        version = version_of(db, cells);
        for (int64_t at = version; at >= 0 && at < (int64_t)part->steps; at++)
            tl_db_script(db, part->step[at]);
        tl_db_put(db,
                  "INSERT INTO part VALUES (?, ?) ON CONFLICT (name) DO UPDATE"
                  " SET version = excluded.version WHERE part.version < excluded.version",
                  cells, 2);
        tl_db_script(db, "COMMIT");
        tl_db_rollback(db);
    }
    if (version > (int64_t)part->steps)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "a later release has changed the member's records; upgrade this program");
    return tl_db_status(db, why);
}

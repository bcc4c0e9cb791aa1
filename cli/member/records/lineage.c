/* Keeps the id and the count that a witness compares. */
#include "lineage.h"

struct tl_lineage tl_lineage_read(struct tl_db *db, const char *id)
{
    struct tl_lineage found = {.anchor = 0};

    TL_FIRST_ROW (
        row, db,
        "SELECT l.id, l.writes, l.anchor, coalesce(a.anchor, -1) AS in_file FROM lineage l"
        " LEFT JOIN lineage_anchor a ON a.id = l.id WHERE l.id >= ? AND l.id <= ?"
        " ORDER BY l.id LIMIT 1",
        TL_VALUES(id, id[0] != '\0' ? id : "g")) {
        TL_ROW_COPY(found.mark.id, row, "id");
        found.mark.count = (uint64_t)tl_row_int(row, "writes");
        found.anchor = (uint64_t)tl_row_int(row, "anchor");
        found.mixed = tl_row_int(row, "in_file") != tl_row_int(row, "anchor");
    }
    return found;
}

bool tl_lineage_exists(struct tl_db *db)
{
    return tl_db_has(db, "lineage") && tl_db_any(db, "lineage");
}

enum tl_status tl_lineage_begin(struct tl_records *records, bool anew, struct tl_why *why)
{
    struct tl_db *db = records->db;
    char id[2u * 8 + 1u];

    if ((!anew && tl_lineage_read(db, "").mark.id[0] != '\0'))
        return TL_OK;
    tl_random_hex(id, 8);
    tl_db_begin(db);
    if (anew)
        tl_db_script(db, "DELETE FROM lineage; DELETE FROM lineage_anchor");
    if (tl_db_number(db, "SELECT count(*) FROM lineage", NULL, 0, 0) == 0) {
        tl_db_put(db, "INSERT INTO lineage VALUES (?, 1, 0)", TL_VALUES(id));
        tl_db_put(db, "INSERT INTO lineage_anchor VALUES (?, 0)", TL_VALUES(id));
    }
    return tl_records_commit(db, why);
}

void tl_lineage_count(struct tl_db *db)
{
    tl_db_put(db, "UPDATE lineage SET writes = writes + 1", NULL, 0);
}

enum tl_status tl_lineage_anchor(struct tl_db *db, struct tl_why *why)
{
    enum tl_status status;

    tl_db_begin(db);
    tl_db_script(db, "UPDATE lineage SET anchor = writes + 1;" /* the commit counts itself */
                     "UPDATE lineage_anchor SET anchor = (SELECT l.anchor FROM lineage l WHERE"
                     " l.id = lineage_anchor.id)");
    status = tl_records_commit(db, why);
    if (status == TL_OK && !tl_db_is_far(db))
        tl_db_script(db, "PRAGMA wal_checkpoint(PASSIVE)");
    return status == TL_OK ? tl_db_status(db, why) : status;
}

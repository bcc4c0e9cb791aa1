/* Makes the tables of exports, fills them from release 0.2.0, and erases in them. */
#include "exported.h"

#include "copy.h"

/* Two users may have exported the same letter; the one who has its result knows more. */
void tl_exported_take(struct tl_records *records, struct tl_db *old)
{
    if (tl_db_has(old, "given")) {
        tl_records_copy_rows(records->db, "given", old, "SELECT * FROM given ORDER BY rowid");
        TL_EACH_ROW (row, old, "SELECT result, reference, leaf FROM given WHERE result IS NOT NULL",
                     NULL, 0)
            tl_db_put(
                records->db,
                "UPDATE given SET result = ? WHERE reference = ? AND leaf = ? AND result IS NULL",
                row->cell, row->count);
    }
    if (tl_db_has(old, "given_mark"))
        tl_records_copy_rows(records->db, "given_mark", old, "SELECT * FROM given_mark");
    if (tl_db_has(old, "given_sent"))
        tl_records_copy_rows(records->db, "given_sent", old, "SELECT * FROM given_sent");
}

/* The marks are short hashes of a letter's content and address. */
void tl_exported_erase(struct tl_records *records, const struct tl_id *id)
{
    tl_db_put(records->db, "UPDATE given_mark SET said = 0, address = 0 WHERE case_id = ?",
              TL_VALUES(tl_cell_blob(tl_bytes(id->b, TL_ID_BYTES))));
}

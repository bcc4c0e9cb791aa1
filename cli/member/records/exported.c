/* Makes the tables of exports, fills them from release 0.2.0, and erases in them. */
#include "exported.h"

#include "copy.h"

/* Days count from 1970; `made_day` is by the machine's clock.
 *
 * given_claim has a row for each row of `given`, except those of release 0.2.0.  `claimed` and
 * `changed` are ticks: when the row was last claimed, and last written.  `held`: its export has not
 * ended.  `taker`: whose export last finished with it. */
static const char *const steps[] = {
    "CREATE TABLE IF NOT EXISTS given (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
    " way TEXT NOT NULL, given_on TEXT NOT NULL, place INTEGER, entry BLOB NOT NULL, result TEXT,"
    " PRIMARY KEY (reference, leaf));"
    "CREATE INDEX IF NOT EXISTS given_leaf ON given (leaf);"
    "CREATE TABLE IF NOT EXISTS given_mark (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
    " case_id BLOB NOT NULL, said INTEGER NOT NULL, address INTEGER NOT NULL,"
    " made_day INTEGER NOT NULL, written INTEGER NOT NULL, PRIMARY KEY (reference, leaf));"
    "CREATE INDEX IF NOT EXISTS given_mark_case ON given_mark (case_id);"
    "CREATE TABLE IF NOT EXISTS given_sent (reference TEXT PRIMARY KEY, day INTEGER NOT NULL);"
    "CREATE TABLE given_claim (reference TEXT NOT NULL, leaf INTEGER NOT NULL,"
    " step INTEGER NOT NULL, claimed INTEGER NOT NULL, changed INTEGER NOT NULL,"
    " held INTEGER NOT NULL, taker INTEGER NOT NULL, PRIMARY KEY (reference, leaf));"
    "CREATE INDEX given_claim_changed ON given_claim (changed);"};
static const struct tl_records_part part = {"exports", steps, TL_COUNT(steps)};

enum tl_status tl_exported_need(struct tl_records *records, struct tl_why *why)
{
    return tl_records_need(records, &part, why);
}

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

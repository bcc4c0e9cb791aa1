/* Compares the journal with a backup's, and hands the difference to the sender again. */
#include "reposts.h"

#include "address_token.h"

#include "tables/tables.h"

struct repost_comparison {
    struct tl_db *db;
    struct tl_db *other;
};

static void add(const struct repost_comparison *c, const struct tl_cell *message, bool result)
{
    tl_db_put(c->db, "INSERT INTO repost VALUES (?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(*message, result));
}

/* A failure to read must not commit half of the rows. */
static enum tl_status end(const struct repost_comparison *c, struct tl_why *why)
{
    struct tl_why cause = {0};
    const enum tl_status status = tl_db_status(c->other, &cause);

    if (status != TL_OK)
        tl_db_fail(c->db, status, "%s", cause.text);
    return tl_records_commit(c->db, why);
}

enum tl_status tl_reposts_note(struct tl_records *records, const char *path, struct tl_why *why)
{
    struct repost_comparison c = {.db = records->db};
    enum tl_status status;

    status = tl_db_open(&c.other, path, why);
    if (status == TL_OK)
        status = tl_tables_upgrade(c.other, why);
    if (status != TL_OK) {
        tl_db_close(c.other);
        return status;
    }
    tl_db_begin(c.db);
    TL_EACH_ROW (row, c.db, "SELECT id, recorded FROM message WHERE recorded = state", NULL, 0)
        if (tl_db_number(c.other, "SELECT 1 FROM message WHERE id = ? AND recorded = ?", row->cell,
                         2, 0) == 0)
            add(&c, tl_row_cell(row, "id"), true);
    TL_EACH_ROW (
        row, c.db,
        "SELECT id, message FROM inbound WHERE kind = ? AND recorded = 1 AND message <> ''",
        TL_VALUES(TL_STORED_OPT_OUT))
        if (tl_db_number(c.other, "SELECT recorded FROM inbound WHERE id = ?", row->cell, 1, 0) ==
            0)
            add(&c, tl_row_cell(row, "message"), false);
    status = end(&c, why);
    tl_db_close(c.other);
    return status;
}

bool tl_reposts_wait(struct tl_records *records)
{
    return tl_db_any(records->db, "repost");
}

enum tl_status tl_reposts_release(struct tl_records *records, struct tl_db *book,
                                  struct tl_why *why)
{
    struct repost_comparison c = {.db = records->db, .other = book};

    tl_db_begin(c.db);
    TL_EACH_ROW (
        row, c.db,
        "SELECT m.id, m.case_id, r.result FROM repost r JOIN message m ON m.id = r.message", NULL,
        0) {
        if (tl_db_number(c.other, "SELECT 1 FROM case_now WHERE case_id = ?",
                         tl_row_cell(row, "case_id"), 1, 0) == 0)
            continue;
        if (tl_row_int(row, "result") != 0)
            tl_db_put(
                c.db,
                "UPDATE message SET recorded = '' WHERE id = ? AND state IN ('sent', 'bounced',"
                " 'undelivered')",
                row->cell, 1);
        tl_db_put(c.db, "UPDATE inbound SET recorded = 0 WHERE message = ? AND kind = ?",
                  TL_VALUES(*tl_row_cell(row, "id"), TL_STORED_OPT_OUT));
        tl_db_put(c.db, "DELETE FROM repost WHERE message = ?", row->cell, 1);
    }
    return end(&c, why);
}

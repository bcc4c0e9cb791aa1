/* Keeps the times of restores in the member's records. */
#include "restores.h"

#include "security_log.h"

#include "base/moment.h"
#include "base/today.h"
#include "tables/tables.h"

#include "tl/basics.h"

#define UNKNOWN_DAYS 30
#define LEDGER_KEPT  "ledger kept" /* a row beside the steps of a restore */

/* The records lack later revocations, so no link of theirs can be trusted.  An ended link still
 * opts out, and offers a new one. */
void tl_restores_end_links(struct tl_records *records)
{
    tl_db_script(records->db, "UPDATE debtor_link SET ends_s = 0 WHERE ends_s <> 0");
    tl_db_script(records->db, "DELETE FROM debtor_session");
}

enum tl_status tl_restores_add(struct tl_records *records, struct tl_why *why)
{
    const int64_t now_s = tl_now_s();

    tl_restores_end_links(records);
    tl_db_put(records->db, "INSERT INTO given_restore VALUES (?) ON CONFLICT DO NOTHING",
              TL_VALUES(now_s));
    tl_db_put(records->db, "DELETE FROM restore_step WHERE restore = ?",
              TL_VALUES(tl_restores_count(records)));
    tl_db_put(records->db, "INSERT INTO restore_step VALUES (?, ?, ?, '')",
              TL_VALUES(tl_restores_count(records), TL_RESTORE_BEGUN, now_s));
    tl_security_event_add(records->db, &(struct tl_actor){.name = ""},
                          (struct tl_security_event){"restored", "the member's records"});
    return tl_db_status(records->db, why);
}

enum tl_status tl_restores_note(const char *path, struct tl_why *why)
{
    struct tl_records records = {.db = NULL};
    enum tl_status status = tl_db_open(&records.db, path, why);

    if (status == TL_OK) /* a backup is migrated like any other records */
        status = tl_tables_upgrade(records.db, why);
    if (status == TL_OK)
        status = tl_restores_add(&records, why);
    tl_db_close(records.db);
    return status;
}

enum tl_status tl_restores_point_note(const char *path, struct tl_restore_point point,
                                      struct tl_why *why)
{
    struct tl_db *db = NULL;
    enum tl_status status = tl_db_open(&db, path, why);

    if (status == TL_OK) {
        tl_db_put(
            db, "INSERT OR REPLACE INTO restore_point SELECT max(time_s), ?, ? FROM given_restore",
            TL_VALUES(point.reached_s, point.log_size));
        status = tl_db_status(db, why);
    }
    tl_db_close(db);
    return status;
}

void tl_restores_ledger_keep(struct tl_records *records)
{
    tl_db_put(records->db, "INSERT INTO restore_step VALUES (?, ?, ?, '')",
              TL_VALUES(tl_restores_count(records), LEDGER_KEPT, tl_now_s()));
}

bool tl_restores_ledger_is_kept(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT 1 FROM restore_step WHERE restore = ? AND step = ?",
                        TL_VALUES(tl_restores_count(records), LEDGER_KEPT), 0) != 0;
}

struct tl_restore_point tl_restores_after(struct tl_records *records, int64_t time_s)
{
    struct tl_restore_point all = {0};

    TL_EACH_ROW (row, records->db,
                 "SELECT r.time_s, coalesce(p.reached_s, 0) AS reached_s, coalesce(p.log_size, 0)"
                 " AS log_size FROM given_restore r LEFT JOIN restore_point p ON p.time_s ="
                 " r.time_s WHERE r.time_s > ? OR r.time_s = (SELECT max(time_s) FROM"
                 " given_restore) ORDER BY r.time_s",
                 TL_VALUES(time_s)) {
        const int64_t reached_s = tl_row_int(row, "reached_s");
        const int64_t log_size = tl_row_int(row, "log_size");

        if (all.time_s == 0 || (reached_s != 0 && reached_s < all.reached_s))
            all.reached_s = reached_s;
        if (all.log_size == 0 || (log_size != 0 && log_size < all.log_size))
            all.log_size = log_size;
        all.time_s = tl_row_int(row, "time_s");
    }
    return all;
}

struct tl_restore_point tl_restores_point(struct tl_records *records)
{
    return tl_restores_after(records, INT64_MAX);
}

const char *tl_restores_period(char out[TL_RESTORE_PERIOD_TEXT], struct tl_restore_point point)
{
    char from[TL_MOMENT_TEXT];
    char to[TL_MOMENT_TEXT];

    tl_moment_text(from, point.reached_s, 0);
    tl_moment_text(to, point.time_s, 0);
    if (point.reached_s != 0)
        TL_FORMAT_INTO(out, TL_RESTORE_PERIOD_TEXT, "between %.10s %.5s and %.10s %.5s UTC", from,
                       from + 11, to, to + 11);
    else
        TL_FORMAT_INTO(out, TL_RESTORE_PERIOD_TEXT, "between the backup and %.10s %.5s UTC", to,
                       to + 11);
    return out;
}

enum tl_status tl_restores_last(struct tl_records *records, int64_t *time_s, struct tl_why *why)
{
    *time_s =
        tl_db_number(records->db, "SELECT coalesce(max(time_s), 0) FROM given_restore", NULL, 0, 0);
    return tl_db_status(records->db, why);
}

int64_t tl_restores_count(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT count(*) FROM given_restore", NULL, 0, 0);
}

int64_t tl_restores_unknown_since(struct tl_records *records)
{
    int64_t time_s = 0;

    return tl_restores_last(records, &time_s, NULL) == TL_OK && time_s != 0
               ? time_s - (int64_t)UNKNOWN_DAYS * 86400
               : 0;
}

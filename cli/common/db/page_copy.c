/* The adapter to SQLite's backup API. */
#include "page_copy.h"

#include "tl/basics.h"

#include <sqlite3.h>

#define WAIT_MS 30000

static int copy_all(sqlite3 *to, sqlite3 *from)
{
    sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");
    const int code = backup != NULL ? sqlite3_backup_step(backup, -1) : sqlite3_errcode(to);

    (void)sqlite3_backup_finish(backup);
    return code == SQLITE_DONE ? SQLITE_OK : code;
}

static int empty(sqlite3 *db, const char *table)
{
    if (sqlite3_table_column_metadata(db, "main", table, NULL, NULL, NULL, NULL, NULL, NULL) !=
        SQLITE_OK)
        return SQLITE_OK;
    TL_TEXT(sql, "PRAGMA secure_delete = ON; DELETE FROM %s", table);
    return sqlite3_exec(db, sql, NULL, NULL, NULL);
}

enum tl_status tl_db_copy_pages(struct tl_page_copy copy, struct tl_why *why)
{
    sqlite3 *from = NULL;
    sqlite3 *to = NULL;
    int code = sqlite3_open_v2(copy.from, &from, SQLITE_OPEN_READWRITE, NULL);

    if (code == SQLITE_OK)
        code = sqlite3_busy_timeout(from, WAIT_MS);
    if (code == SQLITE_OK)
        code = sqlite3_open_v2(copy.to, &to, SQLITE_OPEN_READWRITE, NULL);
    if (code == SQLITE_OK) /* the copy is read once, and then removed */
        code = sqlite3_exec(to, "PRAGMA synchronous = OFF; PRAGMA journal_mode = OFF", NULL, NULL,
                            NULL);
    if (code == SQLITE_OK)
        code = copy_all(to, from);
    if (code == SQLITE_OK)
        code = empty(to, copy.emptied);
    (void)sqlite3_close(from);
    (void)sqlite3_close(to);
    return code == SQLITE_OK ? TL_OK
                             : tl_why_set(why, code == SQLITE_CORRUPT ? TL_ERR_CORRUPT : TL_ERR_IO,
                                          "%s", sqlite3_errstr(code));
}

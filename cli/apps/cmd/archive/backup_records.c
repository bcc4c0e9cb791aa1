/* Remembers which records a member had.  See private.h. */
#include "private.h"

#include "records/lineage.h"
#include "workspace/recovery.h"

enum tl_status tl_backup_records_name(struct tl_backup_records *out, const char *copy,
                                      bool of_server, struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_db_open(&db, copy, why);

    if (status != TL_OK)
        return status;
    if (tl_db_has(db, "about"))
        TL_FIRST_ROW (row, db, "SELECT ? || id FROM about",
                      TL_VALUES(of_server ? "server " : "file "))
            TL_FORMAT(out->line, "%.*s\n", (int)row->cell[0].bytes.len,
                      (const char *)row->cell[0].bytes.ptr);
    if (out->known.id[0] != '\0' && tl_lineage_exists(db)) {
        const struct tl_lineage found = tl_lineage_read(db, out->known.id);

        out->current = out->current || (!found.mixed && found.mark.count >= out->known.count);
    }
    status = tl_db_status(db, why);
    tl_db_close(db);
    return status;
}

/* A file's records get a new id when they move to a server. */
static bool continues(const char *now, const char *before)
{
    return strcmp(now, before) == 0 ||
           (strncmp(before, "file ", 5) == 0 && strncmp(now, "server ", 7) == 0);
}

bool tl_backup_records_lost(const struct tl_backup_records *now, const char *dir)
{
    struct tl_file_bytes before = {0};
    bool lost;
    TL_TEXT(path, "%s/" TL_RECORDS_BACKED_UP, dir);

    if (now->known.id[0] != '\0' && !now->current)
        return true;
    if (!tl_file_exists(path))
        return false;
    lost = tl_file_read(path, sizeof now->line, &before, NULL) != TL_OK ||
           !continues(now->line, before.text);
    tl_file_bytes_free(&before);
    return lost;
}

enum tl_status tl_backup_records_note(const struct tl_backup_records *now, const char *dir,
                                      struct tl_why *why)
{
    if (now->line[0] == '\0')
        return TL_OK;
    TL_TEXT(path, "%s/" TL_RECORDS_BACKED_UP, dir);
    return tl_file_write(path, tl_bytes_str(now->line), TL_FILE_SECRET, why);
}

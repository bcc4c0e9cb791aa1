/* Copies each reporting database at one moment.  See private.h. */
#include "private.h"

#include "base/path.h"
#include "base/tree.h"
#include "call/say.h"
#include "records/books.h"
#include "records/records.h"

#include "tl/keys.h"
#include "tl/records_place.h"
#include "tl/store_rocksdb.h"

#include <errno.h>
#include <fnmatch.h>

#define COPY_NAME "backup.db"

bool tl_backup_is_book(const char *entry)
{
    return fnmatch(TL_RECORDS_FOLDER "/book-*.db", entry, FNM_PATHNAME) == 0;
}

enum tl_status tl_backup_is_pruned(const char *data, bool *pruned, struct tl_why *why)
{
    const struct tl_key key = tl_key_single(TL_KEY_KEPT);
    struct tl_store *store;
    struct tl_bytes kept;
    enum tl_status status = tl_store_rocksdb_open(&store, data, TL_STORE_READ_ONLY, why);

    if (status != TL_OK)
        return status;
    status = tl_store_get(store, tl_key_bytes(&key), &kept);
    *pruned = status == TL_OK;
    status = *pruned || status == TL_ERR_NOT_FOUND
                 ? TL_OK
                 : tl_why_set(why, status, "%s", tl_store_rocksdb_fault(store));
    tl_store_rocksdb_close(store);
    return status;
}

static enum tl_status drop_names(const char *path, struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_db_open(&db, path, why);

    if (status == TL_OK) {
        tl_db_make(db);
        if (tl_db_has(db, "name"))
            tl_db_script(db, "DELETE FROM name");
        tl_books_drop_figures(db);
        status = tl_records_scrub(db, why);
    }
    tl_db_close(db);
    return status;
}

/* `to` is an empty file. */
static enum tl_status copy_book(const char *from, const char *to, struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_db_open(&db, from, why);

    if (status == TL_OK) {
        tl_db_put(db, "VACUUM INTO ?", TL_VALUES(to));
        status = tl_db_status(db, why);
    }
    tl_db_close(db);
    return status == TL_OK ? drop_names(to, why) : status;
}

static enum tl_status add_if_book(struct tl_backup_writer *writer, const char *folder,
                                  const char *name, uint64_t *files, struct tl_why *why)
{
    char entry[TL_PATH_MAX];
    char book[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_path_join(entry, sizeof entry, TL_RECORDS_FOLDER, name) ||
        !tl_books_path(book, folder, name))
        return TL_OK;
    TL_PATH(copy, folder, COPY_NAME);
    status = tl_records_remove(copy, why);
    if (status == TL_OK)
        status = tl_records_file_make(folder, COPY_NAME, why);
    if (status == TL_OK)
        status = copy_book(book, copy, why);
    if (status == TL_OK) {
        ++*files;
        status = tl_backup_add(writer, entry, copy, why);
    } else if (status == TL_ERR_CORRUPT || status == TL_ERR_ENCODING) {
        tl_warning("the backup lacks the reporting database '%s': %s", book, why->text);
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    if (status == TL_OK)
        return tl_records_remove(copy, why);
    (void)(tl_records_remove(copy, NULL) == TL_OK);
    return tl_why_wrap(why, status, "cannot copy \"%s\"", book);
}

enum tl_status tl_backup_books_add(struct tl_backup_writer *writer, const char *dir,
                                   const char *data, uint64_t *files, struct tl_why *why)
{
    bool pruned = false;
    enum tl_status status = tl_backup_is_pruned(data, &pruned, why);

    if (status != TL_OK || !pruned)
        return status;
    TL_PATH(folder, dir, TL_RECORDS_FOLDER);
    TL_EACH_FILE_IF_ANY (file, folder, &status, why)
        status = add_if_book(writer, folder, file.name, files, why);
    return status;
}

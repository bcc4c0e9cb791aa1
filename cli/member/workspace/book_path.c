/* Finds the reporting database of a key's sight, and makes it from an earlier one if it is new.
 *
 * A node that has pruned could not rebuild it.  Earlier ones are those of single keys, as releases
 * up to 0.4.0 kept them, and that of a sole member. */
#define _DEFAULT_SOURCE /* flock */
#include "inside.h"

#include "client/names.h"
#include "records/books.h"
#include "reporting/sight.h"

#include "tl/check.h"

#include <dirent.h>
#include <sys/file.h>
#include <unistd.h>

/* Enough of the ledger's and the owner's id to tell files apart; the database holds all of both. */
#define NAME_BYTES 8u

struct book_folder {
    struct tl_workspace *ws;
    const struct tl_genesis *names;
    const char *path;
    DIR *list; /* locked */
};

struct book_file {
    char name[4u * NAME_BYTES + 16u];
    char path[TL_PATH_MAX];
};

static struct book_file file_of(const struct book_folder *f, struct tl_pubkey owner)
{
    char ledger[2 * NAME_BYTES + 1];
    char id[2 * NAME_BYTES + 1];
    struct book_file file;

    tl_hex(ledger, tl_bytes(f->ws->genesis.chain_id.b, NAME_BYTES));
    tl_hex(id, tl_bytes(owner.b, NAME_BYTES));
    TL_FORMAT(file.name, "book-%s-%s.db", ledger, id);
    TL_CHECK(tl_path_join(file.path, sizeof file.path, f->path, file.name));
    return file;
}

static bool is_same(struct tl_pubkey a, struct tl_pubkey b)
{
    return memcmp(a.b, b.b, sizeof a.b) == 0;
}

static struct tl_pubkey sole_of(const struct book_folder *f)
{
    return tl_sight_id(TL_SIGHT_SOLE, f->ws->key.member);
}

/* ---- earlier databases ---- */

struct earlier_book {
    struct tl_pubkey owner;
    int64_t next;
};

static bool is_shared(const struct book_folder *f, struct tl_pubkey owner)
{
    return is_same(owner, tl_sight_id(TL_SIGHT_MEMBER, f->ws->key.member)) ||
           is_same(owner, tl_sight_id(TL_SIGHT_AUDIT, f->ws->key.member));
}

/* The folder's next database that the sight can go on from.  It skips damaged ones. */
static bool earlier_next(struct book_folder *f, struct tl_pubkey sight, struct earlier_book *out)
{
    const struct dirent *entry;

    while ((entry = readdir(f->list)) != NULL) { /* NOLINT: its own stream */
        char path[TL_PATH_MAX];
        struct tl_db *db = NULL;
        bool found = false;

        if (tl_books_path(path, f->path, entry->d_name) && tl_db_open(&db, path, NULL) == TL_OK)
            TL_FIRST_ROW (
                row, db,
                "SELECT key, next FROM progress WHERE ledger = ? AND member = ? AND length(key) = "
                "32",
                TL_VALUES(tl_cell_blob(tl_bytes(f->ws->genesis.chain_id.b, TL_HASH_BYTES)),
                          f->ws->key.member)) {
                (void)memcpy(out->owner.b, tl_row_bytes(row, "key").ptr, sizeof out->owner.b);
                out->next = tl_row_int(row, "next");
                found = strcmp(file_of(f, out->owner).name, entry->d_name) == 0;
            }
        tl_db_close(db);
        if (found && !is_same(out->owner, sight) && !is_shared(f, out->owner) &&
            (is_same(out->owner, sole_of(f)) ||
             is_same(tl_sight_of(f->names, &out->owner, f->ws->key.member), sight)))
            return true;
    }
    rewinddir(f->list);
    return false;
}

static enum tl_status copy(const struct book_folder *f, struct tl_pubkey from, struct tl_pubkey to,
                           struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_db_open(&db, file_of(f, from).path, why);

    if (status == TL_OK)
        status = tl_books_clone(db, f->path, file_of(f, to).name, &to, why);
    tl_db_close(db);
    return status == TL_ERR_CORRUPT ? TL_OK : status;
}

/* Other programs may read a key's database by its path. */
static void point(const struct book_folder *f, struct tl_pubkey key, struct tl_pubkey sight)
{
    const struct book_file file = file_of(f, key);

    if (tl_records_remove(file.path, NULL) == TL_OK && !is_same(key, sight))
        (void)(symlink(file_of(f, sight).name, file.path) == 0);
}

static enum tl_status take_earlier(struct book_folder *f, struct tl_pubkey sight,
                                   struct tl_why *why)
{
    struct earlier_book best = {.next = 0};
    struct earlier_book each;
    enum tl_status status = TL_OK;

    while (earlier_next(f, sight, &each))
        best = each.next > best.next ? each : best;
    if (best.next > 0 && !tl_file_exists(file_of(f, sight).path))
        status = copy(f, best.owner, sight, why);
    while (status == TL_OK && earlier_next(f, sight, &each))
        if (!is_same(each.owner, sole_of(f)))
            point(f, each.owner, sight);
    return status;
}

static enum tl_status take_all_earlier(struct book_folder *f, struct tl_why *why)
{
    const char *member = f->ws->key.member;
    enum tl_status status;

    f->list = opendir(f->path);
    if (f->list == NULL || flock(dirfd(f->list), LOCK_EX) != 0) {
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", f->path);
    } else if (f->names->members.count == 1) {
        status = take_earlier(f, sole_of(f), why);
    } else {
        status = take_earlier(f, tl_sight_id(TL_SIGHT_MEMBER, member), why);
        if (status == TL_OK)
            status = take_earlier(f, tl_sight_id(TL_SIGHT_AUDIT, member), why);
        if (status == TL_OK)
            status = tl_records_remove(file_of(f, sole_of(f)).path, why);
    }
    if (f->list != NULL)
        (void)closedir(f->list);
    return status;
}

/* ---- the path ---- */

static enum tl_status settle(struct book_folder *f, struct tl_pubkey sight, struct tl_why *why)
{
    const struct book_file own = file_of(f, f->ws->book_key);
    char target[sizeof own.name] = "";
    const bool linked = readlink(own.path, target, sizeof target - 1u) > 0;
    enum tl_status status;

    if (linked && strcmp(target, file_of(f, sight).name) != 0)
        point(f, f->ws->book_key, sight);
    if (tl_file_exists(file_of(f, sight).path) &&
        (linked || is_same(sight, f->ws->book_key) || !tl_file_exists(own.path)))
        return TL_OK;
    /* Without the node, the genesis file may lack members. */
    status = tl_workspace_connect(f->ws, why);
    if (status == TL_OK)
        status = tl_names_renew(f->ws->client, why);
    if (status != TL_OK)
        return status;
    f->names = tl_names(f->ws->client);
    return take_all_earlier(f, why);
}

/* It lies with the member's records, where an erasure finds it.  Opening those first moves one of
 * release 0.2.0 there. */
enum tl_status tl_workspace_book_path(struct tl_workspace *ws, const struct tl_genesis *names,
                                      struct tl_why *why)
{
    const struct tl_pubkey sight = tl_sight_of(names, &ws->book_key, ws->key.member);
    struct tl_records *records;
    struct tl_why ignored = {0}; /* the update warns of it */
    const bool beside =
        (tl_workspace_records(ws, &records, &ignored) == TL_OK || ws->place.exists) &&
        ws->place.folder[0] != '\0';
    struct book_folder f = {ws, names, beside ? ws->place.folder : ws->config.data_dir, NULL};
    struct book_file file;
    enum tl_status status;

    if (f.path == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "data_dir",
                            "no data folder is set for the reporting database");
    if (strlen(f.path) + sizeof file.name >= sizeof file.path)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of its folder is too long");
    file = file_of(&f, sight);
    TL_COPY(ws->book_path, file.path);
    status = beside ? TL_OK : tl_dir_make(f.path, TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = settle(&f, sight, why);
    return status == TL_OK && beside ? tl_records_file_make(f.path, file.name, why) : status;
}

/* Finds the default reporting database of a key's sight, and starts it if it is new. */
#define _DEFAULT_SOURCE /* flock */
#include "inside.h"

#include "client/names.h"
#include "records/books.h"
#include "reporting/migrations.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

/* Carries over the databases that the folder already has, because a node that has pruned could not
 * rebuild them.  Once a second member has joined, that of the sole member becomes both sights'. */
static enum tl_status carry_over(struct tl_workspace *ws, struct tl_sight_folder f,
                                 struct tl_why *why)
{
    const struct tl_pubkey sole = tl_sight_id(TL_SIGHT_SOLE, f.member);
    enum tl_status status = tl_workspace_connect(ws, why);
    int lock;

    if (status == TL_OK) /* without the node, the genesis file may lack members */
        status = tl_names_renew(ws->client, why);
    if (status != TL_OK)
        return status;
    f.names = tl_names(ws->client);
    lock = open(f.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0 || flock(lock, LOCK_EX) != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", f.path);
    if (status == TL_OK && f.names->members.count > 1) {
        status = tl_sight_inherit(&f, sole, tl_sight_id(TL_SIGHT_MEMBER, f.member), why);
        if (status == TL_OK)
            status = tl_sight_inherit(&f, sole, tl_sight_id(TL_SIGHT_AUDIT, f.member), why);
        if (status == TL_OK)
            status = tl_records_remove(tl_sight_file(&f, sole).path, why);
    }
    if (status == TL_OK)
        status = tl_book_files_migrate(&f, why);
    if (lock >= 0)
        (void)close(lock);
    return status;
}

/* The database lies with the member's records, where an erasure finds it.  A user who cannot reach
 * their folder has one in the user's own. */
enum tl_status tl_workspace_book_path(struct tl_workspace *ws, const struct tl_genesis *names,
                                      struct tl_why *why)
{
    const struct tl_pubkey sight = tl_sight_of(names, &ws->book_key, ws->key.member);
    struct tl_records *records;
    struct tl_why ignored = {0}; /* the update warns of it */
    const bool beside =
        (tl_workspace_records(ws, &records, &ignored) == TL_OK || ws->place.exists) &&
        ws->place.folder[0] != '\0';
    const struct tl_sight_folder f = {beside ? ws->place.folder : ws->config.data_dir,
                                      &ws->genesis.chain_id, ws->key.member, names};
    char own[TL_PATH_MAX];
    struct tl_sight_file file;
    enum tl_status status;

    if (f.path == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "data_dir",
                            "no data folder is set for the reporting database");
    if (strlen(f.path) + sizeof file.name >= sizeof file.path)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of its folder is too long");
    file = tl_sight_file(&f, sight);
    TL_COPY(ws->book_path, file.path);
    status = beside ? TL_OK : tl_dir_make(f.path, TL_FILE_SECRET, why);
    /* The sight has no database yet, or the key still has another of its own. */
    if (status == TL_OK && (!tl_file_exists(file.path) ||
                            (tl_books_path(own, f.path, tl_sight_file(&f, ws->book_key).name) &&
                             strcmp(own, file.path) != 0)))
        status = carry_over(ws, f, why);
    return status == TL_OK && beside ? tl_records_file_make(f.path, file.name, why) : status;
}

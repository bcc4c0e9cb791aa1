/* Opens the member's records, and follows them when they move. */
#include "place.h"
#include "recovery.h"
#include "witness.h"

#include "base/tree.h"
#include "client/names.h"
#include "records/copy.h"
#include "records/lineage.h"
#include "records/migrations.h"
#include "records/reposts.h"
#include "records/restores.h"
#include "records/run_states.h"
#include "records/waiting_stops.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

static struct tl_records_owner owner_of(const struct tl_workspace *ws)
{
    return (struct tl_records_owner){
        ws->genesis.chain_id, ws->key.member,
        ws->place.has_key ? tl_bytes(ws->place.key, sizeof ws->place.key) : TL_BYTES_NONE};
}

/* The member's file is left over when the records have moved to a server.  False: file `nth` of
 * two does not wait to be taken over. */
static bool leftover(const struct tl_workspace *ws, size_t nth, char out[TL_PATH_MAX])
{
    return ws->place.folder[0] != '\0' && ws->config.records == NULL &&
           (nth > 0 || ws->place.server[0] != '\0') &&
           tl_path_join(out, TL_PATH_MAX, ws->place.folder,
                        nth == 0 ? TL_RECORDS_FILE : TL_RECORDS_RESTORED) &&
           tl_file_exists(out);
}

/* Other voters give a restored node all of its blocks back. */
static bool votes_alone(struct tl_workspace *ws)
{
    return (ws->client != NULL ? tl_names(ws->client) : &ws->genesis.genesis)->quorum == 1;
}

static enum tl_status take_leftovers(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    char file[TL_PATH_MAX];
    enum tl_status status = TL_OK;
    int folder;

    if (!leftover(ws, 0, file) && !leftover(ws, 1, file))
        return TL_OK;
    /* A second merge would bring back the rows that were deleted after the first. */
    folder = open(ws->place.folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open \"%s\"", ws->place.folder);
    (void)flock(folder, LOCK_EX);
    if (leftover(ws, 0, file))
        status = tl_records_take(&ws->records, &owner, file, why);
    if (status == TL_OK && leftover(ws, 1, file)) {
        tl_restores_end_links(&ws->records); /* the server may have gone back too */
        status = tl_reposts_note(&ws->records, file, why);
    }
    if (status == TL_OK && leftover(ws, 1, file) && tl_db_is_far(ws->records.db) && votes_alone(ws))
        status = tl_runs_note_restore(&ws->records, file, why);
    if (status == TL_OK && leftover(ws, 1, file))
        status = tl_records_take(&ws->records, &owner, file, why);
    (void)close(folder);
    return status;
}

/* Other machines send nothing while one waits.  The next pass reports a failure. */
static void take_waiting_stops(struct tl_workspace *ws)
{
    if (tl_db_is_far(ws->records.db) && ws->place.folder[0] != '\0' &&
        tl_waiting_stops_take(&ws->records, ws->place.folder, &(struct tl_why){0}) != TL_OK)
        tl_db_reset(ws->records.db);
}

/* Each backup leaves this trace of the records, which tells of them even without a witness. */
static bool was_backed_up(const struct tl_workspace *ws)
{
    const char *folder = ws->place.folder;
    TL_TEXT(path, "%.*s" TL_RECORDS_BACKED_UP, tl_folder_len(folder), folder);

    return folder[0] != '\0' && tl_file_exists(path);
}

/* `expected`: there were records, so none may be begun. */
static enum tl_status connect_own(struct tl_workspace *ws, const char *location, bool expected,
                                  struct tl_why *why)
{
    struct tl_db **db = &ws->records.db;
    struct stat file;
    enum tl_status status = TL_OK;

    if (!tl_db_is_server(location) && expected && (stat(location, &file) != 0 || file.st_size == 0))
        return tl_records_lost(why, "are missing: \"%s\" is gone or empty", location);
    if (!tl_db_is_server(location))
        status = tl_records_file_make(ws->place.folder, TL_RECORDS_FILE, why);
    if (status == TL_OK && *db == NULL)
        status = tl_records_connect(db, location, why);
    if (status != TL_OK)
        return status;
    if (expected && !tl_db_has(*db, "step") && tl_db_status(*db, NULL) == TL_OK)
        return tl_records_lost(why,
                               "are missing: their database is empty, or holds something else");
    return tl_db_status(*db, why);
}

/* It opens, or checks again, the records that the node names. */
static enum tl_status open_own(struct tl_workspace *ws, const char *location, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    struct tl_records_mark known;
    char file[TL_PATH_MAX];
    enum tl_status status = tl_witness_read(ws, &known, why);
    const bool moving = leftover(ws, 0, file) || leftover(ws, 1, file);
    const bool unwitnessed = ws->place.folder[0] == '\0' && ws->client == NULL;

    if (status == TL_OK)
        status = connect_own(ws, location,
                             !moving && (known.id[0] != '\0' || unwitnessed ||
                                         ws->records.db != NULL || was_backed_up(ws)),
                             why);
    if (status == TL_OK)
        status = tl_records_prepare(&ws->records, &owner, why);
    if (status == TL_OK)
        status = take_leftovers(ws, why);
    if (status == TL_OK)
        status = tl_witness_attach(ws, location, &known, why);
    if (status == TL_OK)
        take_waiting_stops(ws);
    return status;
}

static enum tl_status explain(const char *location, bool own, enum tl_status status,
                              struct tl_why *cause, struct tl_why *why)
{
    char title[TL_PATH_MAX];

    tl_db_title(title, sizeof title, location);
    if (own && !tl_records_are_lost(cause) && status == TL_ERR_CORRUPT)
        return tl_records_lost(why, "are damaged (%s): \"%s\"", cause->text, title);
    if (own && status == TL_ERR_WRONG_CHAIN) {
        (void)tl_records_lost(why, "cannot be used (%s): \"%s\"", cause->text, title);
        return status;
    }
    if (!tl_records_are_lost(cause) && location[0] != '\0')
        (void)tl_why_wrap(cause, status, "cannot open the member's records \"%s\"", title);
    if (why != NULL)
        *why = *cause;
    return status;
}

static enum tl_status open_records(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    char location[TL_PATH_MAX] = "";
    struct tl_why cause = {0};
    enum tl_status status = tl_workspace_choose(ws, location, &cause);
    const bool own =
        ws->config.records == NULL || strcmp(ws->config.records, ws->place.server) == 0;

    ws->salts.seen = 0; /* these may be other records than before */
    if (status == TL_OK)
        status = own ? open_own(ws, location, &cause)
                     : tl_records_open(&ws->records, location, &owner, &cause);
    if (status == TL_OK && ws->config.data_dir != NULL)
        status = tl_home_migrate(
            &(struct tl_home_migration){&ws->records, &owner, ws->config.data_dir,
                                        ws->place.folder[0] != '\0' ? ws->place.folder : NULL,
                                        ws->config.book, ws->config.records},
            &cause);
    if (status == TL_OK)
        return TL_OK;
    tl_records_close(&ws->records);
    return explain(location, own, status, &cause, why);
}

/* If the server cannot be used, the old handle stays, and the next operation tries again. */
static enum tl_status follow(struct tl_workspace *ws, const char *from, struct tl_why *why)
{
    struct tl_records before = ws->records;
    enum tl_status status;

    ws->records = (struct tl_records){.db = NULL};
    status = open_records(ws, why);
    if (status != TL_OK) {
        ws->records = before;
        tl_db_fail(before.db, status, "the member's records have moved to a server");
    } else {
        if (!tl_db_is_far(before.db))
            tl_db_reopen(before.db, from); /* lets go of the deleted file */
        tl_db_replace(ws->records.db, before.db);
    }
    tl_wipe(&before, sizeof before);
    return status;
}

/* The handle stays, because an operation that is under way may have the pointer. */
static enum tl_status reopen_own(struct tl_workspace *ws, const char *location, struct tl_why *why)
{
    struct tl_db *db = ws->records.db;
    struct tl_why cause = {0};
    enum tl_status status;

    tl_workspace_locate(ws); /* the node makes a lost folder again */
    if (ws->config.records == NULL && ws->place.server[0] != '\0' &&
        strcmp(location, ws->place.server) != 0)
        return follow(ws, location, why);
    ws->salts.seen = 0;
    tl_db_reset(db);
    if (!tl_db_is_far(db)) {
        tl_db_reopen(db, location);
        tl_db_durable(db);
    }
    status = open_own(ws, location, &cause);
    if (status == TL_OK)
        return TL_OK;
    status = explain(location, true, status, &cause, &cause);
    tl_db_fail(db, status, "%s", cause.text);
    if (why != NULL)
        *why = cause;
    return status;
}

enum tl_status tl_workspace_records(struct tl_workspace *ws, struct tl_records **records,
                                    struct tl_why *why)
{
    struct tl_witnessed *witnessed = tl_witnessed_of(ws);
    enum tl_status status;

    *records = &ws->records;
    if (ws->records.db != NULL) {
        tl_db_reset(ws->records.db);
        return witnessed == NULL || tl_witness_agrees(witnessed)
                   ? TL_OK
                   : reopen_own(ws, witnessed->location, why);
    }
    if (ws->place.folder[0] != '\0' && !tl_file_exists(ws->place.folder))
        tl_workspace_locate(ws);
    status = tl_workspace_place(ws, why);
    return status == TL_OK ? open_records(ws, why) : status;
}

struct tl_records_owner tl_workspace_records_owner(const struct tl_workspace *ws)
{
    return owner_of(ws);
}

struct tl_records *tl_workspace_own_records(struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why ignored = {0};

    return tl_workspace_place(ws, &ignored) == TL_OK &&
                   (ws->place.folder[0] != '\0' || ws->config.records != NULL ||
                    ws->records.db != NULL) &&
                   tl_workspace_records(ws, &records, &ignored) == TL_OK
               ? records
               : NULL;
}

/* Finds the member's records and opens them. */
#include "inside.h"
#include "recovery.h"
#include "witness.h"

#include "base/tell.h"
#include "records/lineage.h"
#include "records/takeover.h"

#include <stdio.h>
#include <string.h>

/* ---- finding ---- */

static void text_copy(char out[TL_PATH_MAX], struct tl_bytes text)
{
    (void)snprintf(out, TL_PATH_MAX, "%.*s", (int)text.len,
                   text.len > 0 ? (const char *)text.ptr : "");
}

static void place_take(struct tl_workspace_place *place, const struct tl_records_place *from)
{
    place->exists = true;
    text_copy(place->server, from->server);
    if (from->key.len != sizeof place->key)
        return;
    (void)memcpy(place->key, from->key.ptr, sizeof place->key);
    place->has_key = true;
}

/* `run`, unless NULL, is the one that the node named. */
static bool look_in(struct tl_workspace *ws, const char *folder, const uint64_t *run)
{
    struct tl_records_place found;
    struct tl_file_bytes file;
    const bool ours = tl_records_place_read(&found, &file, folder, NULL) == TL_OK &&
                      tl_hash_eq(&found.ledger, &ws->genesis.chain_id) &&
                      tl_bytes_eq(found.member, tl_bytes_str(ws->key.member)) &&
                      (run == NULL || *run == found.run);

    if (ours) {
        place_take(&ws->place, &found);
        (void)snprintf(ws->place.folder, sizeof ws->place.folder, "%s", folder);
    }
    tl_file_bytes_free(&file);
    return ours;
}

static bool look_beside(struct tl_workspace *ws, const char *file, const char *way)
{
    const char *slash = strrchr(file, '/');
    char folder[TL_PATH_MAX];

    return snprintf(folder, sizeof folder, "%.*s%s" TL_RECORDS_FOLDER,
                    slash != NULL ? (int)(slash - file) + 1 : 0, file, way) < (int)sizeof folder &&
           look_in(ws, folder, NULL);
}

/* A node of 0.2.0, or another member's, does not say. */
static enum tl_status ask_node(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records_place told;
    const struct tl_exchange exchange = {TL_METHOD_RECORDS, NULL, NULL, &tl_records_place_record,
                                         &told};
    char folder[TL_PATH_MAX];
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_client_call(ws->client, &exchange, why);
    if (status != TL_OK)
        return status;
    place_take(&ws->place, &told);
    text_copy(folder, told.folder);
    (void)look_in(ws, folder, &told.run);
    return TL_OK;
}

static void find_place(struct tl_workspace *ws)
{
    static const char ipc[] = "ipc://";
    const char *node = ws->config.node;
    struct tl_why ignored = {0};

    if (node != NULL && strncmp(node, ipc, strlen(ipc)) == 0 &&
        look_beside(ws, node + strlen(ipc), ""))
        return;
    if (ask_node(ws, &ignored) != TL_OK && !look_beside(ws, ws->config.key, "../"))
        (void)look_beside(ws, ws->config.genesis, "");
}

enum tl_status tl_workspace_place(struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_identity(ws, why);

    if (status == TL_OK && !ws->place.exists && ws->records.db == NULL)
        find_place(ws);
    return status;
}

/* ---- opening ---- */

static struct tl_records_owner owner_of(const struct tl_workspace *ws)
{
    return (struct tl_records_owner){
        ws->genesis.chain_id, ws->key.member,
        ws->place.has_key ? tl_bytes(ws->place.key, sizeof ws->place.key) : TL_BYTES_NONE};
}

static enum tl_status apart_path(struct tl_workspace *ws, char out[TL_PATH_MAX], struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);

    if (ws->config.data_dir == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "data_dir",
                            "no data folder is set for the member's records");
    if (!tl_takeover_apart_path(out, ws->config.data_dir, &owner))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of their folder is too long");
    return tl_dir_make(ws->config.data_dir, TL_FILE_SECRET, why);
}

static enum tl_status choose(struct tl_workspace *ws, char out[TL_PATH_MAX], bool *apart,
                             struct tl_why *why)
{
    const struct tl_workspace_place *place = &ws->place;
    const char *named = ws->config.records;

    if (named == NULL && place->server[0] != '\0' && place->has_key)
        named = place->server;
    *apart = named == NULL && place->folder[0] == '\0';
    if (*apart)
        return apart_path(ws, out, why);
    if (named != NULL ? snprintf(out, TL_PATH_MAX, "%s", named) >= (int)TL_PATH_MAX
                      : !tl_path_join(out, TL_PATH_MAX, place->folder, TL_RECORDS_FILE))
        return tl_why_set(why, TL_ERR_LIMIT, "their location is too long");
    return TL_OK;
}

static struct tl_takeover takeover_of(struct tl_workspace *ws, const struct tl_records_owner *owner)
{
    return (struct tl_takeover){&ws->records, owner, ws->config.data_dir,
                                ws->place.folder[0] != '\0' ? ws->place.folder : NULL,
                                ws->config.book};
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

static enum tl_status take_leftovers(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    const struct tl_takeover plan = takeover_of(ws, &owner);
    char file[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < 2 && status == TL_OK; i++)
        if (leftover(ws, i, file))
            status = tl_takeover_file(&plan, file, why);
    return status;
}

static enum tl_status take_home(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    const struct tl_takeover plan = takeover_of(ws, &owner);

    return plan.home != NULL && tl_takeover_is_due(plan.home, &owner.ledger)
               ? tl_takeover_home(&plan, why)
               : TL_OK;
}

/* Releases without a witness left this trace of their records at each backup. */
static bool was_backed_up(const struct tl_workspace *ws)
{
    const char *folder = ws->place.folder;
    const char *slash = strrchr(folder, '/');
    char path[TL_PATH_MAX + 32u];

    (void)snprintf(path, sizeof path, "%.*s" TL_RECORDS_BACKED_UP,
                   slash != NULL ? (int)(slash - folder) + 1 : 0, folder);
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

    if (status == TL_OK)
        status = connect_own(
            ws, location,
            !moving && (known.id[0] != '\0' || ws->records.db != NULL || was_backed_up(ws)), why);
    if (status == TL_OK)
        status = tl_records_prepare(&ws->records, &owner, why);
    if (status == TL_OK)
        status = take_leftovers(ws, why);
    return status == TL_OK ? tl_witness_attach(ws, location, &known, why) : status;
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
    if (!tl_records_are_lost(cause))
        (void)tl_why_wrap(cause, status, "cannot open the member's records \"%s\"", title);
    if (why != NULL)
        *why = *cause;
    return status;
}

static enum tl_status open_other(struct tl_workspace *ws, const char *location, bool apart,
                                 struct tl_why *why)
{
    struct tl_records_owner owner = owner_of(ws);

    /* Records kept apart must also open while the node is down. */
    if (apart)
        owner.key = TL_BYTES_NONE;
    return tl_records_open(&ws->records, location, &owner, why);
}

static enum tl_status open_records(struct tl_workspace *ws, struct tl_why *why)
{
    char location[TL_PATH_MAX] = "";
    struct tl_why cause = {0};
    bool apart;
    enum tl_status status = choose(ws, location, &apart, &cause);
    const bool own =
        !apart && (ws->config.records == NULL || strcmp(ws->config.records, ws->place.server) == 0);

    ws->salts.seen = 0; /* these may be other records than before */
    if (status == TL_OK)
        status = own ? open_own(ws, location, &cause) : open_other(ws, location, apart, &cause);
    ws->records.apart = apart;
    if (status == TL_OK)
        status = take_home(ws, &cause);
    if (status == TL_OK)
        return TL_OK;
    tl_records_close(&ws->records);
    return explain(location, own, status, &cause, why);
}

/* The handle stays, because an operation that is under way may have the pointer. */
static enum tl_status reopen_own(struct tl_workspace *ws, const char *location, struct tl_why *why)
{
    struct tl_db *db = ws->records.db;
    struct tl_why cause = {0};
    enum tl_status status;

    find_place(ws); /* the node makes a lost folder again */
    if (!tl_db_is_far(db) && ws->place.server[0] != '\0')
        return tl_why_set(why, TL_ERR_STORE,
                          "the member's records have moved to a server; restart this program");
    ws->salts.seen = 0;
    tl_db_reset(db);
    if (!tl_db_is_far(db)) {
        tl_db_reopen(db, location);
        tl_db_script(db, "PRAGMA synchronous = FULL");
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
    /* The node may only have been down. */
    if (ws->records.apart && !ws->place.exists && !ws->asked_node && ws->client != NULL)
        tl_records_close(&ws->records);
    if (ws->records.db != NULL) {
        tl_db_reset(ws->records.db);
        return witnessed == NULL || tl_witness_agrees(witnessed)
                   ? TL_OK
                   : reopen_own(ws, witnessed->location, why);
    }
    if (ws->place.folder[0] != '\0' && !tl_file_exists(ws->place.folder))
        find_place(ws);
    status = tl_workspace_place(ws, why);
    ws->asked_node = ws->client != NULL;
    return status == TL_OK ? open_records(ws, why) : status;
}

struct tl_records_owner tl_workspace_records_owner(const struct tl_workspace *ws)
{
    return owner_of(ws);
}

void tl_workspace_warn_apart(const struct tl_workspace *ws, const char *risk)
{
    if (ws->records.apart)
        tl_warn(tl_workspace_listener(ws), "records",
                "the member's records are not accessible, so this user keeps separate ones: %s",
                risk);
}

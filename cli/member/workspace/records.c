/* Finds the member's records and opens them. */
#include "inside.h"

#include "base/tell.h"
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
    return named != NULL ? TL_OK : tl_records_file_make(place->folder, TL_RECORDS_FILE, why);
}

/* The member's file is left over when the records have moved to a server. */
static enum tl_status take_over(struct tl_workspace *ws, struct tl_why *why)
{
    const struct tl_records_owner owner = owner_of(ws);
    const char *folder = ws->place.folder[0] != '\0' ? ws->place.folder : NULL;
    const struct tl_takeover plan = {&ws->records, &owner, ws->config.data_dir, folder,
                                     ws->config.book};
    char file[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (folder != NULL && ws->place.server[0] != '\0' && ws->config.records == NULL &&
        tl_path_join(file, sizeof file, folder, TL_RECORDS_FILE))
        status = tl_takeover_file(&plan, file, why);
    if (status == TL_OK && folder != NULL && ws->config.records == NULL &&
        tl_path_join(file, sizeof file, folder, TL_RECORDS_RESTORED))
        status = tl_takeover_file(&plan, file, why);
    if (status != TL_OK || plan.home == NULL || !tl_takeover_is_due(plan.home, &owner.ledger))
        return status;
    return tl_takeover_home(&plan, why);
}

static enum tl_status open_records(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records_owner owner = owner_of(ws);
    char location[TL_PATH_MAX] = "";
    char title[TL_PATH_MAX];
    bool apart;
    enum tl_status status = choose(ws, location, &apart, why);

    ws->salts.seen = 0; /* these may be other records than before */
    /* Records kept apart must also open while the node is down. */
    if (apart)
        owner.key = TL_BYTES_NONE;
    if (status == TL_OK)
        status = tl_records_open(&ws->records, location, &owner, why);
    ws->records.apart = apart;
    if (status == TL_OK)
        status = take_over(ws, why);
    if (status == TL_OK)
        return TL_OK;
    tl_records_close(&ws->records);
    tl_db_title(title, sizeof title, location);
    return tl_why_wrap(why, status, "cannot open the member's records \"%s\"", title);
}

enum tl_status tl_workspace_records(struct tl_workspace *ws, struct tl_records **records,
                                    struct tl_why *why)
{
    enum tl_status status;

    *records = &ws->records;
    /* The node may only have been down. */
    if (ws->records.apart && !ws->place.exists && !ws->asked_node && ws->client != NULL)
        tl_records_close(&ws->records);
    if (ws->records.db != NULL) {
        tl_db_reset(ws->records.db);
        return TL_OK;
    }
    status = tl_workspace_place(ws, why);
    ws->asked_node = ws->client != NULL;
    return status == TL_OK ? open_records(ws, why) : status;
}

void tl_workspace_warn_apart(const struct tl_workspace *ws, const char *risk)
{
    if (ws->records.apart)
        tl_warn(tl_workspace_listener(ws), "records",
                "the member's records are not accessible, so this user keeps separate ones: %s",
                risk);
}

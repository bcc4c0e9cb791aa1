/* Finds the member's records: beside the node, by asking it, or from its last answer. */
#include "place.h"

#include "base/path.h"
#include "base/tree.h"

#include "tl/file.h"

#define PLACE_BYTES 4096u
#define PLACE_FILE  "place"

static void text_copy(char out[TL_PATH_MAX], struct tl_bytes text)
{
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%.*s", (int)text.len,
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

/* Uses `folder` if its place file is of this ledger and member, and of `*run` unless NULL. */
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
        TL_COPY(ws->place.folder, folder);
    }
    tl_file_bytes_free(&file);
    return ours;
}

static bool folder_beside(char folder[TL_PATH_MAX], const char *file, const char *way)
{
    return snprintf(folder, TL_PATH_MAX, "%.*s%s" TL_RECORDS_FOLDER, tl_folder_len(file), file,
                    way) < (int)TL_PATH_MAX;
}

static bool look_beside(struct tl_workspace *ws, const char *file, const char *way)
{
    char folder[TL_PATH_MAX];

    return folder_beside(folder, file, way) && look_in(ws, folder, NULL);
}

static bool has_file(const char *folder, const char *name)
{
    TL_PATH(path, folder, name);

    return tl_file_exists(path);
}

/* Says why no place is known for the records.  A restore leaves them without the place file, which
 * the node writes at its start. */
static enum tl_status out_of_reach(const struct tl_workspace *ws, struct tl_why *why)
{
    char folder[TL_PATH_MAX];

    if (!ws->place.exists && ws->config.key != NULL &&
        folder_beside(folder, ws->config.key, "../") && !has_file(folder, PLACE_FILE) &&
        (has_file(folder, TL_RECORDS_FILE) || has_file(folder, TL_RECORDS_RESTORED)))
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "the node has not started since the restore; start it, and try again");
    if (!ws->place.exists && (ws->client == NULL || tl_client_is_cut_off(ws->client)))
        return tl_why_set(why, TL_ERR_UNREACHABLE,
                          "cannot find the member's records, because the node does not answer");
    return tl_why_field(why, TL_ERR_DENIED, "records",
                        "this user cannot reach the member's records");
}

/* ---- the node's last answer, so that another machine takes opt-outs while the node is down ----
 */

static bool memory_path(const struct tl_workspace *ws, char folder[TL_PATH_MAX],
                        char file[TL_PATH_MAX])
{
    char key[17];

    tl_hex(key, tl_bytes(ws->key.pub.b, 8));
    return ws->config.data_dir != NULL &&
           snprintf(folder, TL_PATH_MAX, "%s/server-%s", ws->config.data_dir, key) <
               (int)TL_PATH_MAX &&
           tl_path_join(file, TL_PATH_MAX, folder, PLACE_FILE);
}

/* Caches the node's answer in a file; NULL deletes it.  A failure matters only without a node. */
static void remember(const struct tl_workspace *ws, const struct tl_records_place *told)
{
    uint8_t memory[PLACE_BYTES];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    struct tl_file_bytes before = {0};
    char folder[TL_PATH_MAX];
    char file[TL_PATH_MAX];

    if (!memory_path(ws, folder, file))
        return;
    if (told == NULL) {
        (void)remove(file);
        return;
    }
    tl_record_write(&tl_records_place_record, told, &buf);
    if ((tl_file_read(file, sizeof memory, &before, NULL) != TL_OK ||
         !tl_bytes_eq(tl_bytes(before.text, before.len), tl_buf_bytes(&buf))) &&
        tl_dir_make(folder, TL_FILE_SECRET, NULL) == TL_OK)
        (void)(tl_file_write(file, tl_buf_bytes(&buf), TL_FILE_SECRET, NULL) == TL_OK);
    tl_file_bytes_free(&before);
    tl_wipe(memory, sizeof memory);
}

static bool recall(struct tl_workspace *ws)
{
    char folder[TL_PATH_MAX];
    char file[TL_PATH_MAX];

    if (ws->place.folder[0] != '\0' || !memory_path(ws, folder, file) || !look_in(ws, folder, NULL))
        return false;
    ws->place.folder[0] = '\0';
    return true;
}

/* ---- finding ---- */

/* Asks the node where the records are.  Another member's node refuses. */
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
    if (!look_in(ws, folder, &told.run))
        remember(ws, told.server.len > 0 && told.key.len > 0 ? &told : NULL);
    return TL_OK;
}

void tl_workspace_locate(struct tl_workspace *ws)
{
    static const char ipc[] = "ipc://";
    const char *node = ws->config.node;
    struct tl_why ignored = {0};
    enum tl_status status;

    if (node != NULL && strncmp(node, ipc, strlen(ipc)) == 0 &&
        look_beside(ws, node + strlen(ipc), ""))
        return;
    if (ws->client != NULL && tl_client_is_cut_off(ws->client) && recall(ws))
        return;
    status = ask_node(ws, &ignored);
    if (status == TL_OK || look_beside(ws, ws->config.key, "../") ||
        look_beside(ws, ws->config.genesis, ""))
        return;
    if (status == TL_ERR_DENIED || status == TL_ERR_REVOKED)
        remember(ws, NULL);
    else
        (void)recall(ws);
}

enum tl_status tl_workspace_place(struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_identity(ws, why);

    if (ws->config.ledger != NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "this needs a member's own records, and an export has only the ledger");
    if (status == TL_OK && !ws->place.exists && ws->records.db == NULL)
        tl_workspace_locate(ws);
    return status;
}

enum tl_status tl_workspace_choose(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                   struct tl_why *why)
{
    const struct tl_workspace_place *place = &ws->place;
    const char *named = ws->config.records;

    if (named == NULL && place->server[0] != '\0' && place->has_key)
        named = place->server;
    if (named == NULL && place->folder[0] == '\0')
        return out_of_reach(ws, why);
    if (named != NULL ? snprintf(out, TL_PATH_MAX, "%s", named) >= (int)TL_PATH_MAX
                      : !tl_path_join(out, TL_PATH_MAX, place->folder, TL_RECORDS_FILE))
        return tl_why_set(why, TL_ERR_LIMIT, "their location is too long");
    return TL_OK;
}

enum tl_status tl_workspace_location(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                     struct tl_why *why)
{
    enum tl_status status = tl_workspace_place(ws, why);

    if (status == TL_OK)
        status = tl_workspace_choose(ws, out, why);
    if (status != TL_OK || ws->config.records != NULL || tl_db_is_server(out) ||
        tl_file_exists(out))
        return status;
    tl_workspace_locate(ws); /* they may have moved */
    return tl_workspace_choose(ws, out, why);
}

bool tl_workspace_routine_path(const struct tl_workspace *ws, char out[TL_PATH_MAX])
{
    const char *genesis = ws->config.genesis;
    const char *slash = genesis != NULL ? strrchr(genesis, '/') : NULL;

    TL_FORMAT_INTO(out, TL_PATH_MAX, "%.*ssend.yaml",
                   slash != NULL ? (int)(slash - genesis) + 1 : 0, slash != NULL ? genesis : "");
    return genesis != NULL && tl_file_exists(out);
}

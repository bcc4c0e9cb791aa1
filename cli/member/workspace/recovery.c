/* Sets lost records aside, and gives the witness the ones that take their place. */
#include "recovery.h"

#include "outgoing_guard.h"
#include "witness.h"

#include "base/today.h"
#include "base/tree.h"
#include "records/copy.h"
#include "records/lineage.h"
#include "records/restores.h"

#include <unistd.h>

#define NAME_ROOM 48u /* in a path, for the names that are made here */

static bool on_server(const struct tl_recovery *r)
{
    return r->ws->place.server[0] != '\0';
}

static const char *location_of(const struct tl_recovery *r, char room[TL_PATH_MAX])
{
    return on_server(r) || !tl_path_join(room, TL_PATH_MAX, r->ws->place.folder, TL_RECORDS_FILE)
               ? r->ws->place.server
               : room;
}

enum tl_status tl_recovery_init(struct tl_recovery *r, struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records_witness files;
    enum tl_status status = tl_workspace_connect(ws, why);

    *r = (struct tl_recovery){.ws = ws, .missing = -1};
    if (status == TL_OK)
        status = tl_workspace_place(ws, why);
    if (status != TL_OK)
        return status;
    tl_records_witness_init(&files, ws->place.folder);
    if (ws->place.folder[0] == '\0' || ws->config.records != NULL ||
        (tl_file_exists(files.outer) && access(files.outer, W_OK) != 0))
        return tl_why_set(why, TL_ERR_DENIED,
                          "only the node's user or root can recover the member's own records, on "
                          "the node's machine");
    if (strlen(ws->place.folder) + NAME_ROOM >= TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of their folder is too long");
    status = tl_workspace_may_send(ws, &r->loss);
    tl_records_close(&ws->records);
    if (status == TL_OK)
        return tl_why_set(why, TL_ERR_CONFLICT, "the member's records are whole; nothing is lost");
    return tl_records_are_lost(&r->loss) ? TL_OK : tl_why_set(why, status, "%s", r->loss.text);
}

/* ---- choosing ---- */

/* Opens records that exist, and says how many changes they lack. */
static enum tl_status measure(struct tl_recovery *r, const char *location, struct tl_why *why)
{
    const struct tl_records_owner owner = tl_workspace_records_owner(r->ws);
    struct tl_records records = {.db = NULL};
    struct tl_lineage lineage = {.anchor = 0};
    struct tl_records_mark known;
    enum tl_status status = tl_witness_read(r->ws, &known, why);

    if (status == TL_OK && !tl_db_is_server(location))
        status = tl_file_exists(location) ? tl_records_check(location, why) : TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        status = tl_records_connect(&records.db, location, why);
    if (status == TL_OK && !tl_db_has(records.db, "step") &&
        tl_db_status(records.db, NULL) == TL_OK)
        status = TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        status = tl_records_prepare(&records, &owner, why);
    if (status == TL_OK && tl_lineage_exists(records.db))
        lineage = tl_lineage_read(records.db, known.id);
    tl_records_close(&records);
    if (lineage.mixed)
        return tl_why_set(why, TL_ERR_CORRUPT, "the database is damaged");
    if (lineage.mark.id[0] != '\0')
        r->missing =
            known.count > lineage.mark.count ? (int64_t)(known.count - lineage.mark.count) : 0;
    return status;
}

static bool is_unusable(enum tl_status status)
{
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_CORRUPT || status == TL_ERR_WRONG_CHAIN;
}

enum tl_status tl_recovery_choose(struct tl_recovery *r, const char *copy, struct tl_why *why)
{
    char room[TL_PATH_MAX];
    struct tl_why cause = {0};
    const enum tl_status present = measure(r, location_of(r, room), &cause);
    const int64_t lacking = r->missing;
    enum tl_status status;

    if (present != TL_OK && !is_unusable(present))
        return tl_why_set(why, present, "%s", cause.text);
    r->copy = copy;
    r->keeps = present == TL_OK && copy == NULL;
    if (on_server(r) && !r->keeps && present != TL_ERR_NOT_FOUND)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "the server has records that would be in the way; rename or drop their "
                          "schema first");
    if (copy == NULL)
        return TL_OK;
    r->missing = -1;
    status = tl_why_wrap(why, measure(r, copy, why), "cannot use the records in the backup");
    if (status == TL_OK && lacking >= 0 && (r->missing < 0 || r->missing > lacking))
        return tl_why_field(why, TL_ERR_CONFLICT, "from",
                            "the present records are newer than those in the backup");
    return status;
}

/* ---- doing it ---- */

/* The file goes last, so that its log can never lie beside the next one. */
static enum tl_status set_aside(struct tl_recovery *r, const char *file, struct tl_why *why)
{
    static const char *const ends[] = {"-wal", "-shm", "-journal", ""};
    const int64_t now_s = tl_now_s();
    TL_EMPTY_TEXT(from);
    TL_EMPTY_TEXT(to);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < TL_COUNT(ends) && status == TL_OK; i++) {
        tl_text_set(&from, "%s%s", file, ends[i]);
        tl_text_set(&to, "%s/lost-%" PRId64 ".db%s", r->ws->place.folder, now_s, ends[i]);
        if (!tl_file_exists(from))
            continue;
        status = tl_file_rename(from, to, why);
        TL_FORMAT(r->aside, "%.*s", (int)TL_PATH_MAX - 1, to);
    }
    return status;
}

/* First of all, so that other programs take nothing that is half made for the member's. */
static enum tl_status keep_stopped(struct tl_recovery *r, struct tl_why *why)
{
    return tl_witness_write(r->ws, &(struct tl_records_mark){TL_RECORDS_MARK_UNKNOWN, 1},
                            TL_WITNESS_REPLACE, why);
}

enum tl_status tl_recovery_begin(struct tl_recovery *r, struct tl_why *why)
{
    struct tl_workspace *ws = r->ws;
    const struct tl_records_owner owner = tl_workspace_records_owner(ws);
    char room[TL_PATH_MAX];
    const char *location = location_of(r, room);
    enum tl_status status = keep_stopped(r, why);

    if (status == TL_OK && !on_server(r) && !r->keeps)
        status = set_aside(r, location, why);
    if (status == TL_OK && !on_server(r))
        status = tl_records_file_make(ws->place.folder, TL_RECORDS_FILE, why);
    if (status == TL_OK)
        status = tl_records_open(&ws->records, location, &owner, why);
    if (status == TL_OK && r->copy != NULL)
        status = tl_records_take(&ws->records, &owner, r->copy, why);
    if (status == TL_OK)
        status = tl_restores_add(&ws->records, why);
    if (status != TL_OK)
        return status;
    tl_restores_ledger_keep(&ws->records);
    return tl_db_status(ws->records.db, why);
}

/* With a new id, no other old copy can pass for these records. */
enum tl_status tl_recovery_finish(struct tl_recovery *r, struct tl_why *why)
{
    struct tl_workspace *ws = r->ws;
    struct tl_lineage lineage;
    enum tl_status status = tl_lineage_begin(&ws->records, true, why);

    if (status != TL_OK)
        return status;
    lineage = tl_lineage_read(ws->records.db, "");
    TL_TEXT(path, "%.*s" TL_RECORDS_BACKED_UP, tl_folder_len(ws->place.folder), ws->place.folder);
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK && tl_file_exists(path))
        status = tl_file_remove(path, why);
    if (status == TL_OK)
        status = tl_witness_write(ws, &lineage.mark, TL_WITNESS_REPLACE, why);
    tl_records_close(&ws->records);
    return status;
}

/* Looks for a dropped file in this machine's folder, and then among those that the routine lists.
 */
#include "dropped_relay.h"
#include "private.h"

#include "drop_folder/drop_folder.h"
#include "records/routine.h"
#include "workspace/machines.h"
#include "workspace/place.h"

static enum tl_status folder_find(struct tl_dropped_folder *folder, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    char settings[TL_PATH_MAX];

    *folder = (struct tl_dropped_folder){.ws = ws};
    return tl_workspace_routine_path(ws, settings) ? tl_inbox_top_read(folder->top, settings, why)
                                                   : TL_OK;
}

static bool needs_relay(const struct tl_dropped_folder *folder)
{
    return folder->top[0] == '\0' || tl_machines_node_is_elsewhere(folder->ws);
}

/* If so, it forgets that this machine's folder lacks the file. */
static bool may_be_relayed(const struct tl_dropped_folder *folder, enum tl_status status,
                           struct tl_why *why)
{
    if (status != TL_ERR_NOT_FOUND || !needs_relay(folder))
        return false;
    *why = (struct tl_why){0};
    return true;
}

enum tl_status tl_dropped_files(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_dropped_folder folder;
    enum tl_status status = folder_find(&folder, ws, why);

    *out = NULL;
    if (status == TL_OK)
        status = tl_dropped_folder_files(&folder, out, why);
    if (status == TL_OK && needs_relay(&folder))
        status = tl_dropped_relay_files(ws, *out, why);
    if (status != TL_OK) {
        tl_json_free(*out);
        *out = NULL;
    }
    return status;
}

enum tl_status tl_dropped_read(struct tl_workspace *ws, const char *key, struct tl_json **about,
                               struct tl_file_bytes *content, struct tl_why *why)
{
    struct tl_dropped_folder folder;
    enum tl_status status = folder_find(&folder, ws, why);

    *about = NULL;
    if (status == TL_OK)
        status = tl_dropped_folder_read(&folder, key, about, content, why);
    return may_be_relayed(&folder, status, why)
               ? tl_dropped_relay_read(ws, key, about, content, why)
               : status;
}

bool tl_dropped_out_of_reach(struct tl_workspace *ws, const struct tl_json *files,
                             struct tl_why *why)
{
    struct tl_dropped_folder folder;
    struct tl_records *records;
    struct tl_routine_job job;

    TL_EACH_ITEM (file, files)
        if (!tl_json_has_str(file, "state", "partly"))
            return false;
    if (tl_workspace_records(ws, &records, why) != TL_OK || folder_find(&folder, ws, why) != TL_OK)
        return false;
    if (folder.top[0] != '\0')
        return !tl_inbox_holds(folder.top, why) && tl_machines_files_hold(ws, folder.top, why);
    tl_routine_job_read(records, TL_DROPPED_JOB, &job);
    (void)tl_why_set(why, TL_ERR_PARTIAL, "%s", job.text);
    return job.state != TL_ROUTINE_OK;
}

enum tl_status tl_dropped_close(struct tl_workspace *ws, const char *key, const char *note,
                                struct tl_why *why)
{
    struct tl_dropped_folder folder;
    enum tl_status status = folder_find(&folder, ws, why);

    if (status == TL_OK)
        status = tl_dropped_folder_close(&folder, key, note, why);
    return may_be_relayed(&folder, status, why) ? tl_dropped_relay_close(ws, key, note, why)
                                                : status;
}

enum tl_status tl_dropped_replace(struct tl_workspace *ws, const char *key, struct tl_bytes content,
                                  struct tl_why *why)
{
    struct tl_dropped_folder folder;
    enum tl_status status = folder_find(&folder, ws, why);

    if (status == TL_OK && content.len == 0)
        return tl_why_set(why, TL_ERR_USAGE, "choose the corrected file");
    if (status == TL_OK)
        status = tl_dropped_folder_replace(&folder, key, content, why);
    return may_be_relayed(&folder, status, why) ? tl_dropped_relay_replace(ws, key, content, why)
                                                : status;
}

/* Applies the routine's rule about unrecorded files to operations that a person starts. */
#include "unrecorded.h"

#include "machines.h"

#include "base/tell.h"
#include "records/books_reading.h"
#include "records/loading.h"
#include "records/messages.h"

#include <string.h>
#include <unistd.h>

static bool dropped_file_holds(struct tl_workspace *ws, const char *path, struct tl_why *why)
{
    struct tl_fields fields;
    bool holds;

    if (tl_fields_open(&fields, path, why) != TL_OK)
        return true;
    holds = tl_machines_settings_hold(ws, &fields, why);
    tl_fields_close(&fields);
    return holds;
}

bool tl_workspace_may_lack_payments(struct tl_workspace *ws, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char stale[TL_WHY_MAX];

    if (ws->records.db != NULL && tl_message_tables_exist(&ws->records) &&
        tl_loading_holds(&ws->records)) {
        (void)tl_why_set(why, TL_ERR_PARTIAL, TL_LOADING_HOLD);
        return true;
    }
    if (ws->records.db != NULL && tl_books_reading_holds(&ws->records, stale)) {
        (void)tl_why_set(why, TL_ERR_PARTIAL, "%s", stale);
        return true;
    }
    if (!tl_workspace_routine_path(ws, path))
        return tl_machines_files_hold(ws, NULL, why);
    if (access(path, R_OK) == 0)
        return dropped_file_holds(ws, path, why);
    /* A colleague may share the records but not the settings, and could never end such a hold. */
    tl_warn(tl_workspace_listener(ws), NULL,
            "cannot check for dropped files with payments, because you may not read '%s'", path);
    return tl_machines_files_hold(ws, NULL, why);
}

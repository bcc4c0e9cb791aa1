/* Tells the other machines of this one's dropped files and settings, and hears of theirs. */
#include "machines.h"
#include "place.h"

#include "drop_folder/drop_folder.h"
#include "records/machines.h"

#include <unistd.h>

#define ID_BYTES 8u
#define ID_TEXT  (2u * ID_BYTES + 1u)

static bool is_shared(const struct tl_workspace *ws)
{
    return ws->records.db != NULL && tl_db_is_far(ws->records.db);
}

/* The id is in the folder, because machines may share one, or have their own at the same path.
 * It stays empty if there is none. */
static void id_read(char id[ID_TEXT], const char *top, bool make)
{
    struct tl_file_bytes file = {0};
    uint8_t random[ID_BYTES];
    char path[TL_PATH_MAX];

    if (!tl_path_join(path, sizeof path, top, ".id"))
        return;
    tl_random(random, sizeof random);
    if (make && !tl_file_exists(path))
        (void)(tl_file_create(path, tl_bytes(random, sizeof random), TL_FILE_PUBLIC, NULL) ==
               TL_OK);
    if (tl_file_read(path, ID_BYTES, &file, NULL) == TL_OK)
        tl_hex(id, tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
}

static void tell(struct tl_workspace *ws, const char *id, const struct tl_why *cause)
{
    char host[64] = "";

    (void)gethostname(host, sizeof host - 1u);
    TL_SCOPED char *words = is_shared(ws)
                                ? tl_text_print("on the machine '%s', %s", host, cause->text)
                                : tl_text_copy(cause->text);
    for (char *at = words; *at != '\0'; at++) /* a path may have any bytes, and the records not */
        *at = (unsigned char)*at < 0x80u ? *at : '?';
    tl_folder_hold_set(&ws->records, id, words);
}

bool tl_machines_files_hold(struct tl_workspace *ws, const char *top, struct tl_why *why)
{
    const bool holds = top != NULL && tl_inbox_holds(top, why);
    char id[ID_TEXT] = "";
    char words[TL_WHY_MAX];

    if (ws->records.db == NULL)
        return holds;
    if (top != NULL)
        id_read(id, top, holds);
    if (id[0] != '\0' && holds)
        tell(ws, id, why);
    else if (id[0] != '\0')
        tl_folder_hold_end(&ws->records, id);
    if (holds)
        return true;
    if (!tl_folder_hold_other(&ws->records, id, words))
        return tl_db_status(ws->records.db, why) != TL_OK;
    (void)tl_why_set(why, TL_ERR_PARTIAL, "%s", words);
    return true;
}

bool tl_machines_settings_hold(struct tl_workspace *ws, struct tl_fields *fields,
                               struct tl_why *why)
{
    const char *top = tl_inbox_top(fields);

    if (fields->status == TL_OK)
        return tl_machines_files_hold(ws, top, why);
    *why = fields->why;
    return true;
}

/* ---- the settings ---- */

/* All zero for a file that cannot be read. */
static struct tl_hash hash_of(const char *path)
{
    struct tl_file_bytes file = {0};
    struct tl_hash hash = {{0}};

    if (tl_file_read(path, TL_YAML_BYTES_MAX, &file, NULL) == TL_OK)
        tl_hash_domain(&hash, "tallystick/settings/v1", tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    return hash;
}

void tl_machines_home_note(struct tl_workspace *ws, const char *settings)
{
    struct tl_hash hash;

    if (!is_shared(ws) || ws->place.folder[0] == '\0')
        return;
    hash = hash_of(settings);
    tl_home_routine_set(&ws->records, &hash);
}

bool tl_machines_node_is_elsewhere(const struct tl_workspace *ws)
{
    return is_shared(ws) && ws->place.folder[0] == '\0';
}

/* A file's time says nothing: an edit or a restore makes old content look new. */
bool tl_machines_settings_differ(struct tl_workspace *ws, const char *settings, struct tl_why *why)
{
    struct tl_home_routine home;
    struct tl_hash here;

    if (!tl_machines_node_is_elsewhere(ws))
        return false;
    home = tl_home_routine_get(&ws->records);
    here = hash_of(settings);
    if (!home.known || tl_hash_eq(&here, &home.settings))
        return false;
    (void)tl_why_set(why, TL_ERR_PARTIAL,
                     "'%s' differs from the settings on the node's machine; copy those here",
                     settings);
    return true;
}

bool tl_machines_copy_differs(struct tl_workspace *ws, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    return tl_workspace_routine_path(ws, path) && tl_machines_settings_differ(ws, path, why);
}

bool tl_machines_may_lead(struct tl_workspace *ws, const char *settings)
{
    if (!tl_machines_node_is_elsewhere(ws))
        return true;
    if (!tl_machines_settings_differ(ws, settings, &(struct tl_why){0}))
        tl_home_routine_end_silent(&ws->records);
    return !tl_home_routine_get(&ws->records).known;
}

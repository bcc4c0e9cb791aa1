/* Finds the backup's key and place, and makes it. */
#include "safeguard.h"

#include "archive/backup_make.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/owner.h"
#include "fields/fields.h"
#include "members/rules_notes.h"
#include "setup/routine.h"
#include "setup/settings_text.h"
#include "workspace/inside.h"

#define NODE_MS 600000u /* as for any backup */
#define KEEP    2u      /* each try makes one */

enum tl_status tl_safeguard_dir(struct tl_safeguard *guard, struct tl_workspace *ws,
                                struct tl_why *why)
{
    const enum tl_status status = tl_workspace_place(ws, why);

    if (status != TL_OK || tl_member_dir_of(guard->dir, ws))
        return status;
    return tl_why_field(why, TL_ERR_USAGE, "data_dir", "the member's directory is out of reach");
}

static const struct tl_yaml_node *child(const struct tl_yaml_node *map, const char *key)
{
    return map != NULL && map->kind == TL_YAML_MAP ? tl_yaml_get(map, key) : NULL;
}

/* Fills in whichever of the two is empty. */
static enum tl_status settings_read(const char *dir, char key[TL_PATH_MAX],
                                    char folder[TL_PATH_MAX], struct tl_why *why)
{
    const char *named[2] = {NULL, NULL};
    const struct tl_yaml_node *backup;
    struct tl_fields fields;
    enum tl_status status;
    TL_PATH(path, dir, TL_ROUTINE_SETTINGS);

    if (!tl_file_exists(path) || (key[0] != '\0' && folder[0] != '\0'))
        return TL_OK;
    status = tl_fields_open(&fields, path, why);
    if (status != TL_OK)
        return status;
    backup = child(child(fields.doc.root, "run"), "backup");
    tl_fields_path(&fields, backup, "key", &named[0]);
    tl_fields_path(&fields, backup, "folder", &named[1]);
    if (key[0] == '\0' && named[0] != NULL)
        TL_FORMAT_INTO(key, TL_PATH_MAX, "%s", named[0]);
    if (folder[0] == '\0' && named[1] != NULL)
        TL_FORMAT_INTO(folder, TL_PATH_MAX, "%s", named[1]);
    if (fields.status != TL_OK)
        status = tl_why_set(why, fields.status, "%s", fields.why.text);
    tl_fields_close(&fields);
    return status;
}

enum tl_status tl_safeguard_plan(struct tl_safeguard *guard, const char *key, const char *folder,
                                 struct tl_why *why)
{
    char above[TL_PATH_MAX] = "";
    enum tl_status status = key != NULL ? tl_path_whole(guard->key, key, why) : TL_OK;

    if (status == TL_OK && folder != NULL)
        status = tl_path_whole(above, folder, why);
    if (status == TL_OK)
        status = settings_read(guard->dir, guard->key, above, why);
    if (status == TL_OK && !tl_safeguard_folder(guard->folder, above[0] ? above : guard->dir))
        status = tl_path_too_long(guard->dir, why);
    return tl_why_wrap(why, status, "cannot plan the backup");
}

/* Without a key in the options or the settings, it is the member's own. */
static enum tl_status key_load(struct tl_safeguard *guard, struct tl_pubkey *to, struct tl_why *why)
{
    char hex[TL_BACKUP_KEY_HEX];
    enum tl_status status = TL_OK;

    if (guard->key[0] == '\0')
        status = tl_path_join(guard->key, TL_PATH_MAX, guard->dir, TL_BACKUP_KEY_FILE)
                     ? tl_custody_begin(guard->dir, why)
                     : tl_path_too_long(guard->dir, why);
    if (status == TL_OK)
        status = tl_backup_key_load(guard->key, to, why);
    tl_hex(hex, tl_bytes(to->b, sizeof to->b));
    if (!tl_custody_has_secret(guard->secret, guard->dir, hex))
        guard->secret[0] = '\0';
    return status;
}

static enum tl_status prepare(struct tl_safeguard *guard, struct tl_pubkey *to, struct tl_why *why)
{
    struct tl_why ignored = {0};
    struct tl_owner owner;
    enum tl_status status = key_load(guard, to, why);

    tl_owner_of(&owner, guard->dir);
    if (status == TL_OK)
        status = tl_owner_begin(&owner, why);
    /* As the owner, if it can write there; else as this user. */
    if (status == TL_OK && tl_dir_make(guard->folder, TL_FILE_SECRET, &ignored) != TL_OK) {
        tl_owner_end(&owner);
        status = tl_dir_make(guard->folder, TL_FILE_SECRET, why);
    }
    tl_owner_end(&owner);
    return status;
}

enum tl_status tl_safeguard_make(struct tl_safeguard *guard, struct tl_workspace *ws,
                                 struct tl_why *why)
{
    struct tl_backup_request plan = {.dir = guard->dir,
                                     .target = guard->folder,
                                     .key = ws->config.key,
                                     .keep = KEEP,
                                     .timeout_ms = NODE_MS};
    struct tl_backup_made made;
    enum tl_status status = prepare(guard, &plan.to, why);

    if (status == TL_OK)
        status = tl_full_backup_make(&plan, &made, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "the rules stay as they are, because the backup failed");
    if (made.incomplete)
        return tl_why_field(why, TL_ERR_REFUSED, "incomplete",
                            "the rules stay as they are, because the member has lost data and the "
                            "backup \"%s\" is incomplete",
                            made.path);
    memcpy(guard->file, made.path, sizeof guard->file);
    return TL_OK;
}

#include "admissions.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "members/rules_notes.h"
#include "office_settings/checks.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#include <errno.h>

#define COPY         "admissions"
#define SUFFIX       ".json"
#define FILE_BYTES   (1u << 20)
#define LOCK_TRIES   250
#define LOCK_WAIT_MS 20u

enum tl_status tl_admissions_find(struct tl_admissions *out, struct tl_workspace *ws,
                                  struct tl_why *why)
{
    const enum tl_status status = tl_workspace_place(ws, why);

    if (status != TL_OK)
        return status;
    if (tl_member_dir_of(out->dir, ws) &&
        tl_path_join(out->folder, sizeof out->folder, out->dir, "invitations"))
        return TL_OK;
    return tl_why_set(why, TL_ERR_DENIED,
                      "the member's directory is out of reach; run this on the node's machine, as "
                      "root or as the node's user");
}

static enum tl_status path_of(char out[TL_PATH_MAX], const struct tl_admissions *all,
                              const char *name, const char *suffix, struct tl_why *why)
{
    const int len = snprintf(out, TL_PATH_MAX, "%s/%s%s", all->folder, name, suffix);

    return len > 0 && (size_t)len < TL_PATH_MAX
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", all->folder);
}

static enum tl_status file_read(const char *path, struct tl_json **out, struct tl_why *why)
{
    struct tl_file_bytes file = {NULL, 0};
    const enum tl_status status = tl_file_read(path, FILE_BYTES, &file, why);

    if (status != TL_OK)
        return status;
    *out = tl_json_try(tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    return *out != NULL ? TL_OK
                        : tl_why_set(why, TL_ERR_CORRUPT, "'%s' is damaged; delete it", path);
}

static enum tl_status file_write(const char *path, const struct tl_json *admission,
                                 struct tl_why *why)
{
    char *text = tl_json_dump(admission);
    const enum tl_status status = tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, why);

    tl_mem_free(text);
    return status;
}

enum tl_status tl_admissions_read(const struct tl_admissions *all, struct tl_json **out,
                                  struct tl_why *why)
{
    struct tl_json *found = tl_json_array();
    enum tl_status status = TL_OK;

    TL_EACH_FILE_IF_ANY (file, all->folder, &status, why) {
        struct tl_json *admission = NULL;
        char path[TL_PATH_MAX];

        if (strlen(file.name) <= strlen(SUFFIX) || !tl_ends_with(file.name, SUFFIX))
            continue;
        status = path_of(path, all, file.name, "", why);
        if (status == TL_OK)
            status = file_read(path, &admission, why);
        if (status == TL_OK)
            tl_json_add(found, admission);
    }
    return tl_give_if_ok(status, found, out);
}

const struct tl_json *tl_admission_named(const struct tl_json *admissions, const char *name)
{
    return tl_json_find(admissions, "member", name);
}

bool tl_admission_is_open(const struct tl_json *admission)
{
    return tl_json_get_int(admission, "expires_s") > tl_now_s() &&
           !tl_json_has_str(admission, "state", TL_ADMISSION_JOINED) &&
           !tl_json_has_str(admission, "state", TL_ADMISSION_ENDED);
}

bool tl_admissions_any_open(const struct tl_json *admissions)
{
    TL_EACH_ITEM (admission, admissions)
        if (tl_admission_is_open(admission))
            return true;
    return false;
}

/* ---- changes ---- */

static enum tl_status lock_take(const char *folder, int tries, struct tl_dirlock *lock,
                                struct tl_why *why)
{
    enum tl_status status = tl_dir_make(folder, TL_FILE_SECRET, why);

    if (status == TL_OK)
        status = tl_dir_lock(lock, folder, why);
    for (int i = 0; i < tries && status == TL_ERR_CONFLICT; i++) {
        tl_clock_sleep_ms(LOCK_WAIT_MS);
        *why = (struct tl_why){0};
        status = tl_dir_lock(lock, folder, why);
    }
    return status;
}

enum tl_status tl_admission_put(const struct tl_admissions *all, struct tl_json *admission,
                                struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    char path[TL_PATH_MAX];
    uint8_t id[8];
    enum tl_status status = path_of(path, all, tl_json_get_str(admission, "member"), SUFFIX, why);

    tl_random(id, sizeof id);
    tl_json_set(admission, "id", tl_json_hex(tl_bytes(id, sizeof id)));
    if (status == TL_OK)
        status = lock_take(all->folder, LOCK_TRIES, &lock, why);
    if (status == TL_OK)
        status = file_write(path, admission, why);
    tl_dir_unlock(&lock);
    return status;
}

static bool is_as_seen(const struct tl_json *stored, const struct tl_json *seen)
{
    return tl_json_has_str(stored, "id", tl_json_get_str(seen, "id")) &&
           tl_json_has_str(stored, "state", tl_json_get_str(seen, "state")) &&
           tl_json_has_str(stored, "fingerprint", tl_json_get_str(seen, "fingerprint"));
}

enum tl_status tl_admission_update(const struct tl_admissions *all, const struct tl_json *seen,
                                   struct tl_json *changes, struct tl_why *why)
{
    struct tl_dirlock lock = {-1};
    struct tl_json *stored = NULL;
    char path[TL_PATH_MAX];
    enum tl_status status = path_of(path, all, tl_json_get_str(seen, "member"), SUFFIX, why);

    if (status == TL_OK)
        status = lock_take(all->folder, LOCK_TRIES, &lock, why);
    if (status == TL_OK)
        status = file_read(path, &stored, why);
    if (status == TL_OK && !is_as_seen(stored, seen))
        status = tl_why_set(why, TL_ERR_CONFLICT, "the invitation changed meanwhile; look again");
    if (status == TL_OK) {
        tl_json_merge(stored, changes);
        status = file_write(path, stored, why);
    }
    tl_dir_unlock(&lock);
    tl_json_free(stored);
    tl_json_free(changes);
    return status;
}

struct tl_json *tl_admission_end(const char *state, const char *outcome)
{
    return TL_OBJECT(TL_STR("state", state), TL_STR("outcome", outcome), TL_STR("trouble", ""),
                     TL_STR("secret", ""), TL_STR("plan", ""));
}

enum tl_status tl_admissions_follower_lock(const struct tl_admissions *all, struct tl_dirlock *lock,
                                           struct tl_why *why)
{
    char path[TL_PATH_MAX];
    const enum tl_status status = path_of(path, all, "follower", "", why);

    /* Whoever only looks holds it for a moment too. */
    return status == TL_OK ? lock_take(path, 3, lock, why) : status;
}

bool tl_admissions_are_followed(const struct tl_admissions *all)
{
    struct tl_dirlock lock = {-1};
    struct tl_why ignored = {0};
    const enum tl_status status = tl_admissions_follower_lock(all, &lock, &ignored);

    tl_dir_unlock(&lock);
    return status == TL_ERR_CONFLICT;
}

/* ---- the copy ---- */

static struct tl_json *public_part(const struct tl_json *admission)
{
    struct tl_json *part = tl_json_object();

    tl_json_share(part, admission,
                  "member state expires_s fingerprint address roles trouble outcome commission "
                  "share own_address contact utc_offset_min");
    return part;
}

enum tl_status tl_admissions_copy_keep(const struct tl_admissions *all, struct tl_workspace *ws,
                                       struct tl_why *why)
{
    struct tl_json *admissions = NULL;
    struct tl_json *copy = tl_json_array();
    struct tl_records *records;
    enum tl_status status = tl_admissions_read(all, &admissions, why);

    TL_EACH_ITEM (admission, admissions)
        tl_json_add(copy, public_part(admission));
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    if (status == TL_OK) {
        tl_settings_copy_keep(records, COPY, copy);
        status = tl_db_status(records->db, why);
    }
    tl_json_free(admissions);
    tl_json_free(copy);
    return status;
}

enum tl_status tl_admissions_copy(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    return status == TL_OK ? tl_settings_result(records, tl_settings_copy(records, COPY), out, why)
                           : status;
}

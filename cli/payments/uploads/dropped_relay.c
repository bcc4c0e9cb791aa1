/* Both ends of the tasks.  A task's value is the file's key, a space, and a note or a hash. */
#include "dropped_relay.h"

#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "office_settings/forms.h"
#include "office_settings/handover.h"
#include "workspace/inside.h"

#define LIST             ((struct tl_item_name){"dropped files", ""})
#define CORRECTION(hash) ((struct tl_item_name){"corrected file", hash})
#define LIST_LIFE_S      (30 * 86400)
#define HASH_TEXT        (2u * TL_HASH_BYTES + 1u)

static enum tl_status items_open(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_records *records;
    return tl_workspace_records(ws, &records, why);
}

static enum tl_status leave(struct tl_records *records, struct tl_item_name name,
                            struct tl_bytes content, int64_t life_s, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_item_put_bytes(records, name, content, life_s);
    return tl_records_commit(records->db, why);
}

static enum tl_status drop(struct tl_records *records, struct tl_item_name name, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_item_drop(records, name);
    return tl_records_commit(records->db, why);
}

/* The portal can write items too, so the signed task names a correction by its content. */
static const char *hash_of(char out[HASH_TEXT], struct tl_bytes content)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/corrected-file/v1", content);
    tl_hex(out, tl_bytes(hash.b, sizeof hash.b));
    return out;
}

/* ---- the server ---- */

enum tl_status tl_dropped_relay_files(struct tl_workspace *ws, struct tl_json *files,
                                      struct tl_why *why)
{
    const enum tl_status status = items_open(ws, why);
    struct tl_json *listed = status == TL_OK ? tl_item_get(&ws->records, LIST) : NULL;

    TL_EACH_ITEM (item, listed)
        if (tl_json_find(files, "key", tl_json_get_str(item, "key")) == NULL)
            tl_json_add(files, tl_json_keep(item));
    tl_json_free(listed);
    return status == TL_OK ? tl_db_status(ws->records.db, why) : status;
}

/* `about` is optional. */
static enum tl_status find(struct tl_workspace *ws, const char *key, struct tl_json **about,
                           struct tl_why *why)
{
    struct tl_json *files = tl_json_array();
    enum tl_status status = tl_dropped_relay_files(ws, files, why);

    if (status == TL_OK && tl_json_find(files, "key", key) == NULL)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "this file no longer needs a person");
    if (status == TL_OK && about != NULL)
        *about = tl_json_keep(tl_json_find(files, "key", key));
    tl_json_free(files);
    return status;
}

static enum tl_status ask(struct tl_workspace *ws, const char *task, const char *key,
                          const char *line, struct tl_why *why)
{
    TL_TEXT(value, "%s %.*s", key, (int)strcspn(line, "\n"), line);

    return tl_handover_ask(ws, task, value, why);
}

enum tl_status tl_dropped_relay_read(struct tl_workspace *ws, const char *key,
                                     struct tl_json **about, struct tl_file_bytes *content,
                                     struct tl_why *why)
{
    enum tl_status status;

    *about = NULL;
    *content = (struct tl_file_bytes){NULL, 0};
    status = find(ws, key, about, why);
    if (status == TL_OK)
        status = tl_handover_fetch(ws, TL_DROPPED_COPY_TASK, key, content, why);
    if (status != TL_OK) {
        tl_json_free(*about);
        *about = NULL;
    }
    return status;
}

enum tl_status tl_dropped_relay_close(struct tl_workspace *ws, const char *key, const char *note,
                                      struct tl_why *why)
{
    const enum tl_status status = find(ws, key, NULL, why);

    return status == TL_OK ? ask(ws, TL_DROPPED_CLOSE_TASK, key, note, why) : status;
}

enum tl_status tl_dropped_relay_replace(struct tl_workspace *ws, const char *key,
                                        struct tl_bytes content, struct tl_why *why)
{
    char hash[HASH_TEXT];
    enum tl_status status = find(ws, key, NULL, why);

    (void)hash_of(hash, content);
    if (status == TL_OK)
        status = leave(&ws->records, CORRECTION(hash), content, TL_SETTING_WAIT_S, why);
    return status == TL_OK ? ask(ws, TL_DROPPED_REPLACE_TASK, key, hash, why) : status;
}

/* ---- the routine ---- */

static struct tl_dropped_folder folder_at(struct tl_workspace *ws, const char *top)
{
    struct tl_dropped_folder folder = {.ws = ws};

    TL_COPY(folder.top, top);
    return folder;
}

/* Most rounds find the same files, and must not write for that. */
static enum tl_status list_keep(struct tl_records *records, const struct tl_json *files,
                                struct tl_why *why)
{
    struct tl_file_bytes before;
    const bool listed = tl_item_get_bytes(records, LIST, &before);
    char *text = tl_json_dump(files);
    enum tl_status status = TL_OK;

    if (tl_json_count(files) == 0 && listed)
        status = drop(records, LIST, why);
    else if (tl_json_count(files) > 0 && (!listed || strcmp(before.text, text) != 0))
        status = leave(records, LIST, tl_bytes_str(text), LIST_LIFE_S, why);
    tl_mem_free_secret(text);
    tl_file_bytes_free(&before);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

enum tl_status tl_dropped_relay_publish(struct tl_workspace *ws, const char *top,
                                        struct tl_why *why)
{
    const struct tl_dropped_folder folder = folder_at(ws, top);
    struct tl_json *files = NULL;
    enum tl_status status = items_open(ws, why);

    if (status == TL_OK)
        status = tl_dropped_folder_files(&folder, &files, why);
    if (status == TL_OK)
        status = list_keep(&ws->records, files, why);
    tl_json_free(files);
    return status;
}

static enum tl_status copy(const struct tl_dropped_folder *folder, const char *key,
                           struct tl_why *why)
{
    struct tl_file_bytes content = {NULL, 0};
    struct tl_json *about;
    enum tl_status status = tl_dropped_folder_read(folder, key, &about, &content, why);

    if (status == TL_OK)
        status = tl_handover_leave(&folder->ws->records, TL_DROPPED_COPY_TASK, key,
                                   tl_bytes(content.text, content.len), why);
    tl_file_bytes_free(&content);
    tl_json_free(about);
    return status;
}

static enum tl_status replace(const struct tl_dropped_folder *folder, const char *key,
                              const char *hash, struct tl_why *why)
{
    struct tl_records *records = &folder->ws->records;
    struct tl_file_bytes file;
    const bool found = tl_item_get_bytes(records, CORRECTION(hash), &file);
    const struct tl_bytes content = tl_bytes(file.text, file.len);
    char actual[HASH_TEXT];
    enum tl_status status = drop(records, CORRECTION(hash), why);

    if (status == TL_OK && (!found || strcmp(hash_of(actual, content), hash) != 0))
        status = tl_why_set(why, TL_ERR_STALE, "the corrected file was lost; upload it again");
    if (status == TL_OK)
        status = tl_dropped_folder_replace(folder, key, content, why);
    tl_file_bytes_free(&file);
    return status;
}

enum tl_status tl_dropped_relay_task(struct tl_workspace *ws, const char *top,
                                     const struct tl_setting_change *task, struct tl_why *why)
{
    const struct tl_dropped_folder folder = folder_at(ws, top);
    const char *value = tl_json_get_str(task->values, "value");
    const size_t len = strcspn(value, " ");
    const char *rest = value + len + (value[len] != '\0');
    enum tl_status status = items_open(ws, why);

    if (status != TL_OK)
        return status;
    TL_TEXT(key, "%.*s", (int)len, value);
    if (strcmp(task->subject, TL_DROPPED_COPY_TASK) == 0)
        return copy(&folder, key, why);
    if (strcmp(task->subject, TL_DROPPED_REPLACE_TASK) == 0)
        return replace(&folder, key, rest, why);
    TL_TEXT(note, "%s\n", rest);
    status = tl_dropped_folder_close(&folder, key, note, why);
    return status == TL_OK ? tl_dropped_relay_publish(ws, top, why) : status;
}

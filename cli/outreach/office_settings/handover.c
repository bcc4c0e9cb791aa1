/* Both ends of a file's way from the routine to a server. */
#include "handover.h"

#include "workspace/inside.h"

#include "tl/settings.h"

#define COPY_LIFE_S    3600
#define ANSWER_WAIT_MS 10000u

enum tl_status tl_handover_ask(struct tl_workspace *ws, const char *task, const char *value,
                               struct tl_why *why)
{
    struct tl_json *values = TL_OBJECT(TL_STR("value", value));
    struct tl_json *change = NULL;
    char reference[2u * 16 + 1u];
    enum tl_status status;

    tl_random_hex(reference, 16);
    status = tl_setting_ask(ws,
                            &(struct tl_setting_request){.setting = TL_SETTING_TASK,
                                                         .subject = task,
                                                         .values = values,
                                                         .reference = reference,
                                                         .name = "your staff",
                                                         .wait_ms = ANSWER_WAIT_MS},
                            &change, why);
    if (status == TL_OK && tl_json_get(change, "done") == NULL)
        status = tl_why_set(why, TL_ERR_TIMEOUT,
                            "your request is saved, and waits for the daily routine's next round");
    tl_json_free(change);
    tl_json_free(values);
    return status;
}

enum tl_status tl_handover_fetch(struct tl_workspace *ws, const char *task, const char *key,
                                 struct tl_file_bytes *content, struct tl_why *why)
{
    const struct tl_item_name copy = {task, key};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    TL_TEXT(value, "%s ", key);

    *content = (struct tl_file_bytes){NULL, 0};
    /* An earlier request may have left the copy. */
    if (status == TL_OK && !tl_item_get_bytes(records, copy, content)) {
        status = tl_handover_ask(ws, task, value, why);
        if (status == TL_ERR_TIMEOUT ||
            (status == TL_OK && !tl_item_get_bytes(records, copy, content)))
            status = tl_why_set(why, TL_ERR_TIMEOUT,
                                "the daily routine hands the file over in its next round; try "
                                "again in a few minutes");
    }
    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_item_drop(records, copy);
    status = tl_records_commit(records->db, why);
    if (status != TL_OK)
        tl_file_bytes_free(content);
    return status;
}

enum tl_status tl_handover_leave(struct tl_records *records, const char *task, const char *key,
                                 struct tl_bytes content, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_item_put_bytes(records, (struct tl_item_name){task, key}, content, COPY_LIFE_S);
    return tl_records_commit(records->db, why);
}

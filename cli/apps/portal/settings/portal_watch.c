/* Compares the routine's copy with the last one. */
#include "portal_watch.h"

#include "base/mem.h"
#include "office_settings/portal_copy.h"
#include "workspace/inside.h"

static bool are_same(const struct tl_json *one, const struct tl_json *other)
{
    char *texts[] = {tl_json_dump_sorted(one), tl_json_dump_sorted(other)};
    const bool same = strcmp(texts[0], texts[1]) == 0;

    for (size_t i = 0; i < 2; i++) {
        tl_mem_free_secret(texts[i]);
    }
    return same;
}

bool tl_portal_watch_look(struct tl_portal_watch *watch)
{
    struct tl_records *records = NULL;
    struct tl_why ignored = {0};
    struct tl_json *copy = NULL;

    if (watch->ws == NULL)
        watch->ws = tl_workspace_new(watch->config);
    if (tl_workspace_records(watch->ws, &records, &ignored) == TL_OK)
        copy = tl_portal_copy_open(records, &watch->ws->key);
    else
        records = NULL;
    watch->for_another_key = records != NULL && copy == NULL && tl_portal_copy_exists(records);
    if (records == NULL || tl_db_status(records->db, &ignored) != TL_OK) {
        tl_workspace_free(watch->ws);
        watch->ws = NULL;
    }
    if (copy == NULL || (watch->copy != NULL && are_same(copy, watch->copy))) {
        tl_json_free(copy);
        return false;
    }
    tl_json_free(watch->copy);
    watch->copy = copy;
    return true;
}

void tl_portal_watch_close(struct tl_portal_watch *watch)
{
    if (watch->ws != NULL)
        tl_workspace_free(watch->ws);
    tl_json_free(watch->copy);
}

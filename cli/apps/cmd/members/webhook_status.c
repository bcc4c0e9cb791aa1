/* Reads from the member's records which webhooks are in trouble. */
#include "webhook_status.h"

#include "base/mem.h"
#include "records/webhooks.h"
#include "workspace/inside.h"

/* A status must not begin the records. */
static bool has_records(const struct tl_workspace *ws)
{
    const struct tl_workspace_place *place = &ws->place;
    char path[TL_PATH_MAX];

    return ws->records.db != NULL || ws->config.records != NULL ||
           (place->server[0] != '\0' && place->has_key) ||
           (place->folder[0] != '\0' &&
            tl_path_join(path, sizeof path, place->folder, TL_RECORDS_FILE) &&
            tl_file_exists(path));
}

static struct tl_json *problem_of(const struct tl_webhook_row *hook)
{
    struct tl_json *problem = TL_OBJECT(TL_STR("webhook", hook->name), TL_BOOL("failed", true));
    TL_EMPTY_TEXT(text);

    tl_text_set(&text, "webhook '%s'%s: %s", hook->name, hook->stopped ? " is stopped" : "",
                hook->problem);
    tl_json_set_str(problem, "text", text);
    tl_text_set(&text, "tally webhook replay %s", hook->name);
    tl_json_set_str(problem, "command", hook->stopped ? text : "tally webhook list");
    return problem;
}

void tl_webhook_status(struct tl_json *row, struct tl_workspace *ws)
{
    struct tl_why ignored = {0};
    struct tl_webhook_rows hooks;
    struct tl_records *records;
    struct tl_json *problems;

    if (!has_records(ws) || tl_workspace_records(ws, &records, &ignored) != TL_OK)
        return;
    hooks = tl_webhook_rows(records);
    problems = tl_json_array();
    for (size_t i = 0; i < hooks.count; i++)
        if (hooks.item[i].failing_s != 0 && tl_webhook_row_is_active(&hooks.item[i]))
            tl_json_add(problems, problem_of(&hooks.item[i]));
    if (tl_json_count(problems) > 0)
        tl_json_set(row, "webhook_problems", tl_json_keep(problems));
    tl_json_free(problems);
    tl_mem_free(hooks.item);
}

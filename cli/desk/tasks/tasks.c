/* Puts the tasks of all sources into one list. */
#include "tasks.h"

#include "base/tell.h"
#include "result/emit.h"
#include "workspace/bureau_work.h"

#include "tl/customer_roll.h"

static struct tl_json *urgent_first(const struct tl_json *rows)
{
    struct tl_json *sorted = tl_json_array();

    for (int urgent = 1; urgent >= 0; urgent--)
        TL_EACH_ITEM (row, rows)
            if ((tl_json_get_bool(row, "urgent") || tl_json_get_bool(row, "failed")) ==
                (urgent == 1))
                tl_json_add(sorted, tl_json_keep(row));
    return sorted;
}

/* A bureau's rows lead only to pages that it has.  It still hears of every failure. */
static struct tl_json *for_bureau(struct tl_json *take_rows)
{
    struct tl_json *kept = tl_json_array();

    TL_EACH_ITEM (each, take_rows) {
        struct tl_json *row = tl_json_keep(each);
        const bool has_page = tl_bureau_has(TL_WORK_PAGE, tl_json_get_str(row, "page"));

        if (!has_page)
            tl_json_set_str(row, "page", "/node");
        if (has_page || tl_json_get_bool(row, "failed"))
            tl_json_add(kept, tl_json_keep(row));
        tl_json_free(row);
    }
    tl_json_free(take_rows);
    return kept;
}

enum tl_status tl_today_tasks(struct tl_workspace *ws, const struct tl_json *survey,
                              const struct tl_json *roll, const struct tl_json *found,
                              struct tl_json **out, struct tl_why *why)
{
    struct tl_tasks t = {.ws = ws,
                         .collects = !tl_member_is_bureau(ws),
                         .survey = survey,
                         .rows = tl_json_array(),
                         .why = why};
    struct tl_json *sorted;

    t.status = tl_workspace_records(ws, &t.records, why);
    if (t.status == TL_OK)
        tl_tasks_of_machine(&t);
    if (t.status == TL_OK && survey != NULL)
        tl_tasks_of_bureaus(&t);
    if (t.status == TL_OK && survey != NULL && t.collects)
        tl_tasks_of_ledger(&t, roll);
    if (t.status == TL_OK)
        t.status = tl_db_status(t.records->db, why);
    TL_EACH_ITEM (row, found)
        tl_json_add(t.rows, tl_json_keep(row));
    if (!t.collects)
        t.rows = for_bureau(t.rows);
    sorted = urgent_first(t.rows);
    tl_json_free(t.rows);
    return tl_give_if_ok(t.status, sorted, out);
}

static const struct tl_column columns[] = {
    TL_COLUMN("what", "kind", WORD, .in = TL_IN_DATA),
    TL_COLUMN("urgent", "urgent", FLAG, .rank = 3),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("text", "what", TEXT, .rank = 1),
    TL_COLUMN("detail", "more", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("page", "page", TEXT, .rank = 2),
    TL_COLUMN("button", "action", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("failed", "a job failed", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("news", "only worth knowing", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("mark", "grows with more to do", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_tasks_shape = {
    "tasks",
    "Needs a person",
    {{.list = true, .empty = "Nothing needs a person.", .columns = columns}}};

/* No name stands before a text here. */
static struct tl_json *public_row(const struct tl_json *task)
{
    struct tl_json *row = tl_json_object();

    for (const struct tl_column *column = columns; column->key != NULL; column++)
        tl_json_set(row, column->key, tl_json_keep(tl_json_get(task, column->key)));
    TL_TEXT(text, "%s%s", tl_json_get(task, "case") != NULL ? "a customer " : "",
            tl_json_get_str(task, "text"));
    tl_json_set_str(row, "text", text);
    return row;
}

enum tl_status tl_tasks_show(struct tl_workspace *ws, const struct tl_json *found,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *survey = NULL;
    struct tl_json *roll = NULL;
    struct tl_json *tasks = NULL;
    struct tl_why absent = {0};
    enum tl_status status = TL_OK;

    if (tl_workspace_reach(ws, &absent) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "the list lacks what only the node knows: %s",
                absent.text);
    else if ((status = tl_today_survey(ws, &survey, why)) == TL_OK && !tl_member_is_bureau(ws))
        status = tl_roll_count(ws, &roll, why);
    if (status == TL_OK)
        status = tl_today_tasks(ws, survey, roll, found, &tasks, why);
    TL_EACH_ITEM (task, tasks)
        tl_json_add(rows, public_row(task));
    tl_json_free(tasks);
    tl_json_free(roll);
    tl_json_free(survey);
    return tl_emit_if_ok(status, sink, &tl_tasks_shape, &rows, why);
}

/* Adds one row to the list, and says who may act on it. */
#include "tasks.h"

#include <stdarg.h>

void tl_task_add(struct tl_tasks *t, const struct tl_task *task, const char *format, ...)
{
    struct tl_json *row = TL_OBJECT(TL_STR("what", task->what), TL_STR("page", task->page),
                                    TL_INT("can", task->can), TL_INT("mark", task->mark));
    char text[2048];
    va_list values;

    va_start(values, format);
    tl_shorten_list(text, sizeof text, format, values);
    va_end(values);
    tl_json_set_str(row, "text", text);
    tl_json_set_given(row, "detail", task->detail);
    tl_json_set_given(row, "button", task->button);
    tl_json_set_given(row, "case", task->case_id);
    tl_json_set_given(row, "number", task->number);
    TL_SET(row, TL_BOOL("urgent", task->urgent), TL_BOOL("failed", task->failed),
           TL_BOOL("summed", task->summed), TL_BOOL("news", task->news));
    tl_json_add(t->rows, row);
}

void tl_task_count(struct tl_tasks *t, struct tl_task task, int64_t count, const char *one,
                   const char *many)
{
    if (task.mark == 0)
        task.mark = count;
    if (count > 0)
        tl_task_add(t, &task, "%" PRId64 " %s", count, count == 1 ? one : many);
}

/* Who may open the page at which something is mended. */
unsigned tl_task_page_needs(const char *page)
{
    static const struct {
        const char *start;
        unsigned can;
    } pages[] = {{"/settings/state", TL_CAN_DECIDE}, {"/settings/backups", TL_CAN_ADMIN},
                 {"/settings/cards", TL_CAN_ADMIN},  {"/settings", TL_CAN_MANAGE},
                 {"/money", TL_CAN_BOOKKEEP},        {"/compliance/bureaus", TL_CAN_OVERSEE},
                 {"/forms/facts", TL_CAN_DECIDE}};

    for (size_t i = 0; i < TL_COUNT(pages); i++)
        if (strncmp(page, pages[i].start, strlen(pages[i].start)) == 0)
            return pages[i].can;
    return TL_CAN_VIEW;
}

/* A collector's own callbacks and calls. */
#include "today.h"

#include "base/moment.h"

#include "tl/calls.h"

static struct tl_json *say_their_time(const char *moment_text)
{
    struct tl_moment moment;
    struct tl_json *day;
    struct tl_json *minute;
    struct tl_json *said;

    if (tl_moment_read(tl_bytes_str(moment_text), &moment) != TL_OK)
        return NULL;
    day = tl_say_day(moment.date);
    minute = tl_say_minute(tl_moment_minute(&moment));
    said = tl_say("%s, %s", tl_json_chars(day), tl_json_chars(minute));
    tl_json_free(day);
    tl_json_free(minute);
    return said;
}

static void fill_call(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "due");
    tl_json_set(to, "at", say_their_time(tl_json_get_str(row, "at")));
    tl_json_set(to, "owed",
                tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency")));
}

/* Today is of use without it, so a failure does not count. */
void tl_desk_add_callbacks(struct tl_page *page, struct tl_json *tasks)
{
    struct tl_sink *sink = tl_page_sink(page);

    if ((page->can & TL_CAN_COLLECT) != 0 &&
        tl_call_queue(page->ws, &(struct tl_call_queue_request){.due_callbacks = true}, sink,
                      &(struct tl_why){0}) == TL_OK)
        tl_desk_task(tasks,
                     tl_desk_count((int64_t)tl_json_count(tl_sink_tree_value(sink)),
                                   "callback is due", "callbacks are due"),
                     "/queue", "Open your queue");
}

void tl_desk_queue(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const struct tl_json *all;

    if (!tl_page_is_ok(page, tl_next_queue(page->ws, tl_desk_survey(page), NULL, sink, &why),
                       &why) ||
        !tl_desk_add_claim(page))
        return;
    all = tl_sink_tree_value(sink);
    tl_json_set(page->data, "rows", tl_desk_rows(page, tl_page_slice(page, all), fill_call));
    tl_page_pager(page,
                  &(struct tl_page_list){.path = "/queue", .total = (int64_t)tl_json_count(all)});
    tl_desk_show(page, "queue", "queue", "My queue");
}

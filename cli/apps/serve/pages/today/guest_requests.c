/* The requests of guest agencies that wait for the host, and the answers of its clients. */
#include "today.h"

#include "tl/guest_work.h"

#define SHOWN TL_PAGE_ROWS

static void fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    (void)page;
    tl_json_share(to, row, "request guest_name text asked_by_you");
}

static void set_oldest(struct tl_page *page, const struct tl_json *all)
{
    const size_t count = tl_json_count(all);
    struct tl_json *oldest = tl_json_array();
    struct tl_json *part = tl_json_object();

    for (size_t i = 0; i < count && i < SHOWN; i++)
        tl_json_add(oldest, tl_json_keep(tl_json_at(all, count - 1u - i)));
    tl_json_set(part, "rows", tl_desk_rows(page, oldest, fill));
    tl_json_set(part, "more",
                tl_desk_count((int64_t)(count - tl_json_count(oldest)), "more", "more"));
    tl_json_set(page->data, "guest_requests", part);
    tl_json_free(oldest);
}

void tl_desk_requests(struct tl_page *page)
{
    struct tl_json *args = tl_json_object();
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_op_client_requests.run(
        page->ws, &(struct tl_arguments){.operation = &tl_op_client_requests, .args = args}, sink,
        &why);
    const struct tl_json *all = tl_json_get(tl_sink_tree_value(sink), "requests");

    if (tl_json_count(all) > 0)
        set_oldest(page, all);
    tl_json_free(args);
    if (tl_page_is_ok(page, status, &why))
        tl_desk_show(page, "requests", "requests", "Requests and answers");
}

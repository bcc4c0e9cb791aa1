/* The requests of guest agencies that wait for the host, and the answers of its clients. */
#include "today.h"

#include "pages/areas.h"

#include "tl/guest_work.h"

#define SHOWN TL_PAGE_ROWS

static void fill(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    tl_json_share(to, row, "request text asked_by_you may_approve");
    tl_json_set_str(to, "other", tl_page_member(page, tl_json_get_str(row, "guest")));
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
    const struct tl_json *result = tl_page_ask(page, &tl_op_client_requests, NULL);
    const struct tl_json *all = tl_json_get(result, "requests");

    if (tl_json_count(all) > 0)
        set_oldest(page, all);
    if (result != NULL)
        tl_desk_show(page, "requests", "requests", "Requests and answers");
}

/* Whoever may ask may also note the answer. */
void tl_desk_request_seen(struct tl_page *page)
{
    struct tl_json *args = tl_page_args(page, &tl_op_client_request_answer, "request");

    tl_json_set_str(args, "answer", "seen");
    if (tl_page_change(page, &tl_op_client_request_answer, args) == NULL) {
        tl_desk_requests(page);
        return;
    }
    tl_page_notice(page, "the answer has left Today, and stays on the account's page");
    tl_page_go(page, "/");
}

/* Asks a node for the cases a filter takes, a page at a time. */
#include "scan.h"

#include "base/tell.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"
#include "show/show.h"

enum tl_status tl_scan_each(struct tl_client *client, struct tl_scan_query *filter,
                            tl_scan_each_visit *visit, void *context, struct tl_why *why)
{
    struct tl_scanned found = {.names = tl_names(client)};
    struct tl_progress progress;
    struct tl_case_page page = {.more = true};
    struct tl_case_item item;
    uint64_t seen = 0;
    enum tl_status status = tl_business_date(client, &found.today, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read the business date");
    tl_progress_start(&progress, tl_client_listener(client), "reading cases", 0);
    while (page.more && status == TL_OK) {
        status = tl_ask_scan(client, filter, &page, why);
        while (status == TL_OK && tl_list_next(&page.cases, &tl_case_item_record, &item)) {
            found.value = item.value;
            visit(context, &found);
            tl_progress_step(&progress, ++seen);
        }
        filter->after = page.next;
    }
    tl_progress_end(&progress);
    return tl_why_wrap(why, status, "cannot list the cases");
}

struct scan_view {
    tl_scan_visit *visit;
    void *context;
    bool failed;
};

static void show_one(void *context, const struct tl_scanned *found)
{
    struct scan_view *showing = context;
    struct tl_json *row = tl_show_case(found->names, found->value, found->today);

    if (row != NULL)
        showing->visit(showing->context, row);
    else
        showing->failed = true;
}

enum tl_status tl_scan_cases(struct tl_client *client, struct tl_scan_query *filter,
                             tl_scan_visit *visit, void *context, struct tl_why *why)
{
    struct scan_view showing = {visit, context, false};
    enum tl_status status = tl_scan_each(client, filter, show_one, &showing, why);

    return status == TL_OK && showing.failed ? tl_undecodable("SCAN", why) : status;
}

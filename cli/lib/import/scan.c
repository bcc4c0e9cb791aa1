/* Asks a node for the cases a filter takes, a page at a time. */
#include "scan.h"

#include "call/say.h"
#include "client/business_date.h"
#include "client/names.h"
#include "show/show.h"

static enum tl_status scan_page(struct tl_connection *connection, struct tl_scan_query *filter,
                                struct tl_case_page *page)
{
    struct tl_exchange exchange = {TL_METHOD_SCAN, &tl_scan_query_record, filter,
                                   &tl_case_page_record, page};

    return tl_ask(connection->client, "ask for cases", &exchange);
}

enum tl_status tl_scan_each(struct tl_connection *connection, struct tl_scan_query *filter,
                            tl_scan_each_visit *visit, void *context)
{
    struct tl_scanned found = {.names = tl_names(connection->client)};
    struct tl_progress progress;
    struct tl_case_page page = {.more = true};
    struct tl_case_item item;
    struct tl_why why = {0};
    uint64_t seen = 0;
    enum tl_status status = tl_business_date(connection->client, &found.today, &why);

    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot ask for the business date: %s", why.text);
        return status;
    }
    tl_progress_start(&progress, &tl_say_listener, "reading cases", 0);
    while (page.more && status == TL_OK) {
        status = scan_page(connection, filter, &page);
        while (status == TL_OK && tl_list_next(&page.cases, &tl_case_item_record, &item)) {
            found.value = item.value;
            visit(context, &found);
            tl_progress_step(&progress, ++seen);
        }
        filter->after = page.next;
    }
    tl_progress_end(&progress);
    return status;
}

struct showing {
    tl_scan_visit *visit;
    void *context;
};

static void show_one(void *context, const struct tl_scanned *found)
{
    const struct showing *showing = context;
    struct tl_json *row = tl_show_case(found->names, found->value, found->today);

    if (row != NULL)
        showing->visit(showing->context, row);
}

enum tl_status tl_scan_cases(struct tl_connection *connection, struct tl_scan_query *filter,
                             tl_scan_visit *visit, void *context)
{
    struct showing showing = {visit, context};

    return tl_scan_each(connection, filter, show_one, &showing);
}

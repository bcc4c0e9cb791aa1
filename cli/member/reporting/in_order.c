/* Stores the cases of a first build in the order of their ids, before the feed brings them.
 *
 * Rows lie in the file as they came, and the feed has cases in the order of their imports.  But
 * counting, the work list and each day's close go by id, and would read and write a page of the
 * file for every case. */
#include "private.h"

#include "client/any_case.h"
#include "client/early.h"
#include "client/names.h"

static void put_cases(struct tl_casebook *book, struct tl_list cases, uint64_t *needed)
{
    struct tl_case_item item;

    while (tl_list_next(&cases, &tl_case_item_record, &item)) {
        const uint64_t end = item.value.len != 0 ? tl_book_put_case(book, &item) : 0;

        if (end > *needed)
            *needed = end;
    }
}

/* The node makes the next page while one is stored.  The feed brings whatever is left out here, so
 * a failed request only ends this. */
enum tl_status tl_book_put_in_order(struct tl_casebook *book, uint64_t *needed, struct tl_why *why)
{
    struct tl_scan_query query;
    struct tl_case_page page = {.more = true};
    const struct tl_exchange exchange = {TL_METHOD_SCAN, &tl_scan_query_record, &query,
                                         &tl_case_page_record, &page};
    struct tl_early early = {0};
    struct tl_why ignored = {0};
    enum tl_status status = TL_OK;

    tl_scan_any(&query);
    while (status == TL_OK && page.more && !tl_book_long(book) &&
           tl_early_take(&early, book->client, &exchange, &ignored) == TL_OK) {
        const struct tl_list cases = {tl_book_keep(page.cases.raw), page.cases.count};

        status = tl_names_renew(book->client, why); /* a case may have a member that just joined */
        query.after = page.next;
        if (page.more)
            tl_early_send(&early, book->client, &exchange);
        book->height = page.height;
        put_cases(book, cases, needed);
        tl_book_drop(cases.raw);
    }
    tl_early_drop(&early);
    return status == TL_OK ? tl_book_confirm(book, why) : status;
}

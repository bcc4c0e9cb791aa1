/* Stores the feed's pages in a book whose history the node has. */
#include "lineage.h"
#include "rows.h"
#include "schema.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/business_date.h"
#include "client/names.h"

/* ---- a page ---- */

static void put_page(struct tl_casebook *book, const struct tl_feed_page *page)
{
    struct tl_book_anew *anew = tl_mem_new(1, sizeof *anew);
    struct tl_list items = page->cases;
    struct tl_case_item item;

    book->height = page->height;
    tl_book_put_page(book, page->leaves, anew);
    while (tl_list_next(&items, &tl_case_item_record, &item))
        tl_book_put_case(book, &item);
    for (size_t i = 0; i < anew->count; i++)
        tl_book_make_anew(book, &anew->id[i]);
    book->next = page->next;
    tl_mem_free(anew);
}

static enum tl_status end_pages(struct tl_casebook *book, struct tl_why *why)
{
    const struct tl_cell cells[] = {
        tl_cell_int((int64_t)book->next), tl_cell_int((int64_t)book->height),
        tl_cell_int(book->last.leaf + 1u == book->next ? (int64_t)book->last.entry : -1),
        tl_cell_int(book->last.author)};

    TL_BOOK_RUN(book, "UPDATE progress SET next = ?, height = ?, entry = ?, author = ?", cells);
    return tl_book_commit(book, why);
}

/* ---- up to date ---- */

#define MUCH (8u * TL_FEED_LEAVES_MAX)

static struct tl_exchange feed_exchange(const struct tl_feed_query *query,
                                        struct tl_feed_page *page)
{
    return (struct tl_exchange){TL_METHOD_FEED, &tl_feed_query_record, query, &tl_feed_page_record,
                                page};
}

/* A page outlives the client's answer, as the node is asked for its history before it is stored. */
static void keep_page(struct tl_feed_page *page, const struct tl_feed_page *answer)
{
    tl_book_drop(page->leaves.raw);
    tl_book_drop(page->cases.raw);
    *page = *answer;
    page->leaves.raw = tl_book_keep(answer->leaves.raw);
    page->cases.raw = tl_book_keep(answer->cases.raw);
}

static enum tl_status ask(struct tl_casebook *book, struct tl_feed_page *page, struct tl_why *why)
{
    const struct tl_feed_query query = {.from = book->next};
    struct tl_feed_page answer;
    const struct tl_exchange exchange = feed_exchange(&query, &answer);
    enum tl_status status = tl_db_status(book->db, why);

    if (status == TL_OK)
        status = tl_client_call(book->client, &exchange, why);
    if (status != TL_OK)
        return status;
    keep_page(page, &answer);
    /* Tables store members by name, and the page may have one that just joined. */
    return page->next != book->next ? tl_names_renew(book->client, why) : TL_OK;
}

/* The node makes the next page while this one is stored; that one then takes its place. */
static enum tl_status turn_page(struct tl_casebook *book, struct tl_feed_page *page,
                                struct tl_why *why)
{
    const struct tl_feed_query query = {.from = page->next};
    struct tl_feed_page answer;
    const struct tl_exchange exchange = feed_exchange(&query, &answer);
    enum tl_status status;

    tl_client_ask_ahead(book->client, &exchange);
    put_page(book, page);
    status = tl_client_take(book->client, &exchange, why);
    if (status != TL_OK)
        return status;
    keep_page(page, &answer);
    status = tl_names_renew(book->client, why);
    if (status == TL_OK)
        status = tl_book_confirm(book, why);
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

static enum tl_status end_early(struct tl_casebook *book, enum tl_status status)
{
    struct tl_why why = {0}; /* the first failure is said */

    (void)end_pages(book, &why);
    return status;
}

/* One transaction; *over: that was all.  It begins when the first page is there, which somebody
 * else may have taken meanwhile.  A file takes many pages in it, so that each place of an index is
 * written once; a server takes one, as it must not wait for the node.  Pages before a failure of
 * the node stay. */
static enum tl_status take_pages(struct tl_casebook *book, struct tl_feed_page *page, bool *over,
                                 struct tl_progress *progress, struct tl_why *why)
{
    uint64_t first = book->next;
    enum tl_status status = tl_book_begin(book, why);

    if (status != TL_OK || book->next != first) {
        tl_db_rollback(book->db);
        return status;
    }
    while (page->next < page->log_size && !tl_db_is_far(book->db) && !tl_book_long(book)) {
        status = turn_page(book, page, why);
        if (status != TL_OK)
            return end_early(book, status);
        tl_progress_step(progress, book->next);
    }
    put_page(book, page);
    tl_progress_step(progress, book->next);
    *over = book->next >= page->log_size;
    return end_pages(book, why);
}

static enum tl_status follow(struct tl_casebook *book, struct tl_progress *progress,
                             struct tl_why *why)
{
    struct tl_feed_page page = {.log_size = UINT64_MAX};
    bool over = false;
    enum tl_status status = TL_OK;

    while (!over && status == TL_OK) {
        tl_book_read_progress(book);
        status = ask(book, &page, why);
        if (status != TL_OK)
            break;
        if (progress->total == 0)
            tl_progress_start(progress, tl_client_listener(book->client), "reading records",
                              page.log_size);
        if (page.log_size > book->next && page.log_size - book->next > MUCH)
            tl_book_much(book, true);
        /* A book without a mark gets one even so. */
        over = page.next == book->next && book->stored.height != 0;
        if (over)
            book->height = page.height;
        else
            status = take_pages(book, &page, &over, progress, why);
    }
    tl_book_drop(page.leaves.raw);
    tl_book_drop(page.cases.raw);
    return status;
}

/* While much is written the accounts may stay as of an earlier leaf, until the next time. */
static enum tl_status follow_accounts(struct tl_casebook *book, struct tl_progress *progress,
                                      struct tl_why *why)
{
    bool level = false;
    enum tl_status status = follow(book, progress, why);

    for (int tries = 0; tries < 4 && !level && status == TL_OK; tries++) {
        status = tl_book_accounts(book, &level, why);
        if (!level && status == TL_OK)
            status = follow(book, progress, why);
    }
    return status;
}

enum tl_status tl_book_follow(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_progress progress = {0};
    enum tl_status status = follow_accounts(book, &progress, why);

    if (progress.total != 0)
        tl_progress_end(&progress);
    /* A long way may take longer than a day. */
    if (status == TL_OK)
        status = tl_business_date(book->client, &book->closed_on, why);
    if (status == TL_OK)
        status = tl_book_look_again(book, why);
    if (status == TL_OK)
        status = tl_book_count(book, why);
    if (status == TL_OK) /* also of an answer that said there is nothing new */
        status = tl_book_confirm(book, why);
    tl_book_much(book, false);
    return status;
}

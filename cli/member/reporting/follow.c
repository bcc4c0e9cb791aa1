/* Stores the feed's pages in a book whose history the node has. */
#include "policies.h"
#include "private.h"
#include "schema.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/business_date.h"
#include "client/early.h"
#include "client/names.h"

/* So many leaves to read make an update a large one. */
#define MUCH (8u * TL_FEED_LEAVES_MAX)

struct book_follower {
    struct tl_casebook *book;
    struct tl_feed_page page; /* current; its lists are owned */
    struct tl_book_stop stop;
    uint64_t next;   /* where this program left the book; UINT64_MAX: it has not begun */
    uint64_t height; /* where it stopped before the ledger's end; 0: it did not */
    bool to_the_end;
    uint64_t named;        /* the height of the page for which the members' names were last read */
    struct tl_early guess; /* the request for a later page, */
    uint64_t guess_from;   /* which begins here */
    struct tl_progress progress;
};

/* ---- storing a page ---- */

/* Cases come first: a leaf would leave a short row for its case, which the record then outgrows. */
static void put_page(struct book_follower *f)
{
    struct tl_casebook *book = f->book;
    struct tl_book_anew *anew = tl_mem_new(1, sizeof *anew);
    struct tl_list items = f->page.cases;
    struct tl_case_item item;

    book->height = f->page.height;
    while (tl_list_next(&items, &tl_case_item_record, &item))
        tl_book_stop_need(&f->stop, &f->page, tl_book_put_case(book, &item));
    tl_book_put_page(book, f->page.leaves, anew);
    for (size_t i = 0; i < anew->count; i++)
        tl_book_pend(book, TL_BOOK_ANEW, &anew->id[i]);
    f->next = book->next = f->page.next;
    f->height = tl_book_stop_after(&f->stop, &f->page);
    tl_progress_step(&f->progress, book->next);
    tl_mem_free(anew);
}

static enum tl_status end_pages(const struct book_follower *f, struct tl_why *why)
{
    struct tl_casebook *book = f->book;
    const struct tl_cell cells[] = {
        tl_cell_int((int64_t)book->next),
        tl_cell_int((int64_t)(f->height != 0 ? f->height : book->height)),
        tl_cell_int(book->last.leaf + 1u == book->next ? (int64_t)book->last.entry : -1),
        tl_cell_int(book->last.author)};

    TL_BOOK_RUN(book, "UPDATE progress SET next = ?, height = ?, entry = ?, author = ?", cells);
    return tl_book_commit(book, why);
}

/* ---- asking for a page ---- */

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

/* `limit` 0: as many leaves as a page has. */
static enum tl_status ask(struct book_follower *f, uint32_t limit, struct tl_why *why)
{
    const struct tl_feed_query query = {.from = f->book->next, .limit = (uint16_t)limit};
    struct tl_feed_page answer;
    const struct tl_exchange exchange = feed_exchange(&query, &answer);
    enum tl_status status = tl_db_status(f->book->db, why);

    if (status == TL_OK)
        status = tl_client_call(f->book->client, &exchange, why);
    if (status == TL_OK)
        keep_page(&f->page, &answer);
    return status;
}

/* A page that is cut is asked for again, so that it has only the cases of its own leaves. */
static enum tl_status prepare_page(struct book_follower *f, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    uint32_t leaves;

    f->stop.height = 0;
    if (!f->to_the_end && tl_book_stop_find(&f->stop, &f->page, &leaves)) {
        if (leaves > 0)
            status = ask(f, leaves, why);
        else
            keep_page(&f->page, &(struct tl_feed_page){.next = f->book->next,
                                                       .height = f->page.height,
                                                       .log_size = f->page.log_size});
        if (f->page.leaves.count != leaves) /* its cases have grown, and fewer fit */
            f->stop.height = 0;
    }
    if (status != TL_OK || f->page.next == f->book->next || f->page.height == f->named)
        return status;
    /* The page may have a member that just joined.  Tables store members by name. */
    f->named = f->page.height;
    status = tl_names_renew(f->book->client, why);
    return status == TL_OK ? tl_book_sight_check(f->book, why) : status;
}

/* The request for the next page.  After a page that passed over no leaf, the one after the next
 * likely begins a full page later.  Asking for it now hides the node's sync of its read log. */
static struct tl_early ask_early(struct book_follower *f)
{
    struct tl_feed_query query = {.from = f->page.next};
    const struct tl_exchange exchange = feed_exchange(&query, NULL);
    struct tl_early next = f->guess;

    f->guess = (struct tl_early){0};
    if (next.client == NULL || f->guess_from != query.from) {
        tl_early_drop(&next);
        tl_early_send(&next, f->book->client, &exchange);
    }
    f->guess_from = query.from += TL_FEED_LEAVES_MAX;
    if (f->page.leaves.count == TL_FEED_LEAVES_MAX &&
        f->page.next - f->book->next == TL_FEED_LEAVES_MAX && query.from < f->stop.needed)
        tl_early_send(&f->guess, f->book->client, &exchange);
    return next;
}

/* The node makes the next page while this one is stored; that one then takes its place. */
static enum tl_status turn_page(struct book_follower *f, struct tl_why *why)
{
    struct tl_casebook *book = f->book;
    const struct tl_feed_query query = {.from = f->page.next};
    struct tl_feed_page answer;
    const struct tl_exchange exchange = feed_exchange(&query, &answer);
    struct tl_early early = ask_early(f);
    enum tl_status status;

    put_page(f);
    status = tl_early_take(&early, book->client, &exchange, why);
    if (status == TL_OK && answer.height < f->page.height) /* it overtook the page before */
        status = tl_client_call(book->client, &exchange, why);
    if (status != TL_OK || f->height != 0)
        return status;
    keep_page(&f->page, &answer);
    status = prepare_page(f, why);
    if (status == TL_OK)
        status = tl_book_confirm(book, why);
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

/* ---- up to date ---- */

static enum tl_status end_early(const struct book_follower *f, enum tl_status status)
{
    struct tl_why why = {0}; /* the first failure is said */

    (void)end_pages(f, &why);
    return status;
}

static bool is_much(const struct book_follower *f)
{
    return f->page.log_size > f->book->next && f->page.log_size - f->book->next > MUCH;
}

/* The node looks at everybody's cases to list the member's, so that pays only if the first page
 * passed over few leaves.  Nor is such a page the last, so a newer one follows those cases. */
static enum tl_status begin_build(struct book_follower *f, struct tl_why *why)
{
    tl_book_indexes_drop(f->book->db);
    f->book->unindexed = true;
    return f->page.next <= MUCH / 2u ? tl_book_put_in_order(f->book, &f->stop.needed, why) : TL_OK;
}

/* One transaction; *over: that was all.  It begins when the first page is there, which somebody
 * else may have taken meanwhile.  A file takes many pages in it, so that each place of an index is
 * written once; a server takes one, as it must not wait for the node.  Pages before a failure of
 * the node stay. */
static enum tl_status take_pages(struct book_follower *f, bool *over, struct tl_why *why)
{
    struct tl_casebook *book = f->book;
    uint64_t first = book->next;
    enum tl_status status = tl_book_begin(book, why);

    if (status == TL_OK && first == 0 && book->next == 0 && is_much(f))
        status = begin_build(f, why);
    if (status != TL_OK || book->next != first) {
        tl_db_rollback(book->db);
        return status;
    }
    while (f->height == 0 && f->page.next < f->page.log_size && !tl_db_is_far(book->db) &&
           !tl_book_long(book)) {
        status = turn_page(f, why);
        if (status != TL_OK)
            return end_early(f, status);
    }
    if (f->height == 0)
        put_page(f);
    *over = f->height != 0 || book->next >= f->page.log_size;
    return end_pages(f, why);
}

/* The first page of a transaction.  Records that another run has stored may include any leaf that
 * the ledger has now. */
static enum tl_status first_page(struct book_follower *f, struct tl_why *why)
{
    struct tl_casebook *book = f->book;
    enum tl_status status;

    tl_book_read_progress(book);
    status = ask(f, 0, why);
    if (status != TL_OK)
        return status;
    if (book->next != f->next)
        f->stop = (struct tl_book_stop){.needed = f->page.log_size};
    f->next = book->next;
    if (f->progress.total == 0)
        tl_progress_start(&f->progress, tl_client_listener(book->client), "reading records",
                          f->page.log_size);
    if (is_much(f) && book->records == NULL) {
        tl_book_much(book, f->page.log_size - book->next);
        status = tl_book_policies_read(book, why); /* so that each case's row is written once */
    }
    return status == TL_OK ? prepare_page(f, why) : status;
}

static enum tl_status follow(struct book_follower *f, struct tl_why *why)
{
    struct tl_casebook *book = f->book;
    bool over = false;
    enum tl_status status = TL_OK;

    f->height = 0;
    while (!over && status == TL_OK) {
        status = first_page(f, why);
        if (status != TL_OK)
            break;
        /* A book without a mark gets one even so. */
        over = f->page.next == book->next && f->stop.height == 0 && book->stored.height != 0;
        if (over)
            book->height = f->page.height;
        else
            status = take_pages(f, &over, why);
        tl_early_drop(&f->guess);
    }
    return status;
}

/* While much is written the accounts may stay as of an earlier leaf, until the next time. */
static enum tl_status follow_accounts(struct book_follower *f, struct tl_why *why)
{
    bool level = false;
    enum tl_status status = follow(f, why);

    for (int tries = 0; tries < 4 && !level && f->height == 0 && status == TL_OK; tries++) {
        status = tl_book_accounts(f->book, &level, why);
        if (!level && status == TL_OK)
            status = follow(f, why);
    }
    tl_progress_end(&f->progress);
    /* A long way may take longer than a day. */
    return status == TL_OK ? tl_business_date(f->book->client, &f->book->closed_on, why) : status;
}

/* The node says only which day is closed now.  If that has changed, it is not known for an earlier
 * block, and the update cannot stop there. */
static enum tl_status follow_days(struct book_follower *f, struct tl_why *why)
{
    const int32_t closed_on = f->book->closed_on;
    enum tl_status status = follow_accounts(f, why);

    if (status != TL_OK || f->height == 0 || f->book->closed_on == closed_on)
        return status;
    f->to_the_end = true;
    return follow_accounts(f, why);
}

enum tl_status tl_book_follow(struct tl_casebook *book, struct tl_why *why)
{
    struct book_follower f = {.book = book, .next = UINT64_MAX};
    uint64_t needed = 0;
    enum tl_status status = follow_days(&f, why);

    book->unindexed = false;
    if (status == TL_OK)
        status = tl_book_index(book, why);
    if (status == TL_OK)
        status = tl_book_look_again(book, &needed, why);
    if (status == TL_OK && needed > book->next) {
        f.next = UINT64_MAX;
        status = follow_days(&f, why);
    }
    tl_book_drop(f.page.leaves.raw);
    tl_book_drop(f.page.cases.raw);
    if (f.height != 0)
        book->height = f.height;
    if (status == TL_OK)
        status = tl_book_count(book, why);
    if (status == TL_OK) /* also of an answer that said there is nothing new */
        status = tl_book_confirm(book, why);
    tl_book_much(book, 0);
    return status;
}

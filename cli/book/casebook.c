/* Opens a book and brings it up to date. */
#include "casebook.h"

#include "client/business_date.h"
#include "client/names.h"
#include "policies.h"
#include "rows.h"
#include "schema.h"

#include "tl/clock.h"

#include "base/mem.h"
#include "base/say.h"

#include <string.h>

/* ---- opening ---- */

/* Keys of one member may see more or less than each other, so a book is one key's. */
static void owner_of(const struct tl_casebook *book, struct tl_cell cells[3])
{
    const struct tl_client_config *config = tl_client_config(book->client);

    cells[0] =
        tl_cell_blob(tl_bytes(config->genesis->chain_id.b, sizeof config->genesis->chain_id.b));
    cells[1] = tl_cell_blob(tl_bytes(config->key->pub.b, sizeof config->key->pub.b));
    cells[2] = tl_cell_text(config->key->member);
}

/* Views read several tables. */
static void make_tables(struct tl_db *db)
{
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->tables != NULL)
            tl_db_script(db, (*table)->tables);
    for (const struct tl_table *const *table = tl_book_tables; *table != NULL; table++)
        if ((*table)->views != NULL)
            tl_db_script(db, (*table)->views);
}

/* Two programs may make it at the same time: one finds it made. */
static void make(struct tl_casebook *book)
{
    struct tl_cell cells[4];

    if (!tl_db_is_empty(book->db))
        return;
    owner_of(book, cells);
    cells[3] = tl_cell_int(TL_BOOK_FORMAT);
    tl_db_make(book->db);
    tl_db_begin(book->db);
    if (tl_db_is_empty(book->db)) {
        make_tables(book->db);
        tl_db_put(book->db,
                  "INSERT INTO progress (ledger, key, member, format, next, height, entry, author)"
                  " VALUES (?, ?, ?, ?, 0, 0, -1, 0)",
                  cells, 4);
    }
    tl_db_script(book->db, "COMMIT");
}

/* Other formats may have it elsewhere, or not at all. */
static bool take_format(void *host, const struct tl_db_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (strcmp(row->name[i], "format") == 0)
            *(int64_t *)host = row->cell[i].number;
    return false;
}

static enum tl_status format_ok(struct tl_casebook *book, struct tl_why *why)
{
    bool book_is_there = tl_db_has(book->db, "progress") && tl_db_has(book->db, "case_now");
    int64_t format = 0;
    enum tl_status status;

    if (book_is_there)
        tl_db_each(book->db, "SELECT * FROM progress", NULL, 0,
                   &(struct tl_db_visitor){take_format, &format});
    status = tl_db_status(book->db, why);
    if (status != TL_OK)
        return status;
    if (!book_is_there)
        return tl_why_set(why, TL_ERR_ENCODING, "it is another program's; name another one");
    if (format != TL_BOOK_FORMAT)
        return tl_why_set(why, TL_ERR_ENCODING, "another release made it; %s, and it is made anew",
                          tl_db_is_far(book->db) ? "drop its schema (DROP SCHEMA ... CASCADE)"
                                                 : "remove it");
    return TL_OK;
}

static enum tl_status is_ours(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_cell cells[3];
    enum tl_status status = format_ok(book, why);
    int64_t same;

    if (status != TL_OK)
        return status;
    owner_of(book, cells);
    same = tl_db_number(book->db, "SELECT count(*) FROM progress WHERE ledger = ? AND key = ?",
                        cells, 2, 0);
    status = tl_db_status(book->db, why);
    if (status == TL_OK && same != 1)
        status = tl_why_set(why, TL_ERR_WRONG_CHAIN,
                            "it was made with another key or for another ledger; name another one");
    return status;
}

enum tl_status tl_casebook_open(struct tl_casebook *book, const char *path,
                                struct tl_client *client, struct tl_why *why)
{
    enum tl_status status;

    *book = (struct tl_casebook){.client = client, .names = tl_names(client)};
    status = tl_db_open(&book->db, path, why);
    if (status != TL_OK)
        return status;
    make(book);
    status = is_ours(book, why);
    if (status != TL_OK)
        tl_casebook_close(book);
    return status;
}

void tl_casebook_close(struct tl_casebook *book)
{
    tl_book_policies_free(book);
    tl_mem_free(book->records);
    tl_db_close(book->db);
    book->db = NULL;
}

/* ---- a page ---- */

static bool take_progress(void *host, const struct tl_db_row *row)
{
    struct tl_casebook *book = host;

    book->next = (uint64_t)row->cell[0].number;
    book->last = (struct tl_book_last){book->next - 1u, (uint64_t)row->cell[1].number,
                                       (uint8_t)row->cell[2].number};
    return false;
}

static void read_progress(struct tl_casebook *book)
{
    tl_db_each(book->db, "SELECT next, entry, author FROM progress", NULL, 0,
               &(struct tl_db_visitor){take_progress, book});
}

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
    tl_db_script(book->db, "COMMIT");
    return tl_db_status(book->db, why);
}

/* ---- up to date ---- */

#define MUCH (8u * TL_FEED_LEAVES_MAX)

static struct tl_exchange feed_exchange(const struct tl_feed_query *query,
                                        struct tl_feed_page *page)
{
    return (struct tl_exchange){TL_METHOD_FEED, &tl_feed_query_record, query, &tl_feed_page_record,
                                page};
}

static enum tl_status ask(struct tl_casebook *book, struct tl_feed_page *page, struct tl_why *why)
{
    const struct tl_feed_query query = {.from = book->next};
    const struct tl_exchange exchange = feed_exchange(&query, page);
    enum tl_status status = tl_db_status(book->db, why);

    return status == TL_OK ? tl_client_call(book->client, &exchange, why) : status;
}

/* The node makes the next page while this one is stored; it then stands in its place. */
static enum tl_status turn_page(struct tl_casebook *book, struct tl_feed_page *page,
                                struct tl_why *why)
{
    const struct tl_feed_query query = {.from = page->next};
    const struct tl_exchange exchange = feed_exchange(&query, page);
    enum tl_status status;

    tl_client_ask_ahead(book->client, &exchange);
    put_page(book, page);
    status = tl_client_take(book->client, &exchange, why);
    return status == TL_OK ? tl_db_status(book->db, why) : status;
}

static enum tl_status end_early(struct tl_casebook *book, enum tl_status status)
{
    struct tl_why why = {""}; /* the first failure is said */

    (void)end_pages(book, &why);
    return status;
}

/* One transaction, which writes each place of an index once, however many leaves of its pages go
 * there; *over: that was all.  It begins when the first page is there, which somebody else may have
 * taken meanwhile.  What came before a failure stays. */
static enum tl_status take_pages(struct tl_casebook *book, struct tl_feed_page *page, bool *over,
                                 struct tl_progress *progress, struct tl_why *why)
{
    uint64_t first = book->next;

    tl_book_begin(book);
    read_progress(book);
    if (book->next != first) {
        tl_db_script(book->db, "ROLLBACK");
        return tl_db_status(book->db, why);
    }
    while (page->next < page->log_size && !tl_book_long(book)) {
        enum tl_status status = turn_page(book, page, why);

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
        read_progress(book);
        status = ask(book, &page, why);
        if (status != TL_OK)
            return status;
        if (progress->total == 0)
            tl_progress_start(progress, "leaves", page.log_size);
        book->ahead = page.log_size < book->next;
        if (!book->ahead && page.log_size - book->next > MUCH)
            tl_book_much(book, true);
        if (page.next == book->next) {
            book->height = page.height;
            return TL_OK;
        }
        status = take_pages(book, &page, &over, progress, why);
    }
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

enum tl_status tl_casebook_update(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_progress progress = {0};
    enum tl_status status = tl_business_date(book->client, &book->closed_on, why);

    if (status == TL_OK)
        status = follow_accounts(book, &progress, why);
    if (progress.total != 0)
        tl_progress_end(&progress);
    /* A long way may take longer than a day. */
    if (status == TL_OK)
        status = tl_business_date(book->client, &book->closed_on, why);
    if (status == TL_OK)
        status = tl_book_look_again(book, why);
    if (status == TL_OK)
        status = tl_book_count(book, why);
    tl_book_much(book, false);
    return status;
}

/* Puts an audited ledger into the tables of a book that nobody keeps. */
#include "made.h"

#include "policies.h"
#include "rows.h"
#include "schema.h"

#include "base/mem.h"
#include "call/old.h"
#include "call/say.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- a nameless file ---- */

static enum tl_status no_room(const char *folder)
{
    (void)tl_fail(TL_ERR_IO, "give TMPDIR a folder with room",
                  "cannot keep the ledger's tables in '%s': %s", folder, strerror(errno));
    return TL_ERR_IO;
}

static void tables_make(struct tl_db *db)
{
    const struct tl_cell cells[] = {tl_cell_blob(tl_bytes_str("nobody's")),
                                    tl_cell_int(TL_BOOK_FORMAT)};

    tl_book_tables_make(db);
    tl_db_put(db,
              "INSERT INTO progress (ledger, key, member, format, next, height, entry, author)"
              " SELECT b, b, '', f, 0, 0, -1, 0 FROM (SELECT ? AS b, ? AS f) t",
              cells, 2);
}

static enum tl_status nameless(struct tl_db **db)
{
    const char *set = getenv("TMPDIR");
    const char *folder = set != NULL && set[0] != '\0' ? set : "/tmp";
    char path[TL_PATH_MAX];
    struct tl_why why = {0};
    enum tl_status status;
    int fd;

    if (!tl_path_join(path, sizeof path, folder, "tally-XXXXXX"))
        return no_room(folder);
    fd = mkstemp(path);
    if (fd < 0)
        return no_room(folder);
    (void)close(fd);
    status = tl_db_open(db, path, &why);
    (void)unlink(path);
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot make tables in '%s': %s", folder, why.text);
        return status;
    }
    /* Who fails here begins anew: nothing has to outlive anything. */
    tl_db_script(*db, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN");
    tables_make(*db);
    return TL_OK;
}

/* ---- the walk ---- */

#define PAGE_BYTES (4u << 20)

/* Leaves come to the tables in pages, as a node feeds them. */
struct made {
    struct tl_casebook *book;
    struct tl_list page;
    struct tl_buf bytes;
    struct tl_book_anew anew;
    bool whole; /* the accounts */
};

static enum tl_status failed(const struct made *made)
{
    struct tl_why why = {0};
    enum tl_status status = tl_db_status(made->book->db, &why);

    if (status != TL_OK)
        (void)tl_fail(status, status == TL_ERR_ENCODING ? NULL : "give TMPDIR a folder with room",
                      "cannot put the ledger into tables: %s", why.text);
    return status;
}

static void page_end(struct made *made)
{
    made->anew.count = 0;
    tl_book_put_page(made->book, made->page, &made->anew);
    for (size_t i = 0; i < made->anew.count; i++)
        tl_book_make_anew(made->book, &made->anew.id[i]);
    made->page = (struct tl_list){0};
    made->bytes.len = 0;
}

static enum tl_status begin(void *host, const struct tl_genesis_file *genesis)
{
    struct made *made = host;

    made->book->names = &genesis->genesis;
    return TL_OK;
}

static enum tl_status see(void *host, const struct tl_past_leaf *leaf)
{
    struct made *made = host;
    bool decided = leaf->leaf.kind == TL_LEAF_DECISION;
    const struct tl_feed_leaf fed = {
        .index = leaf->index,
        .height = leaf->height,
        .time_ms = leaf->time_ms,
        .author = decided || leaf->member >= TL_MEMBERS_MAX ? UINT8_MAX : (uint8_t)leaf->member,
        .leaf = leaf->bytes};

    if (made->page.count == TL_FEED_LEAVES_MAX ||
        made->bytes.len + leaf->bytes.len + 64u > made->bytes.cap)
        page_end(made);
    tl_list_add(&made->page, &made->bytes, &tl_feed_leaf_record, &fed);
    return failed(made);
}

static bool take_case(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct made *made = host;
    struct tl_case_item item = {.value = value};

    memcpy(item.case_id.b, key.ptr + 1, TL_ID_BYTES);
    tl_book_put_case(made->book, &item);
    return true;
}

static bool take_account(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct made *made = host;
    struct tl_account account;

    (void)key;
    if (tl_record_decode(&tl_account_record, &account, value) != TL_OK)
        tl_book_unreadable(made->book, "an", "account");
    else
        made->whole = made->whole && tl_book_put_account(made->book, &account);
    return true;
}

static bool take_policy(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct made *made = host;

    (void)key;
    tl_book_policies_add(made->book, value);
    return true;
}

static enum tl_status scan(struct tl_overlay *state, uint8_t prefix, tl_overlay_visit *visit,
                           struct made *made)
{
    const uint8_t to = (uint8_t)(prefix + 1u);
    enum tl_status status =
        tl_overlay_scan(state, tl_bytes(&prefix, 1), tl_bytes(&to, 1), visit, made);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read the state: %s", tl_status_text(status));
    return status;
}

static enum tl_status arrive(void *host, const struct tl_past_point *point,
                             struct tl_overlay *state)
{
    struct made *made = host;
    struct tl_casebook *book = made->book;
    struct tl_why why = {0};
    enum tl_status status;

    page_end(made);
    book->height = point->height;
    book->closed_on = point->closed_on;
    status = scan(state, TL_STATE_POLICY, take_policy, made);
    if (status == TL_OK)
        status = scan(state, TL_STATE_CASE, take_case, made);
    made->whole = true;
    if (status == TL_OK)
        status = scan(state, TL_STATE_LEDGER, take_account, made);
    tl_book_end_accounts(book, made->whole);
    tl_db_script(book->db, "COMMIT");
    if (status != TL_OK || failed(made) != TL_OK)
        return status != TL_OK ? status : tl_db_status(book->db, &why);
    status = tl_book_count(book, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot count the ledger's cases: %s", why.text);
    return status;
}

enum tl_status tl_book_made(struct tl_casebook *book, const struct tl_args *args)
{
    struct made *made = tl_mem_new(1, sizeof *made);
    const struct tl_past_visitor visitor = {begin, see, arrive, made, NULL};
    enum tl_status status;

    *book = (struct tl_casebook){.last = {.entry = UINT64_MAX}};
    made->book = book;
    made->bytes = tl_buf(tl_mem_new(PAGE_BYTES, 1), PAGE_BYTES);
    status = nameless(&book->db);
    if (status == TL_OK)
        status = tl_past_walk_args(args, &visitor);
    tl_mem_free(made->bytes.ptr);
    tl_mem_free(made);
    book->names = NULL; /* they were the walk's */
    if (status != TL_OK)
        tl_casebook_close(book);
    return status;
}

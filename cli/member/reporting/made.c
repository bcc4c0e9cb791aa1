/* Puts an audited ledger into the tables of a book that nobody keeps. */
#include "made.h"

#include "policies.h"
#include "rows.h"
#include "schema.h"

#include "base/mem.h"

#include <errno.h>
#include <unistd.h>

/* ---- a nameless file ---- */

static enum tl_status scratch_status(const struct tl_casebook *book, struct tl_why *why)
{
    enum tl_status status = tl_db_status(book->db, why);

    if (status != TL_OK && status != TL_ERR_ENCODING && why != NULL)
        why->field = "temp_dir";
    return tl_why_wrap(why, status, "cannot fill a temporary database");
}

static void tables_make(struct tl_db *db)
{
    tl_book_tables_make(db);
    tl_db_put(db,
              "INSERT INTO progress (ledger, key, member, format, next, height, entry, author)"
              " SELECT b, b, '', f, 0, 0, -1, 0 FROM (SELECT ? AS b, ? AS f) t",
              TL_VALUES(tl_cell_blob(tl_bytes_str("nobody's")), TL_BOOK_FORMAT));
}

enum tl_status tl_book_scratch(struct tl_casebook *book, const char *temp_dir, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status;
    int fd;

    *book = (struct tl_casebook){.last = {.entry = UINT64_MAX}};
    errno = ENAMETOOLONG;
    fd = tl_path_join(path, sizeof path, temp_dir, "tally-XXXXXX") ? mkstemp(path) : -1;
    if (fd < 0)
        return tl_why_field(why, TL_ERR_IO, "temp_dir",
                            "cannot create a temporary database in '%s': %s", temp_dir,
                            strerror(errno));
    (void)close(fd);
    status = tl_db_open(&book->db, path, why);
    (void)unlink(path);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot create a temporary database in '%s'", temp_dir);
    /* Nothing here has to survive a crash. */
    tl_db_script(book->db, "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN");
    tables_make(book->db);
    return TL_OK;
}

enum tl_status tl_book_scratch_commit(struct tl_casebook *book, struct tl_why *why)
{
    tl_db_script(book->db, "COMMIT");
    return scratch_status(book, why);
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
    struct tl_why *why;
};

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
        .author = decided || !tl_is_party(leaf->member) ? UINT8_MAX : tl_host_of(leaf->member),
        .leaf = leaf->bytes};

    if (made->page.count == TL_FEED_LEAVES_MAX ||
        made->bytes.len + leaf->bytes.len + 64u > made->bytes.cap)
        page_end(made);
    tl_list_add(&made->page, &made->bytes, &tl_feed_leaf_record, &fed);
    return scratch_status(made->book, made->why);
}

static bool take_case(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct made *made = host;
    struct tl_case_item item = {.value = value};

    memcpy(item.case_id.b, key.ptr + 1, TL_ID_BYTES);
    (void)tl_book_put_case(made->book, &item);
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

static bool take_publication(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct made *made = host;

    tl_book_policies_publication(made->book, key, value);
    return true;
}

static enum tl_status scan(struct tl_overlay *state, uint8_t prefix, tl_overlay_visit *visit,
                           struct made *made)
{
    const uint8_t to = (uint8_t)(prefix + 1u);
    enum tl_status status =
        tl_overlay_scan(state, tl_bytes(&prefix, 1), tl_bytes(&to, 1), visit, made);

    return tl_why_wrap(made->why, status, "cannot read the ledger's state");
}

static enum tl_status arrive(void *host, const struct tl_past_point *point,
                             struct tl_overlay *state)
{
    struct made *made = host;
    struct tl_casebook *book = made->book;
    enum tl_status status;

    page_end(made);
    book->height = point->height;
    book->closed_on = point->closed_on;
    status = scan(state, TL_STATE_POLICY, take_policy, made);
    if (status == TL_OK)
        status = scan(state, TL_STATE_PUBLISHER, take_publication, made);
    if (status == TL_OK)
        status = scan(state, TL_STATE_CASE, take_case, made);
    made->whole = true;
    if (status == TL_OK)
        status = scan(state, TL_STATE_LEDGER, take_account, made);
    tl_book_end_accounts(book, made->whole);
    if (status == TL_OK)
        status = tl_book_scratch_commit(book, made->why);
    if (status != TL_OK)
        return status;
    return tl_why_wrap(made->why, tl_book_count(book, made->why),
                       "cannot count the ledger's cases");
}

enum tl_status tl_book_made(struct tl_casebook *book, const struct tl_past_source *source,
                            const char *temp_dir, struct tl_why *why)
{
    struct made *made = tl_mem_new(1, sizeof *made);
    const struct tl_past_visitor visitor = {begin, see, arrive, made, NULL};
    enum tl_status status;

    made->book = book;
    made->why = why;
    made->bytes = tl_buf(tl_mem_new(PAGE_BYTES, 1), PAGE_BYTES);
    status = tl_book_scratch(book, temp_dir, why);
    if (status == TL_OK)
        status = tl_past_walk(source, &visitor, why);
    tl_mem_free(made->bytes.ptr);
    tl_mem_free(made);
    book->names = NULL; /* they were the walk's */
    if (status != TL_OK)
        tl_casebook_close(book);
    return status;
}

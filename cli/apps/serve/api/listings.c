/* Keeps the rest of a long result for its next pages. */
#include "listings.h"

#include "base/mem.h"
#include "base/spool.h"
#include "result/emit.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <pthread.h>

#define LISTINGS_MAX  256u
#define OF_TOKEN_MAX  32u
#define KEEP_MS       (15u * 60u * 1000u) /* after its last page */
#define KEY_TEXT      64u
#define LISTING_BYTES 16u
#define ID_DIGITS     ((size_t)2 * LISTING_BYTES)
#define CURSOR_TEXT   (ID_DIGITS + 17u)

const struct tl_param tl_page_params[] = {
    TL_PARAM("limit", "rows on a page; default: 100", NUMBER, .min = 1, .max = TL_LISTING_ROWS_MAX),
    TL_PARAM("cursor", "`next_cursor` of the page before", TEXT, .max = 64), TL_PARAM_END};

struct lister {
    char id[ID_DIGITS + 1u];
    struct tl_hash token;
    const struct tl_route *route;
    char *args;
    char *head;         /* the result without the list's rows, and the warnings */
    char key[KEY_TEXT]; /* of the list in it */
    FILE *rows;         /* a line each; NULL: the place is free */
    uint64_t used_ms;
};

struct tl_listings {
    const char *temp_dir;
    pthread_mutex_t lock;
    struct lister listing[LISTINGS_MAX];
};

static void drop(struct lister *one)
{
    if (one->rows != NULL)
        (void)fclose(one->rows);
    tl_mem_free(one->args);
    tl_mem_free(one->head);
    *one = (struct lister){.rows = NULL};
}

struct tl_listings *tl_listings_new(const char *temp_dir)
{
    struct tl_listings *all = tl_mem_new(1, sizeof *all);

    all->temp_dir = temp_dir;
    TL_CHECK(pthread_mutex_init(&all->lock, NULL) == 0);
    return all;
}

void tl_listings_free(struct tl_listings *all)
{
    if (all == NULL)
        return;
    for (size_t i = 0; i < LISTINGS_MAX; i++)
        drop(&all->listing[i]);
    (void)pthread_mutex_destroy(&all->lock);
    tl_mem_free(all);
}

static void drop_old(struct tl_listings *all)
{
    const uint64_t now_ms = tl_clock_mono_ms();

    for (size_t i = 0; i < LISTINGS_MAX; i++)
        if (all->listing[i].rows != NULL && now_ms - all->listing[i].used_ms > KEEP_MS)
            drop(&all->listing[i]);
}

/* A token that asks only for first pages displaces its own listings, not others'. */
static void keep(struct tl_listings *all, const struct lister *take)
{
    struct lister *oldest = &all->listing[0];
    struct lister *own = NULL;
    size_t owned = 0;

    (void)pthread_mutex_lock(&all->lock);
    drop_old(all);
    for (struct lister *one = all->listing; one < all->listing + LISTINGS_MAX; one++) {
        const bool is_own = one->rows != NULL && tl_hash_eq(&one->token, &take->token);

        owned += is_own;
        oldest = one->used_ms < oldest->used_ms ? one : oldest;
        own = is_own && (own == NULL || one->used_ms < own->used_ms) ? one : own;
    }
    oldest = owned >= OF_TOKEN_MAX ? own : oldest;
    drop(oldest);
    *oldest = *take;
    oldest->used_ms = tl_clock_mono_ms();
    (void)pthread_mutex_unlock(&all->lock);
}

/* ---- a page ---- */

static int64_t page_rows(const struct tl_api_request *r)
{
    int64_t limit;

    return tl_json_number(tl_json_get(r->page, "limit"), &limit) ? limit : TL_LISTING_ROWS;
}

/* The request's own URL, with another cursor. */
static struct tl_json *link_to(const char *target, const char *cursor)
{
    const size_t cap = strlen(target) + sizeof "?&cursor=" + CURSOR_TEXT;
    char *link = tl_mem_new(cap, 1);
    const char *at = target + strcspn(target, "?");
    size_t len = (size_t)snprintf(link, cap, "%.*s?", (int)(at - target), target);
    struct tl_json *value;

    while (*at != '\0') {
        const size_t pair = strcspn(++at, "&");

        if (pair > 0 && strncmp(at, "cursor=", strlen("cursor=")) != 0)
            len += (size_t)snprintf(link + len, cap - len, "%.*s&", (int)pair, at);
        at += pair;
    }
    TL_FORMAT_INTO(link + len, cap - len, "cursor=%s", cursor);
    value = tl_json_str(link);
    tl_mem_free(link);
    return value;
}

bool tl_listing_is_own(const struct tl_route *route)
{
    return tl_param_named(route->operation->params, "cursor") != NULL;
}

void tl_listing_link(const struct tl_api_request *r, const struct tl_json *result)
{
    struct tl_json *body = tl_json_keep(result);
    const char *cursor = tl_json_get_chars(body, "next_cursor");

    tl_json_set(body, "next", cursor != NULL ? link_to(r->ask->target, cursor) : tl_json_null());
    if (cursor == NULL)
        tl_json_set(body, "next_cursor", tl_json_null());
    tl_json_free(body);
}

/* Without an id, this is the last page. */
static void set_next(struct tl_json *body, const struct tl_api_request *r, const char *id,
                     uint64_t offset)
{
    char cursor[CURSOR_TEXT];

    TL_FORMAT(cursor, "%.32s%" PRIx64, id != NULL ? id : "", offset);
    tl_json_set(body, "next", id != NULL ? link_to(r->ask->target, cursor) : tl_json_null());
    tl_json_set(body, "next_cursor", id != NULL ? tl_json_str(cursor) : tl_json_null());
}

/* ---- the first page ---- */

struct listing_pager {
    struct tl_sink sink;
    struct tl_api_request *r;
    struct tl_sink *tree;
    size_t section; /* the one that is paged */
    char key[KEY_TEXT];
    int64_t room;
    FILE *rest;
};

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    struct listing_pager *p = (struct listing_pager *)sink;
    const struct tl_section *s = sink->shape->section;

    while (s->columns != NULL && !(s->list && tl_section_in(s, TL_IN_JSON)))
        s++;
    p->section = (size_t)(s - sink->shape->section);
    TL_COPY(p->key, s->key != NULL ? s->key : "data");
    return tl_emit_begin(p->tree, sink->shape, why);
}

static enum tl_status put_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                              struct tl_why *why)
{
    struct listing_pager *p = (struct listing_pager *)sink;
    struct tl_json *part;

    if (section != p->section || p->room-- > 0)
        return p->tree->row(p->tree, section, row, why);
    if (p->rest == NULL)
        p->rest = tl_spool_file(p->r->api->listings->temp_dir);
    if (p->rest == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot make a temporary file");
    part = tl_section_json(&sink->shape->section[section], row);
    tl_json_print_line(part, p->rest);
    tl_json_free(part);
    return ferror(p->rest) == 0 ? TL_OK : tl_emit_flush(p->rest, why);
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    struct listing_pager *p = (struct listing_pager *)sink;
    const enum tl_status status = p->rest != NULL ? tl_emit_flush(p->rest, why) : TL_OK;

    return status == TL_OK ? tl_emit_end(p->tree, why) : status;
}

static void release(struct tl_sink *sink)
{
    struct listing_pager *p = (struct listing_pager *)sink;

    if (p->rest != NULL)
        (void)fclose(p->rest);
    tl_sink_free(p->tree);
    tl_mem_free(p);
}

struct tl_sink *tl_listing_sink(struct tl_api_request *r)
{
    struct listing_pager *p = tl_mem_new(1, sizeof *p);

    *p = (struct listing_pager){.sink = {begin, put_row, end, release, NULL},
                                .r = r,
                                .tree = tl_sink_tree(),
                                .room = page_rows(r)};
    return &p->sink;
}

static void keep_rest(struct listing_pager *p, struct tl_json *body)
{
    struct tl_api_request *r = p->r;
    struct tl_json *rows = tl_json_keep(tl_json_get(body, p->key));
    struct lister one = {.token = r->token.hash, .route = r->route, .rows = p->rest};
    uint8_t id[LISTING_BYTES];

    tl_random(id, sizeof id);
    tl_hex(one.id, tl_bytes(id, sizeof id));
    (void)memcpy(one.key, p->key, sizeof one.key);
    one.args = tl_json_dump_sorted(r->args);
    tl_json_set(body, p->key, tl_json_array());
    tl_json_set(body, "warnings", tl_json_keep(r->warnings));
    one.head = tl_json_dump(body);
    tl_json_set(body, p->key, rows);
    set_next(body, r, one.id, 0);
    keep(r->api->listings, &one);
    p->rest = NULL;
}

void tl_listing_first(struct tl_sink *sink, enum tl_status status, const struct tl_why *why)
{
    struct listing_pager *p = (struct listing_pager *)sink;
    const struct tl_json *result = tl_sink_tree_value(p->tree);
    struct tl_json *body;

    if (status != TL_OK || result == NULL) {
        tl_api_fail(p->r, status, why);
        return;
    }
    body = tl_json_is_object(result) ? tl_json_keep(result) : tl_json_object();
    if (tl_json_is_array(result))
        tl_json_set(body, p->key, tl_json_keep(result));
    if (p->rest != NULL)
        keep_rest(p, body);
    else
        set_next(body, p->r, NULL, 0);
    tl_api_conclude(p->r, status, why, body);
    tl_json_free(body);
}

/* ---- later pages ---- */

static struct lister *find(struct tl_listings *all, const struct tl_api_request *r,
                           const char *cursor)
{
    for (struct lister *one = all->listing; one < all->listing + LISTINGS_MAX; one++)
        if (one->rows != NULL && strncmp(one->id, cursor, ID_DIGITS) == 0 &&
            tl_hash_eq(&one->token, &r->token.hash))
            return one;
    return NULL;
}

static struct tl_json *parse(const char *text, size_t len)
{
    return tl_json_try(tl_bytes(text, len));
}

/* False: no row begins at that place. */
static bool read_rows(FILE *file, uint64_t offset, int64_t count, struct tl_json *rows)
{
    char *line = NULL;
    size_t cap = 0;
    bool sound = fseeko(file, (off_t)(offset - (offset > 0)), SEEK_SET) == 0 &&
                 (offset == 0 || fgetc(file) == '\n');

    for (ssize_t len; sound && count-- > 0 && (len = getline(&line, &cap, file)) > 0;) {
        struct tl_json *row = parse(line, (size_t)len);

        sound = row != NULL;
        if (sound)
            tl_json_add(rows, row);
    }
    free(line);
    return sound && ferror(file) == 0 && tl_json_count(rows) > 0;
}

static void read_page(struct tl_api_request *r, struct lister *one, uint64_t offset)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *body;
    uint64_t next;

    if (!read_rows(one->rows, offset, page_rows(r), rows)) {
        tl_json_free(rows);
        tl_api_refuse(r, TL_PROBLEM_INVALID, "the cursor is not one that this server gave out");
        return;
    }
    next = (uint64_t)ftello(one->rows);
    body = parse(one->head, strlen(one->head));
    tl_json_set(body, one->key, rows);
    set_next(body, r, fgetc(one->rows) != EOF ? one->id : NULL, next);
    one->used_ms = tl_clock_mono_ms();
    tl_api_send_json(r, 200, body);
}

static bool is_same_request(const struct lister *one, const struct tl_api_request *r)
{
    char *args = tl_json_dump_sorted(r->args);
    const bool same =
        one->route == r->route && (strcmp(args, one->args) == 0 || strcmp(args, "{}") == 0);

    tl_mem_free(args);
    return same;
}

void tl_listing_next(struct tl_api_request *r)
{
    struct tl_listings *all = r->api->listings;
    const char *cursor = tl_json_get_chars(r->page, "cursor");
    const size_t digits = strspn(cursor, "0123456789abcdef");
    struct lister *one;

    if (cursor[digits] != '\0' || digits <= ID_DIGITS || digits > ID_DIGITS + 12u) {
        tl_api_refuse(r, TL_PROBLEM_INVALID, "the cursor is not one that this server gave out");
        return;
    }
    (void)pthread_mutex_lock(&all->lock);
    drop_old(all);
    one = find(all, r, cursor);
    if (one == NULL)
        tl_api_refuse(r, TL_PROBLEM_GONE, "the cursor has expired; ask for the first page again");
    else if (!is_same_request(one, r))
        tl_api_refuse(r, TL_PROBLEM_INVALID,
                      "the cursor belongs to a request with another path or other filters");
    else
        read_page(r, one, strtoull(cursor + ID_DIGITS, NULL, 16));
    (void)pthread_mutex_unlock(&all->lock);
}

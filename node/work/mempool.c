/* Authors hang off their member, envelopes off their author in the order of
 * their sequence, and off a table by id. */
#include "tl/mempool.h"

#include "tl/check.h"

#include <stdlib.h>
#include <string.h>

#define ID_BUCKETS     4096u
#define AUTHOR_BUCKETS 256u
#define KEY_TO_FREE    8u
#define DAY_TO_KEY     64u

struct item {
    struct item *next;    /* of the author, ascending sequence */
    struct item *next_id; /* of the bucket */
    struct tl_pending waiting;
};

struct author {
    struct author *next_key; /* of the bucket */
    struct author *next;     /* of the member */
    struct tl_pubkey key;
    uint32_t member;
    uint32_t count;
    size_t bytes;
    uint64_t day_bytes; /* taken in today */
    uint64_t recorded;  /* its last sequence on the ledger, as far as the pool was told */
    uint64_t gap_ms;    /* since when its first envelope waits for one before it; 0: it does not */
    uint64_t had;       /* when it last had its turn, on the pool's count of turns */
    struct item *first;
    /* During a selection: */
    struct item *cursor;
    uint64_t had_here; /* `had` as the block's parent has it */
    struct author *behind;
};

/* Who is ready, the next one first. */
struct line {
    struct author *first;
    struct author *last;
};

struct member {
    struct author *authors;
    struct line line;
    uint64_t had_here;
    size_t bytes;
    uint32_t count;
    uint64_t day_bytes; /* taken in today */
};

struct tl_mempool {
    struct tl_mempool_limits limits;
    size_t bytes;
    uint32_t count;
    uint64_t turns; /* that authors have had in final blocks */
    uint64_t day;
    struct member member[TL_MEMBERS_MAX];
    struct author *by_key[AUTHOR_BUCKETS];
    struct item *by_id[ID_BUCKETS];
};

struct tl_mempool *tl_mempool_new(const struct tl_mempool_limits *limits)
{
    struct tl_mempool *pool = calloc(1, sizeof *pool);

    TL_CHECK(limits->members > 0 && limits->members <= TL_MEMBERS_MAX);
    if (pool != NULL)
        pool->limits = *limits;
    return pool;
}

void tl_mempool_members(struct tl_mempool *pool, uint32_t members)
{
    TL_CHECK(members >= pool->limits.members && members <= TL_MEMBERS_MAX);
    pool->limits.members = members;
}

static void free_author(struct author *author)
{
    struct item *next;

    for (struct item *item = author->first; item != NULL; item = next) {
        next = item->next;
        free(item);
    }
    free(author);
}

void tl_mempool_free(struct tl_mempool *pool)
{
    struct author *next;

    if (pool == NULL)
        return;
    for (uint32_t m = 0; m < pool->limits.members; m++) {
        for (struct author *author = pool->member[m].authors; author != NULL; author = next) {
            next = author->next;
            free_author(author);
        }
    }
    free(pool);
}

static size_t key_bucket(const struct tl_pubkey *key)
{
    return tl_get_u32be(key->b) % AUTHOR_BUCKETS;
}

static struct item **id_bucket(struct tl_mempool *pool, const struct tl_hash *id)
{
    return &pool->by_id[tl_get_u32be(id->b) % ID_BUCKETS];
}

static struct author *find_author(struct tl_mempool *pool, const struct tl_pubkey *key)
{
    struct author *author = pool->by_key[key_bucket(key)];

    while (author != NULL && memcmp(author->key.b, key->b, sizeof key->b) != 0)
        author = author->next_key;
    return author;
}

/* Authors are keys of the genesis file, so there are only so many for ever. */
static struct author *need_author(struct tl_mempool *pool, const struct tl_pending *w)
{
    struct author *author = find_author(pool, &w->author);
    struct author **bucket = &pool->by_key[key_bucket(&w->author)];

    if (author != NULL)
        return author;
    author = calloc(1, sizeof *author);
    if (author == NULL)
        return NULL;
    author->key = w->author;
    author->member = w->member;
    author->next_key = *bucket;
    *bucket = author;
    author->next = pool->member[w->member].authors;
    pool->member[w->member].authors = author;
    return author;
}

static struct item *find_item(struct tl_mempool *pool, const struct tl_hash *id)
{
    struct item *item = *id_bucket(pool, id);

    while (item != NULL && !tl_hash_eq(&item->waiting.id, id))
        item = item->next_id;
    return item;
}

/* One key may have eight times what is still free for its member, so that an import
 * leaves room for a clerk's entry. */
static bool leaves_room(size_t own, size_t more, size_t left)
{
    return own == 0 || own + more <= KEY_TO_FREE * left;
}

static bool has_room(const struct tl_mempool *pool, const struct author *author,
                     const struct tl_pending *w)
{
    const struct member *member = &pool->member[w->member];
    const struct tl_mempool_limits *limits = &pool->limits;
    size_t bytes = limits->bytes / limits->members;
    uint32_t envelopes = limits->envelopes / limits->members;

    if (pool->count >= limits->envelopes || pool->bytes + w->bytes.len > limits->bytes)
        return false;
    if (member->count >= envelopes || member->bytes + w->bytes.len > bytes)
        return false;
    return author == NULL || (leaves_room(author->count, 1, envelopes - member->count) &&
                              leaves_room(author->bytes, w->bytes.len, bytes - member->bytes));
}

/* A program that ran away does not keep its member from closing a day or revoking its key:
 * who has added little today may add a little more. */
static bool has_allowance(const struct tl_mempool *pool, const struct author *author,
                          const struct tl_pending *w)
{
    uint64_t limit = pool->limits.day_bytes;
    uint64_t own = author == NULL ? 0 : author->day_bytes;

    return limit == 0 || pool->member[w->member].day_bytes + w->bytes.len <= limit ||
           own + w->bytes.len <= limit / DAY_TO_KEY;
}

void tl_mempool_day(struct tl_mempool *pool, uint64_t day)
{
    if (day == pool->day)
        return;
    pool->day = day;
    for (uint32_t m = 0; m < pool->limits.members; m++) {
        pool->member[m].day_bytes = 0;
        for (struct author *a = pool->member[m].authors; a != NULL; a = a->next)
            a->day_bytes = 0;
    }
}

static enum tl_status may_put(struct tl_mempool *pool, const struct tl_pending *w,
                              uint64_t recorded)
{
    const struct author *author;

    if (find_item(pool, &w->id) != NULL)
        return TL_ERR_DUPLICATE;
    if (w->sequence <= recorded || w->sequence - recorded > pool->limits.ahead)
        return TL_ERR_SEQUENCE;
    author = find_author(pool, &w->author);
    for (const struct item *i = author == NULL ? NULL : author->first; i != NULL; i = i->next) {
        if (i->waiting.sequence == w->sequence)
            return TL_ERR_CONFLICT;
    }
    if (!has_allowance(pool, author, w))
        return TL_ERR_LIMIT;
    return has_room(pool, author, w) ? TL_OK : TL_ERR_FULL;
}

static struct item *copy_item(const struct tl_pending *w)
{
    struct item *item = malloc(sizeof *item + w->bytes.len);
    uint8_t *bytes = (uint8_t *)(item + 1);

    if (item == NULL)
        return NULL;
    memset(item, 0, sizeof *item);
    item->waiting = *w;
    memcpy(bytes, w->bytes.ptr, w->bytes.len);
    item->waiting.bytes = tl_bytes(bytes, w->bytes.len);
    return item;
}

enum tl_status tl_mempool_put(struct tl_mempool *pool, const struct tl_pending *w,
                              uint64_t recorded)
{
    enum tl_status st = may_put(pool, w, recorded);
    struct author *author;
    struct item *item;
    struct item **at;

    TL_CHECK(w->member < pool->limits.members);
    if (st != TL_OK)
        return st;
    author = need_author(pool, w);
    item = author == NULL ? NULL : copy_item(w);
    if (item == NULL)
        return TL_ERR_NO_MEMORY;
    author->recorded = recorded;
    for (at = &author->first; *at != NULL && (*at)->waiting.sequence < w->sequence;)
        at = &(*at)->next;
    item->next = *at;
    *at = item;
    item->next_id = *id_bucket(pool, &w->id);
    *id_bucket(pool, &w->id) = item;
    author->count++;
    author->bytes += w->bytes.len;
    author->day_bytes += w->bytes.len;
    pool->member[w->member].day_bytes += w->bytes.len;
    pool->member[w->member].count++;
    pool->member[w->member].bytes += w->bytes.len;
    pool->count++;
    pool->bytes += w->bytes.len;
    return TL_OK;
}

/* Points the cursor at the envelope that continues the author's sequence in the block's parent.
 * Turns in blocks that are not final yet come after all that are. */
static void place_cursor(const struct tl_mempool *pool, struct author *author, uint64_t next)
{
    author->cursor = author->first;
    while (author->cursor != NULL && author->cursor->waiting.sequence < next)
        author->cursor = author->cursor->next;
    if (author->cursor != NULL && author->cursor->waiting.sequence != next)
        author->cursor = NULL;
    author->had_here = author->had;
    if (next > author->recorded + 1)
        author->had_here += pool->turns + 1;
}

static void advance(struct author *author)
{
    struct item *at = author->cursor;
    struct item *next = at->next;

    if (next != NULL && next->waiting.sequence != at->waiting.sequence + 1)
        next = NULL;
    author->cursor = next;
}

/* Before the first that had its turn later. */
static void line_up(struct line *line, struct author *author)
{
    struct author **at = &line->first;

    while (*at != NULL && (*at)->had_here <= author->had_here)
        at = &(*at)->behind;
    author->behind = *at;
    *at = author;
    if (author->behind == NULL)
        line->last = author;
}

/* The next author of a line, which goes to its end if it has more. */
static const struct tl_pending *next_of(struct line *line)
{
    struct author *author = line->first;
    const struct tl_pending *next = &author->cursor->waiting;

    advance(author);
    line->first = author->behind;
    author->behind = NULL;
    if (author->cursor == NULL)
        return next;
    if (line->first == NULL)
        line->first = author;
    else
        line->last->behind = author;
    line->last = author;
    return next;
}

/* A member had its turn when one of its keys had. */
static void line_up_member(struct tl_mempool *pool, struct member *member,
                           const struct tl_mempool_choice *choice)
{
    member->line = (struct line){NULL, NULL};
    member->had_here = 0;
    for (struct author *a = member->authors; a != NULL; a = a->next) {
        place_cursor(pool, a, a->first == NULL ? 0 : choice->next(choice->host, &a->key));
        if (a->had_here > member->had_here)
            member->had_here = a->had_here;
        if (a->cursor != NULL)
            line_up(&member->line, a);
    }
}

/* Members that have something for the block, who had no turn for longest first. */
static uint32_t line_up_all(struct tl_mempool *pool, const struct tl_mempool_choice *choice,
                            struct member *members[TL_MEMBERS_MAX])
{
    uint32_t count = 0;

    for (uint32_t m = 0; m < pool->limits.members; m++) {
        struct member *member = &pool->member[m];
        uint32_t at = count;

        line_up_member(pool, member, choice);
        if (member->line.first == NULL)
            continue;
        for (; at > 0 && members[at - 1]->had_here > member->had_here; at--)
            members[at] = members[at - 1];
        members[at] = member;
        count++;
    }
    return count;
}

void tl_mempool_select(struct tl_mempool *pool, const struct tl_mempool_choice *choice)
{
    struct member *members[TL_MEMBERS_MAX];
    uint32_t count = line_up_all(pool, choice, members);
    uint32_t idle = 0;

    for (uint32_t m = 0; idle < count; m = (m + 1) % count) {
        struct line *line = &members[m]->line;

        idle = line->first == NULL ? idle + 1 : 0;
        if (line->first != NULL && !choice->take(choice->host, next_of(line)))
            return;
    }
}

static void forget_id(struct tl_mempool *pool, const struct item *item)
{
    struct item **at = id_bucket(pool, &item->waiting.id);

    while (*at != item)
        at = &(*at)->next_id;
    *at = item->next_id;
}

/* Takes the item behind `at` out of everything. */
static void remove_at(struct tl_mempool *pool, struct author *author, struct item **at)
{
    struct item *item = *at;
    struct member *member = &pool->member[author->member];

    *at = item->next;
    forget_id(pool, item);
    author->count--;
    author->bytes -= item->waiting.bytes.len;
    member->count--;
    member->bytes -= item->waiting.bytes.len;
    pool->count--;
    pool->bytes -= item->waiting.bytes.len;
    author->cursor = NULL;
    free(item);
}

void tl_mempool_final(struct tl_mempool *pool, const struct tl_pubkey *key, uint64_t sequence)
{
    struct author *author = find_author(pool, key);

    if (author == NULL || sequence <= author->recorded)
        return;
    author->recorded = sequence;
    author->had = ++pool->turns;
    author->gap_ms = 0;
    while (author->first != NULL && author->first->waiting.sequence <= sequence)
        remove_at(pool, author, &author->first);
}

void tl_mempool_drop(struct tl_mempool *pool, const struct tl_hash *id)
{
    const struct item *item = find_item(pool, id);
    struct author *author = item == NULL ? NULL : find_author(pool, &item->waiting.author);
    struct item **at;

    if (author == NULL)
        return;
    for (at = &author->first; *at != item;)
        at = &(*at)->next;
    while (*at != NULL)
        remove_at(pool, author, at);
}

static bool is_ready(const struct author *author)
{
    return author->first != NULL && author->first->waiting.sequence == author->recorded + 1;
}

bool tl_mempool_ready(const struct tl_mempool *pool)
{
    for (uint32_t m = 0; m < pool->limits.members; m++) {
        for (const struct author *a = pool->member[m].authors; a != NULL; a = a->next) {
            if (is_ready(a))
                return true;
        }
    }
    return false;
}

/* Whether what is missing before an author's first envelope did not come in time. */
static bool is_given_up(struct author *author, uint64_t now_ms)
{
    if (author->first == NULL || is_ready(author))
        author->gap_ms = 0;
    else if (author->gap_ms == 0)
        author->gap_ms = now_ms;
    else
        return now_ms - author->gap_ms >= TL_MEMPOOL_GAP_MS;
    return false;
}

uint32_t tl_mempool_expire(struct tl_mempool *pool, uint64_t now_ms)
{
    uint32_t before = pool->count;

    for (uint32_t m = 0; m < pool->limits.members; m++) {
        for (struct author *a = pool->member[m].authors; a != NULL; a = a->next) {
            if (!is_given_up(a, now_ms))
                continue;
            while (a->first != NULL)
                remove_at(pool, a, &a->first);
        }
    }
    return before - pool->count;
}

uint64_t tl_mempool_pending(struct tl_mempool *pool, const struct tl_pubkey *key, uint64_t recorded)
{
    const struct author *author = find_author(pool, key);
    uint64_t last = recorded;

    for (const struct item *i = author == NULL ? NULL : author->first; i != NULL; i = i->next) {
        if (i->waiting.sequence == last + 1)
            last++;
    }
    return last;
}

void tl_mempool_each(struct tl_mempool *pool, bool (*visit)(void *host, const struct tl_pending *w),
                     void *host)
{
    for (uint32_t m = 0; m < pool->limits.members; m++) {
        for (const struct author *a = pool->member[m].authors; a != NULL; a = a->next) {
            for (const struct item *i = a->first; i != NULL; i = i->next) {
                if (!visit(host, &i->waiting))
                    return;
            }
        }
    }
}

uint32_t tl_mempool_count(const struct tl_mempool *pool)
{
    return pool->count;
}

size_t tl_mempool_bytes(const struct tl_mempool *pool)
{
    return pool->bytes;
}

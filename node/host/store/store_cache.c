/* Items are appended to a ring, and chained newest first from a table of buckets.  Nothing is ever
 * removed: a chain ends where the ring has overwritten it.  Unwritten items are also listed by
 * their first byte, and a list is sorted only when somebody scans it. */
#define _GNU_SOURCE /* qsort_r */
#include "store_cache.h"

#include "store_overflow.h"

#include "tl/check.h"
#include "tl/file.h"
#include "tl/keys.h"
#include "tl/mix.h"
#include "tl/pages.h"

#include <stdlib.h>

#define CLASSES 256u
/* Items begin at multiples of their head's size, so the ring's last bytes can hold a head. */
#define GRAIN            16u
#define BYTES_PER_BUCKET 128u
/* A bucket has the position of its newest item, and below that one bit of 16 for each key in the
 * chain.  Most keys that are not here cost no look at the ring. */
#define MARK_BITS 16u
/* Writes by which a fetch from memory runs ahead. */
#define AHEAD ((size_t)8)
/* Most values are read to be changed.  With this much to grow in, the new one takes the old one's
 * place: a case gains a reference. */
#define SPARE_BYTES 64u
/* From this size on, a value's move to the overflow costs more than a look for a newer one. */
#define COSTLY_BYTES 256u

struct item {
    uint32_t older; /* the next of the chain lies so many grains back; 0: none */
    uint32_t grains;
    uint32_t len;
    uint16_t key_len; /* 0: this fills the ring's end */
    bool absent : 1;
    bool recalled : 1; /* the overflow gave this very value */
    bool written;
    uint8_t bytes[]; /* the key, then the value */
};
static_assert(sizeof(struct item) == GRAIN, "a head is one grain");

struct list {
    struct item **item; /* by key, then by age, */
    size_t sorted;      /* for the first so many */
    size_t count;
    size_t room;
};

struct tl_cache {
    uint8_t *ring;
    size_t size;
    uint64_t *bucket;
    struct tl_overflow *overflow;
    uint64_t seed;
    uint64_t head;   /* where the next item goes */
    uint64_t floor;  /* what is below was cleared */
    uint64_t passed; /* what is below needs no move to the overflow */
    uint64_t closed; /* the end of the last closed batch */
    uint64_t pinned; /* no unwritten item is below; 0 if none */
    uint64_t open;   /* the first write of the open batch; 0 if none */
    uint32_t open_writes[CLASSES];
    struct list unwritten[CLASSES];
    bool used[CLASSES]; /* by any item, ever */
};

/* ---- the ring ---- */

static size_t buckets_of(const struct tl_cache *cache)
{
    return cache->size / BYTES_PER_BUCKET;
}

static struct item *item_at(const struct tl_cache *cache, uint64_t at)
{
    return (struct item *)(void *)(cache->ring + (at & (cache->size - 1u)));
}

static uint64_t position_of(const struct tl_cache *cache, const struct item *item)
{
    const uint64_t last = cache->head - GRAIN;

    return last - ((last - (uint64_t)((const uint8_t *)item - cache->ring)) & (cache->size - 1u));
}

static bool is_live(const struct tl_cache *cache, uint64_t at)
{
    return at >= cache->floor && at + cache->size >= cache->head;
}

static struct tl_bytes key_of(const struct item *item)
{
    return tl_bytes(item->bytes, item->key_len);
}

static struct tl_cached cached_of(const struct item *item)
{
    return (struct tl_cached){key_of(item), tl_bytes(item->bytes + item->key_len, item->len),
                              item->absent};
}

/* Eight keys with consecutive numbers, such as leaves, share a line of the processor's cache. */
static inline uint64_t mix(const struct tl_cache *cache, struct tl_bytes key)
{
    const uint8_t last = key.ptr[key.len - 1u];
    const uint64_t rest = tl_mix(cache->seed, tl_bytes(key.ptr, key.len - 1u));

    return (rest + (last >> 3) * (uint64_t)0x9e3779b97f4a7c18u) ^ (last & 7u);
}

static uint64_t *bucket_of(const struct tl_cache *cache, uint64_t mixed)
{
    return &cache->bucket[mixed & (buckets_of(cache) - 1u)];
}

static uint64_t mark_of(uint64_t mixed)
{
    return (uint64_t)1 << (mixed >> 60);
}

struct place {
    uint64_t *bucket;
    uint64_t mark;
    uint64_t newest; /* of the chain; 0: it is empty */
    uint64_t at;     /* of the key's newest item; 0 if none */
};

/* It looks at no item below position `from`. */
static struct place find(const struct tl_cache *cache, struct tl_bytes key, uint64_t from)
{
    const uint64_t mixed = mix(cache, key);
    struct place p = {bucket_of(cache, mixed), mark_of(mixed), 0, 0};
    uint64_t at = (*p.bucket >> MARK_BITS) * GRAIN;

    if (!is_live(cache, at))
        return p;
    p.newest = at;
    while ((*p.bucket & p.mark) != 0 && at >= from && is_live(cache, at)) {
        const struct item *item = item_at(cache, at);

        if (tl_bytes_eq(key_of(item), key)) {
            p.at = at;
            break;
        }
        at = item->older == 0 ? 0 : at - (uint64_t)item->older * GRAIN;
    }
    return p;
}

static size_t bytes_for(size_t len)
{
    return (sizeof(struct item) + len + GRAIN - 1u) / GRAIN * GRAIN;
}

static size_t room_left(const struct tl_cache *cache)
{
    return cache->pinned == 0 ? cache->size : (size_t)(cache->pinned + cache->size - cache->head);
}

/* Indexes are scanned, and leaves are seldom read twice. */
static bool overflows(const struct tl_cache *cache, struct tl_bytes key)
{
    return cache->overflow != NULL && key.len != 0 && key.ptr[0] < TL_KEY_INDEX;
}

static bool is_outdated(const struct tl_cache *cache, const struct item *item, uint64_t at)
{
    return item->len >= COSTLY_BYTES && find(cache, key_of(item), at + GRAIN).at != 0;
}

/* Items leave in the order of their age.  So once the ring has none of a key, the overflow has seen
 * the newest last. */
static void pass_on(struct tl_cache *cache, uint64_t new_head)
{
    while (cache->overflow != NULL && cache->passed + cache->size < new_head) {
        const struct item *item = item_at(cache, cache->passed);
        const struct tl_cached leaving = cached_of(item);

        if (!item->recalled && overflows(cache, leaving.key) &&
            !is_outdated(cache, item, cache->passed))
            tl_overflow_put(cache->overflow, &leaving);
        cache->passed += (uint64_t)item->grains * GRAIN;
    }
}

/* NULL: it would overwrite an unwritten item. */
static struct item *append(struct tl_cache *cache, const struct place *p, struct tl_bytes key,
                           size_t room)
{
    const size_t bytes = bytes_for(key.len + room);
    const size_t to_end = cache->size - (size_t)(cache->head & (cache->size - 1u));
    const size_t skipped = bytes > to_end ? to_end : 0;
    const uint64_t at = cache->head + skipped;
    const uint64_t marks = p->newest == 0 ? 0 : *p->bucket & ((1u << MARK_BITS) - 1u);
    struct item *item = item_at(cache, at);

    TL_CHECK(key.len > 0 && key.len <= UINT16_MAX);
    if (skipped + bytes > room_left(cache))
        return NULL;
    pass_on(cache, at + bytes);
    if (skipped != 0)
        *item_at(cache, cache->head) = (struct item){.grains = (uint32_t)(skipped / GRAIN)};
    *item = (struct item){.older = p->newest == 0 ? 0 : (uint32_t)((at - p->newest) / GRAIN),
                          .grains = (uint32_t)(bytes / GRAIN),
                          .key_len = (uint16_t)key.len};
    memcpy(item->bytes, key.ptr, key.len);
    *p->bucket = at / GRAIN << MARK_BITS | marks | p->mark;
    cache->head = at + bytes;
    cache->used[key.ptr[0]] = true;
    return item;
}

static bool has_room(const struct item *item, size_t len)
{
    return sizeof *item + item->key_len + len <= (size_t)item->grains * GRAIN;
}

static void set(struct item *item, const struct tl_cached *to)
{
    if (to->value.len != 0)
        memcpy(item->bytes + item->key_len, to->value.ptr, to->value.len);
    item->len = (uint32_t)to->value.len;
    item->absent = to->absent;
    item->recalled = false;
}

/* The ring begins at its own size, so that position 0 is never live. */
struct tl_cache *tl_cache_new(size_t bytes, struct tl_overflow *overflow)
{
    struct tl_cache *cache = calloc(1, sizeof *cache);

    TL_CHECK(bytes >= 4096u && bytes - 1u <= UINT32_MAX && (bytes & (bytes - 1u)) == 0);
    if (cache == NULL)
        return NULL;
    cache->size = bytes;
    cache->overflow = overflow;
    cache->head = cache->floor = cache->passed = cache->closed = bytes;
    tl_random(&cache->seed, sizeof cache->seed);
    cache->ring = tl_pages_new(bytes);
    cache->bucket = tl_pages_new(buckets_of(cache) * sizeof *cache->bucket);
    if (cache->ring != NULL && cache->bucket != NULL)
        return cache;
    tl_cache_free(cache);
    return NULL;
}

void tl_cache_free(struct tl_cache *cache)
{
    if (cache == NULL)
        return;
    for (uint32_t i = 0; i < CLASSES; i++)
        free(cache->unwritten[i].item);
    tl_pages_free(cache->bucket, buckets_of(cache) * sizeof *cache->bucket);
    tl_pages_free(cache->ring, cache->size);
    free(cache);
}

void tl_cache_clear(struct tl_cache *cache)
{
    TL_CHECK(cache->pinned == 0);
    cache->floor = cache->passed = cache->head;
    if (cache->overflow != NULL)
        tl_overflow_clear(cache->overflow);
}

bool tl_cache_get(struct tl_cache *cache, struct tl_bytes key, struct tl_cached *out)
{
    const uint64_t at = cache->used[key.ptr[0]] ? find(cache, key, 0).at : 0;

    if (at != 0)
        *out = cached_of(item_at(cache, at));
    return at != 0;
}

/* A quarter of the ring stays free for writes. */
static struct item *keep(struct tl_cache *cache, const struct tl_cached *kept)
{
    struct item *item = NULL;

    if (room_left(cache) > cache->size / 4u && kept->value.len < cache->size / 8u) {
        const struct place p = find(cache, kept->key, cache->head);

        item = append(cache, &p, kept->key, kept->absent ? 0 : kept->value.len + SPARE_BYTES);
    }
    if (item != NULL)
        set(item, kept);
    return item;
}

bool tl_cache_keep(struct tl_cache *cache, const struct tl_cached *kept)
{
    return keep(cache, kept) != NULL;
}

bool tl_cache_recall(struct tl_cache *cache, struct tl_cached *found, bool *kept)
{
    struct item *item;

    if (!overflows(cache, found->key) || !tl_overflow_get(cache->overflow, found))
        return false;
    item = keep(cache, found);
    if (item != NULL)
        item->recalled = true;
    *kept = item != NULL;
    return true;
}

bool tl_cache_knows(struct tl_cache *cache, struct tl_bytes key)
{
    return (cache->used[key.ptr[0]] && find(cache, key, 0).at != 0) ||
           (overflows(cache, key) && tl_overflow_knows(cache->overflow, key));
}

/* ---- unwritten values ---- */

/* Each write may take half as much again to grow in, and the longest may skip the ring's end. */
bool tl_cache_fits(const struct tl_cache *cache, const struct tl_gathered *writes)
{
    return 3u * (writes->used + writes->longest) / 2u + (writes->count + 1u) * 2u * GRAIN <=
           room_left(cache);
}

void tl_cache_fetch_place(const struct tl_cache *cache, struct tl_bytes key)
{
    tl_prefetch(bucket_of(cache, mix(cache, key)));
}

static void fetch_newest(const struct tl_cache *cache, struct tl_bytes key, uint64_t from)
{
    const uint64_t mixed = mix(cache, key);
    const uint64_t bucket = *bucket_of(cache, mixed);
    const uint64_t at = (bucket >> MARK_BITS) * GRAIN;

    if ((bucket & mark_of(mixed)) != 0 && at >= from)
        tl_prefetch(item_at(cache, at));
}

void tl_cache_fetch_item(const struct tl_cache *cache, struct tl_bytes key)
{
    fetch_newest(cache, key, 0);
    if (overflows(cache, key))
        tl_overflow_fetch(cache->overflow, key);
}

/* A write may replace only an item of the open batch. */
static uint64_t changeable_from(const struct tl_cache *cache)
{
    return cache->open != 0 ? cache->open : cache->head;
}

void tl_cache_expect(const struct tl_cache *cache, const struct tl_gathered *writes, size_t next)
{
    if (next + 2u * AHEAD < writes->count)
        tl_cache_fetch_place(cache, writes->write[next + 2u * AHEAD].key);
    if (next + AHEAD < writes->count)
        fetch_newest(cache, writes->write[next + AHEAD].key, changeable_from(cache));
}

static bool list_room(struct list *list)
{
    const size_t room = list->room == 0 ? 64u : 2u * list->room;
    struct item **item;

    if (list->count < list->room)
        return true;
    item = realloc(list->item, room * sizeof(struct item *));
    if (item == NULL)
        return false;
    list->item = item;
    list->room = room;
    return true;
}

bool tl_cache_write(struct tl_cache *cache, const struct tl_cached *written)
{
    const struct place p = find(cache, written->key, changeable_from(cache));
    const size_t len = written->value.len;
    struct list *list = &cache->unwritten[written->key.ptr[0]];
    struct item *item = p.at != 0 ? item_at(cache, p.at) : NULL;
    const bool again = item != NULL && item->written;

    if (!list_room(list))
        return false;
    /* What has grown within a batch will grow again, such as a case's history. */
    if (item == NULL || !has_room(item, len))
        item = append(cache, &p, written->key, again ? len + len / 2u : len);
    if (item == NULL)
        return false;
    if (!item->written) {
        list->item[list->count++] = item;
        cache->open_writes[written->key.ptr[0]]++;
    }
    item->written = true;
    set(item, written);
    if (cache->open == 0)
        cache->open = position_of(cache, item);
    if (cache->pinned == 0)
        cache->pinned = cache->open;
    return true;
}

size_t tl_cache_open_bytes(const struct tl_cache *cache)
{
    return cache->open == 0 ? 0 : (size_t)(cache->head - cache->open);
}

struct tl_cache_span tl_cache_cut(struct tl_cache *cache)
{
    struct tl_cache_span batch = {.from = cache->head - tl_cache_open_bytes(cache),
                                  .to = cache->head};

    memcpy(batch.writes, cache->open_writes, sizeof batch.writes);
    memset(cache->open_writes, 0, sizeof cache->open_writes);
    cache->closed = cache->head;
    cache->open = 0;
    return batch;
}

/* Each write goes straight to its class, because fresh memory for a copy of the list is slow. */
enum tl_status tl_cache_batch(const struct tl_cache *cache, const struct tl_cache_span *batch,
                              struct tl_gathered *out)
{
    size_t next[CLASSES];
    size_t count = 0;

    for (uint32_t c = 0; c < CLASSES; count += batch->writes[c++])
        next[c] = count;
    if (tl_gathered_begin(out, count) != TL_OK)
        return TL_ERR_NO_MEMORY;
    for (uint64_t at = batch->from; at < batch->to;) {
        const struct item *item = item_at(cache, at);

        if (item->written) {
            tl_gathered_borrow(out, next[item->bytes[0]]++, key_of(item), cached_of(item).value,
                               item->absent);
            count--;
        }
        at += (uint64_t)item->grains * GRAIN;
    }
    TL_CHECK(count == 0);
    return TL_OK;
}

void tl_cache_landed(struct tl_cache *cache, uint64_t to)
{
    uint64_t lowest = UINT64_MAX;

    TL_CHECK(to <= cache->closed);
    if (cache->pinned == 0 || to <= cache->pinned)
        return;
    for (uint32_t c = 0; c < CLASSES; c++) {
        struct list *list = &cache->unwritten[c];
        const struct list before = *list;

        list->count = list->sorted = 0;
        for (size_t i = 0; i < before.count; i++) {
            const uint64_t at = position_of(cache, before.item[i]);

            if (at < to)
                continue;
            list->item[list->count++] = before.item[i];
            list->sorted += i < before.sorted;
            lowest = at < lowest ? at : lowest;
        }
    }
    cache->pinned = lowest == UINT64_MAX ? 0 : lowest;
}

/* ---- in order ---- */

static int by_key_and_age(const void *left, const void *right, void *cache)
{
    const struct item *a = *(struct item *const *)left;
    const struct item *b = *(struct item *const *)right;
    const int order = tl_bytes_cmp(key_of(a), key_of(b));

    if (order != 0)
        return order;
    return position_of(cache, a) < position_of(cache, b) ? -1 : 1;
}

/* The first of a list's first `count` items whose key is above `key`, or with `equal` not below. */
static size_t search(const struct list *list, size_t count, struct tl_bytes key, bool equal)
{
    size_t low = 0;

    while (low < count) {
        const size_t mid = low + (count - low) / 2u;

        if (tl_bytes_cmp(key_of(list->item[mid]), key) < (equal ? 0 : 1))
            low = mid + 1u;
        else
            count = mid;
    }
    return low;
}

/* Merges from the back, so that a few new items cost a few searches and one move of the rest. */
static bool sort(struct tl_cache *cache, struct list *list)
{
    size_t fresh = list->count - list->sorted;
    size_t old = list->sorted;
    struct item **tail;

    if (fresh == 0)
        return true;
    tail = malloc(fresh * sizeof(struct item *));
    if (tail == NULL)
        return false;
    memcpy(tail, list->item + old, fresh * sizeof(struct item *));
    qsort_r(tail, fresh, sizeof(struct item *), by_key_and_age, cache);
    for (; fresh > 0; fresh--) {
        const size_t at = search(list, old, key_of(tail[fresh - 1u]), false);

        memmove(list->item + at + fresh, list->item + at, (old - at) * sizeof(struct item *));
        list->item[at + fresh - 1u] = tail[fresh - 1u];
        old = at;
    }
    free(tail);
    list->sorted = list->count;
    return true;
}

/* Whether a key of this first byte can be below `to`. */
static bool reaches(uint32_t class_byte, struct tl_bytes to)
{
    if (to.len == 0)
        return class_byte < CLASSES;
    return class_byte < to.ptr[0] || (class_byte == to.ptr[0] && to.len > 1);
}

enum tl_status tl_cache_seek(struct tl_cache_cursor *cursor, struct tl_cache *cache,
                             struct tl_bytes from, struct tl_bytes to)
{
    const uint32_t first = from.len == 0 ? 0 : from.ptr[0];
    const struct list *list = &cache->unwritten[first];

    for (uint32_t c = first; reaches(c, to); c++) {
        if (!sort(cache, &cache->unwritten[c]))
            return TL_ERR_NO_MEMORY;
    }
    *cursor = (struct tl_cache_cursor){cache, to, first, search(list, list->sorted, from, true)};
    return TL_OK;
}

bool tl_cache_next(struct tl_cache_cursor *cursor, struct tl_cached *out)
{
    for (; reaches(cursor->class_byte, cursor->to); cursor->class_byte++, cursor->at = 0) {
        const struct list *list = &cursor->cache->unwritten[cursor->class_byte];

        if (cursor->at == list->count)
            continue;
        do
            *out = cached_of(list->item[cursor->at++]);
        while (cursor->at < list->count && tl_bytes_eq(key_of(list->item[cursor->at]), out->key));
        return cursor->to.len == 0 || tl_bytes_cmp(out->key, cursor->to) < 0;
    }
    return false;
}

/* Values are appended to a ring; one that has not grown stays in its place.  The ring's oldest
 * values move to a file.  When most of that file is outdated, a second one takes over, and gets
 * what is left in the first a little at a time.  See store_buckets.h. */
#include "store_buckets.h"

#include "store_spill.h"

#include "tl/check.h"
#include "tl/mix.h"
#include "tl/pages.h"
#include "tl/statemap.h"

#include <stdlib.h>
#include <string.h>

/* Positions and lengths count pairs, each of which is a line of the processor's cache. */
#define PAIR ((size_t)TL_STATE_PAIR_BYTES)
/* A fetch from memory runs this far ahead. */
#define AHEAD 8u
/* Buckets that the older file gives up for each that leaves the ring. */
#define SWEEP_STEPS 2u

enum where { IN_FIRST_FILE, IN_SECOND_FILE, IN_RING };

struct place {
    uint32_t at;
    uint32_t check; /* of a value in a file */
    unsigned len : 29;
    unsigned where : 2;
    unsigned changed : 1;
};

struct tl_buckets {
    struct place *place;
    uint32_t count;
    uint64_t pairs; /* in all buckets */
    uint8_t *ring;
    uint32_t *owner; /* by position: the bucket whose value last began there */
    uint32_t size;
    uint64_t head; /* where the next value goes; it only grows */
    struct tl_spill file[2];
    uint32_t newer; /* of the files */
    uint32_t swept; /* lower numbers are not in the older file */
    uint8_t *read;  /* the last value from a file */
    size_t read_room;
    uint32_t expected[AHEAD];
    uint32_t expects;
};

/* ---- its life ---- */

struct tl_buckets *tl_buckets_new(uint32_t count, size_t bytes, const char *folder)
{
    struct tl_buckets *t = calloc(1, sizeof *t);

    TL_CHECK(count > 0 && bytes >= 4096u && (bytes & (bytes - 1u)) == 0);
    if (t == NULL)
        return NULL;
    t->count = t->swept = count;
    t->size = (uint32_t)(bytes / PAIR);
    t->file[0].folder = t->file[1].folder = folder;
    t->place = tl_pages_new(count * sizeof *t->place);
    t->ring = tl_pages_new(bytes);
    t->owner = tl_pages_new(t->size * sizeof *t->owner);
    if (t->place != NULL && t->ring != NULL && t->owner != NULL)
        return t;
    tl_buckets_free(t);
    return NULL;
}

struct tl_buckets *tl_buckets_copy(const struct tl_buckets *t)
{
    struct tl_buckets *copy = tl_buckets_new(t->count, t->size * PAIR, NULL);

    if (copy == NULL || !tl_spill_share(&copy->file[0], &t->file[0]) ||
        !tl_spill_share(&copy->file[1], &t->file[1])) {
        tl_buckets_free(copy);
        return NULL;
    }
    memcpy(copy->place, t->place, t->count * sizeof *t->place);
    memcpy(copy->ring, t->ring, (t->head < t->size ? (size_t)t->head : t->size) * PAIR);
    return copy;
}

void tl_buckets_free(struct tl_buckets *t)
{
    if (t == NULL)
        return;
    tl_spill_clear(&t->file[0]);
    tl_spill_clear(&t->file[1]);
    tl_pages_free(t->owner, t->size * sizeof *t->owner);
    tl_pages_free(t->ring, t->size * PAIR);
    tl_pages_free(t->place, t->count * sizeof *t->place);
    free(t->read);
    free(t);
}

uint32_t tl_buckets_count(const struct tl_buckets *t)
{
    return t->count;
}

/* ---- reading ---- */

static bool is_in(const struct place *p, uint32_t where)
{
    return p->len != 0 && p->where == where;
}

static struct tl_bytes in_ring(const struct tl_buckets *t, const struct place *p)
{
    return tl_bytes(t->ring + p->at * PAIR, p->len * PAIR);
}

/* Nothing else would notice a disk that lost a write: a sole member would sign the wrong root. */
static uint32_t check_of(struct tl_bytes pairs)
{
    return (uint32_t)tl_mix(0, pairs);
}

static enum tl_status from_file(struct tl_buckets *t, const struct place *p, struct tl_bytes *pairs,
                                struct tl_why *why)
{
    const size_t len = p->len * PAIR;
    enum tl_status status;

    if (len > t->read_room) {
        free(t->read);
        t->read = malloc(2u * len);
        t->read_room = t->read != NULL ? 2u * len : 0;
    }
    if (t->read == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the state tree");
    status = tl_spill_read(&t->file[p->where], (uint64_t)p->at * PAIR, t->read, len, why);
    if (status != TL_OK)
        return status;
    if (check_of(tl_bytes(t->read, len)) != p->check)
        return tl_why_set(why, TL_ERR_CORRUPT,
                          "a temporary file of the state tree is damaged; check the disk, and "
                          "start again");
    *pairs = tl_bytes(t->read, len);
    return TL_OK;
}

enum tl_status tl_buckets_get(struct tl_buckets *t, uint32_t number, struct tl_bytes *pairs,
                              struct tl_why *why)
{
    const struct place *p;

    TL_CHECK(number < t->count);
    p = &t->place[number];
    *pairs = is_in(p, IN_RING) ? in_ring(t, p) : TL_BYTES_NONE;
    return p->len == 0 || p->where == IN_RING ? TL_OK : from_file(t, p, pairs, why);
}

bool tl_buckets_changed(const struct tl_buckets *t, uint32_t number)
{
    TL_CHECK(number < t->count);
    return t->place[number].changed;
}

void tl_buckets_expect(struct tl_buckets *t, uint32_t number)
{
    uint32_t *oldest = &t->expected[t->expects++ % AHEAD];

    TL_CHECK(number < t->count);
    if (is_in(&t->place[*oldest], IN_RING))
        tl_prefetch(in_ring(t, &t->place[*oldest]).ptr);
    *oldest = number;
    tl_prefetch(&t->place[number]);
}

/* ---- the files ---- */

static enum tl_status to_file(struct tl_buckets *t, struct place *p, struct tl_bytes pairs,
                              struct tl_why *why)
{
    const uint64_t at = t->file[t->newer].len / PAIR;
    const enum tl_status status =
        at <= UINT32_MAX ? tl_spill_add(&t->file[t->newer], pairs, why)
                         : tl_why_set(why, TL_ERR_LIMIT, "the state tree has too many keys");

    if (status == TL_OK) {
        p->at = (uint32_t)at;
        p->check = check_of(pairs);
        p->where = t->newer & 1u;
    }
    return status;
}

static enum tl_status sweep(struct tl_buckets *t, struct tl_why *why)
{
    if (t->swept == t->count && t->file[t->newer].len / PAIR > 2u * t->pairs + t->size) {
        t->newer ^= 1u;
        t->swept = 0;
    }
    for (uint32_t i = 0; i < SWEEP_STEPS && t->swept < t->count; i++) {
        struct place *p = &t->place[t->swept];
        struct tl_bytes pairs = TL_BYTES_NONE;
        enum tl_status status = is_in(p, t->newer ^ 1u) ? from_file(t, p, &pairs, why) : TL_OK;

        if (pairs.len != 0)
            status = to_file(t, p, pairs, why);
        if (status != TL_OK)
            return status;
        if (++t->swept == t->count)
            tl_spill_clear(&t->file[t->newer ^ 1u]);
    }
    return TL_OK;
}

/* ---- the ring ---- */

/* Moves the head over `len` positions.  A value that begins at one of them goes to the file. */
static enum tl_status advance(struct tl_buckets *t, uint32_t len, struct tl_why *why)
{
    const uint32_t mask = t->size - 1u;
    enum tl_status status = TL_OK;

    for (; len > 0 && status == TL_OK; len--) {
        const uint32_t at = (uint32_t)t->head & mask;
        struct place *p = &t->place[t->owner[at]];

        tl_prefetch(&t->place[t->owner[(at + 4u * AHEAD) & mask]]);
        if (is_in(p, IN_RING) && p->at == at) {
            status = sweep(t, why);
            if (status == TL_OK)
                status = to_file(t, p, in_ring(t, p), why);
        }
        if (status == TL_OK) {
            t->owner[at] = 0; /* whose place is at hand the next time */
            t->head++;
        }
    }
    return status;
}

/* No value lies across the ring's end. */
static enum tl_status to_ring(struct tl_buckets *t, uint32_t number, struct tl_bytes pairs,
                              struct tl_why *why)
{
    const uint32_t len = (uint32_t)(pairs.len / PAIR);
    struct place *p = &t->place[number];

    if (!is_in(p, IN_RING) || len > p->len) {
        const uint32_t to_end = t->size - (uint32_t)(t->head & (t->size - 1u));
        const enum tl_status status = advance(t, len > to_end ? to_end + len : len, why);

        if (status != TL_OK)
            return status;
        p->at = (uint32_t)(t->head - len) & (t->size - 1u);
        p->where = IN_RING;
        t->owner[p->at] = number;
    }
    memcpy(t->ring + p->at * PAIR, pairs.ptr, pairs.len);
    return TL_OK;
}

enum tl_status tl_buckets_set(struct tl_buckets *t, uint32_t number, struct tl_bytes pairs,
                              bool changed, struct tl_why *why)
{
    const size_t len = pairs.len / PAIR;
    enum tl_status status = TL_OK;
    struct place *p;

    TL_CHECK(number < t->count && pairs.len % PAIR == 0 && len >> 29 == 0);
    p = &t->place[number];
    if (len > t->size / 2u) {
        status = sweep(t, why);
        if (status == TL_OK)
            status = to_file(t, p, pairs, why);
    } else if (len > 0) {
        status = to_ring(t, number, pairs, why);
    }
    if (status != TL_OK)
        return status;
    t->pairs = t->pairs - p->len + len;
    p->len = len & 0x1fffffffu;
    p->changed = changed;
    return TL_OK;
}

/* Values are appended to a ring, which overwrites the oldest.  One that has not grown stays in its
 * place.  See store_buckets.h. */
#include "store_buckets.h"

#include "tl/check.h"
#include "tl/keys.h"
#include "tl/limits.h"
#include "tl/pages.h"

#include <string.h>

#define BUCKETS ((size_t)1 << TL_STATE_BITS_MAX)
/* A pair of hashes, and a line of the processor's cache. */
#define GRAIN 64u
/* A place is a position in grains, and below it the value's length in so many bits. */
#define LEN_BITS 16u
#define LEN_MAX  ((1u << LEN_BITS) - 1u)

/* Places at position 0, which is never in the ring. */
enum { NEVER_SET, ABSENT, NOT_KEPT };

struct tl_buckets {
    uint8_t *ring;
    size_t size;
    uint64_t head; /* where the next value goes; it only grows */
    bool complete;
    uint64_t place[BUCKETS];
};

struct tl_buckets *tl_buckets_new(size_t bytes)
{
    struct tl_buckets *table = tl_pages_new(sizeof *table);

    TL_CHECK(bytes >= 4096u && (bytes & (bytes - 1u)) == 0);
    if (table == NULL)
        return NULL;
    table->ring = tl_pages_new(bytes);
    table->size = bytes;
    table->head = 2u * (uint64_t)bytes;
    if (table->ring != NULL)
        return table;
    tl_buckets_free(table);
    return NULL;
}

void tl_buckets_free(struct tl_buckets *table)
{
    if (table != NULL)
        tl_pages_free(table->ring, table->size);
    tl_pages_free(table, sizeof *table);
}

/* At least BUCKETS: not one of the table's. */
static size_t number_of(const struct tl_buckets *table, struct tl_bytes key)
{
    return table != NULL && key.len == 5 && key.ptr[0] == TL_KEY_BUCKET ? tl_get_u32be(key.ptr + 1)
                                                                        : BUCKETS;
}

static uint64_t position_of(uint64_t place)
{
    return (place >> LEN_BITS) * GRAIN;
}

static bool is_live(const struct tl_buckets *table, uint64_t place)
{
    return position_of(place) + table->size >= table->head;
}

static uint8_t *bytes_at(const struct tl_buckets *table, uint64_t position)
{
    return table->ring + (position & (table->size - 1u));
}

/* No value lies across the ring's end. */
static uint64_t append(struct tl_buckets *table, size_t len)
{
    const size_t to_end = table->size - (size_t)(table->head & (table->size - 1u));
    const uint64_t at = table->head + (len > to_end ? to_end : 0);

    table->head = at + (len + GRAIN - 1u) / GRAIN * GRAIN;
    return at;
}

void tl_buckets_set(struct tl_buckets *table, const struct tl_cached *newest)
{
    const size_t number = number_of(table, newest->key);
    const size_t len = newest->value.len;
    uint64_t *place;
    uint64_t at;

    if (number >= BUCKETS)
        return;
    place = &table->place[number];
    if (newest->absent || len == 0 || len > LEN_MAX || len > table->size) {
        *place = newest->absent ? ABSENT : NOT_KEPT;
        return;
    }
    at = is_live(table, *place) && len <= (*place & LEN_MAX) ? position_of(*place)
                                                             : append(table, len);
    memcpy(bytes_at(table, at), newest->value.ptr, len);
    *place = at / GRAIN << LEN_BITS | len;
}

void tl_buckets_complete(struct tl_buckets *table)
{
    if (table != NULL)
        table->complete = true;
}

bool tl_buckets_get(const struct tl_buckets *table, struct tl_cached *found)
{
    const size_t number = number_of(table, found->key);
    uint64_t place;

    if (number >= BUCKETS)
        return false;
    place = table->place[number];
    found->absent = place == ABSENT || (place == NEVER_SET && table->complete);
    found->value = is_live(table, place)
                       ? tl_bytes(bytes_at(table, position_of(place)), place & LEN_MAX)
                       : TL_BYTES_NONE;
    return found->absent || found->value.len != 0;
}

void tl_buckets_fetch(const struct tl_buckets *table, struct tl_bytes key)
{
    const size_t number = number_of(table, key);

    if (number < BUCKETS)
        tl_prefetch(&table->place[number]);
}

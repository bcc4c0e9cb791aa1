/* A gathered batch: bytes in one place, their order in another. */
#include "store_gathered.h"

#include <stdlib.h>
#include <string.h>

/* What is kept between batches. */
#define KEPT_BYTES ((size_t)32 << 20)
#define CLASSES    256u

/* Makes room for `more` items of `unit` bytes behind the first `used`. */
static bool grow(void **memory, size_t *room, size_t used, size_t more, size_t unit)
{
    size_t want = *room == 0 ? 1024 : *room;
    void *bigger;

    if (*room - used >= more)
        return true;
    while (want - used < more) {
        if (want > SIZE_MAX / 2 / unit)
            return false;
        want *= 2;
    }
    bigger = realloc(*memory, want * unit);
    if (bigger == NULL)
        return false;
    *memory = bigger;
    *room = want;
    return true;
}

static uint64_t prefix_of(struct tl_bytes key)
{
    uint8_t first[8] = {0};

    if (key.len != 0)
        memcpy(first, key.ptr, key.len < sizeof first ? key.len : sizeof first);
    return tl_get_u64be(first);
}

enum tl_status tl_gathered_borrow(struct tl_gathered *all, struct tl_bytes key,
                                  struct tl_bytes value, bool deletes)
{
    void *writes = all->write;

    if (!grow(&writes, &all->room, all->count, 1, sizeof *all->write))
        return TL_ERR_NO_MEMORY;
    all->write = writes;
    all->write[all->count++] =
        (struct tl_gathered_write){prefix_of(key), all->used, key, value, deletes};
    all->used += key.len + value.len;
    return TL_OK;
}

enum tl_status tl_gathered_add(struct tl_gathered *all, struct tl_bytes key, struct tl_bytes value,
                               bool deletes)
{
    const size_t at = all->used;
    void *bytes = all->bytes;

    if (!grow(&bytes, &all->size, at, key.len + value.len, 1))
        return TL_ERR_NO_MEMORY;
    all->bytes = bytes;
    if (key.len != 0)
        memcpy(all->bytes + at, key.ptr, key.len);
    if (value.len != 0)
        memcpy(all->bytes + at + key.len, value.ptr, value.len);
    return tl_gathered_borrow(all, key, value, deletes);
}

/* By key, then by age. */
static int compare(const void *left, const void *right)
{
    const struct tl_gathered_write *a = left;
    const struct tl_gathered_write *b = right;
    int order;

    if (a->prefix != b->prefix)
        return a->prefix < b->prefix ? -1 : 1;
    order = tl_bytes_cmp(a->key, b->key);
    if (order != 0)
        return order;
    return a->at < b->at ? -1 : a->at > b->at;
}

/* The bytes may have moved while they were gathered. */
void tl_gathered_end(struct tl_gathered *all)
{
    for (size_t i = 0; i < all->count && all->bytes != NULL; i++) {
        struct tl_gathered_write *write = &all->write[i];

        write->key.ptr = all->bytes + write->at;
        write->value.ptr = write->key.ptr + write->key.len;
    }
}

static uint32_t class_of(const struct tl_gathered_write *write)
{
    return (uint32_t)(write->prefix >> 56);
}

static void sort_run(struct tl_gathered_write *write, size_t count)
{
    size_t ordered = 1;

    while (ordered < count && compare(&write[ordered - 1], &write[ordered]) < 0)
        ordered++;
    if (ordered < count)
        qsort(write, count, sizeof *write, compare);
}

/* Most keys are numbered, and come in order within their class.  False: no memory. */
static bool sort_by_class(struct tl_gathered *all)
{
    struct tl_gathered_write *sorted = malloc(all->count * sizeof *sorted);
    size_t next[CLASSES + 1] = {0};

    if (sorted == NULL)
        return false;
    for (size_t i = 0; i < all->count; i++)
        next[class_of(&all->write[i]) + 1u]++;
    for (size_t c = 1; c < CLASSES; c++)
        next[c] += next[c - 1];
    for (size_t i = 0; i < all->count; i++)
        sorted[next[class_of(&all->write[i])]++] = all->write[i];
    for (size_t c = 0, from = 0; c < CLASSES; from = next[c++])
        sort_run(sorted + from, next[c] - from);
    free(all->write);
    all->write = sorted;
    all->room = all->count;
    return true;
}

void tl_gathered_sort(struct tl_gathered *all)
{
    size_t kept = 0;

    if (all->count == 0)
        return;
    tl_gathered_end(all);
    if (all->count < CLASSES || !sort_by_class(all))
        sort_run(all->write, all->count);
    for (size_t i = 0; i < all->count; i++) {
        if (i + 1 < all->count && all->write[i].prefix == all->write[i + 1].prefix &&
            tl_bytes_eq(all->write[i].key, all->write[i + 1].key))
            continue;
        all->write[kept++] = all->write[i];
    }
    all->count = kept;
}

void tl_gathered_clear(struct tl_gathered *all)
{
    all->used = 0;
    all->count = 0;
    if (all->size > KEPT_BYTES)
        tl_gathered_free(all);
}

void tl_gathered_free(struct tl_gathered *all)
{
    free(all->bytes);
    free(all->write);
    memset(all, 0, sizeof *all);
}

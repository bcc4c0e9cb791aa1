/* A gathered batch: bytes in one place, their order in another. */
#include "store_gathered.h"

#include <stdlib.h>
#include <string.h>

/* What is kept between batches. */
#define KEPT_BYTES ((size_t)32 << 20)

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

void tl_gathered_sort(struct tl_gathered *all)
{
    size_t kept = 0;

    if (all->count == 0)
        return;
    tl_gathered_end(all);
    qsort(all->write, all->count, sizeof all->write[0], compare);
    for (size_t i = 0; i < all->count; i++) {
        if (i + 1 < all->count && tl_bytes_eq(all->write[i].key, all->write[i + 1].key))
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

/* A gathered batch: bytes in one place, their order in another. */
#include "store_gathered.h"

#include "tl/check.h"

#include <stdlib.h>
#include <string.h>

/* What is kept between batches. */
#define KEPT_BYTES ((size_t)32 << 20)
#define CLASSES    256u
/* So much of a key is copied beside its place.  That is all of a numbered key, so most of sorting
 * needs no look at the bytes, which lie all over memory. */
#define NEAR_BYTES 9u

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

static bool add_places(struct tl_gathered *all, size_t more)
{
    void *writes = all->write;

    if (!grow(&writes, &all->room, all->count, more, sizeof *all->write))
        return false;
    all->write = writes;
    all->count += more;
    return true;
}

enum tl_status tl_gathered_begin(struct tl_gathered *all, size_t count)
{
    TL_CHECK(all->count == 0);
    return add_places(all, count) ? TL_OK : TL_ERR_NO_MEMORY;
}

void tl_gathered_borrow(struct tl_gathered *all, size_t place, struct tl_bytes key,
                        struct tl_bytes value, bool deletes)
{
    uint8_t near[NEAR_BYTES] = {0};

    TL_CHECK(place < all->count);
    if (key.len >= sizeof near)
        memcpy(near, key.ptr, sizeof near);
    for (size_t i = 0; key.len < sizeof near && i < key.len; i++)
        near[i] = key.ptr[i];
    all->write[place] =
        (struct tl_gathered_write){tl_get_u64be(near + 1), all->used, key, value, near[0], deletes};
    all->used += key.len + value.len;
    if (key.len + value.len > all->longest)
        all->longest = key.len + value.len;
}

enum tl_status tl_gathered_add(struct tl_gathered *all, struct tl_bytes key, struct tl_bytes value,
                               bool deletes)
{
    const size_t at = all->used;
    void *bytes = all->bytes;

    if (!grow(&bytes, &all->size, at, key.len + value.len, 1))
        return TL_ERR_NO_MEMORY;
    all->bytes = bytes;
    if (!add_places(all, 1))
        return TL_ERR_NO_MEMORY;
    if (key.len != 0)
        memcpy(all->bytes + at, key.ptr, key.len);
    if (value.len != 0)
        memcpy(all->bytes + at + key.len, value.ptr, value.len);
    tl_gathered_borrow(all, all->count - 1u, key, value, deletes);
    return TL_OK;
}

static int by_key(const struct tl_gathered_write *a, const struct tl_gathered_write *b)
{
    if (a->class_byte != b->class_byte)
        return a->class_byte < b->class_byte ? -1 : 1;
    if (a->prefix != b->prefix)
        return a->prefix < b->prefix ? -1 : 1;
    if (a->key.len > NEAR_BYTES && b->key.len > NEAR_BYTES)
        return tl_bytes_cmp(a->key, b->key);
    return a->key.len < b->key.len ? -1 : a->key.len > b->key.len;
}

/* By key, then by age. */
static int compare(const void *left, const void *right)
{
    const struct tl_gathered_write *a = left;
    const struct tl_gathered_write *b = right;
    const int order = by_key(a, b);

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

static void sort_run(struct tl_gathered_write *write, size_t count)
{
    size_t ordered = 1;

    while (ordered < count && compare(&write[ordered - 1], &write[ordered]) < 0)
        ordered++;
    if (ordered < count)
        qsort(write, count, sizeof *write, compare);
}

/* `first` has the place of each class.  False: no memory. */
static bool group(struct tl_gathered *all, const size_t first[CLASSES])
{
    struct tl_gathered_write *grouped = malloc(all->count * sizeof *grouped);
    size_t next[CLASSES];

    if (grouped == NULL)
        return false;
    memcpy(next, first, sizeof next);
    for (size_t i = 0; i < all->count; i++)
        grouped[next[all->write[i].class_byte]++] = all->write[i];
    free(all->write);
    all->write = grouped;
    all->room = all->count;
    return true;
}

/* Most keys are numbered, and come in order within their class.  False: no memory. */
static bool sort_by_class(struct tl_gathered *all)
{
    size_t first[CLASSES + 1] = {0};
    bool grouped = true;

    for (size_t i = 0; i < all->count; i++) {
        first[all->write[i].class_byte + 1u]++;
        grouped = grouped && (i == 0 || all->write[i - 1u].class_byte <= all->write[i].class_byte);
    }
    for (size_t c = 1; c <= CLASSES; c++)
        first[c] += first[c - 1];
    if (!grouped && !group(all, first))
        return false;
    for (size_t c = 0; c < CLASSES; c++)
        sort_run(all->write + first[c], first[c + 1] - first[c]);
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
        if (i + 1 < all->count && by_key(&all->write[i], &all->write[i + 1]) == 0)
            continue;
        all->write[kept++] = all->write[i];
    }
    all->count = kept;
}

void tl_gathered_clear(struct tl_gathered *all)
{
    all->used = 0;
    all->longest = 0;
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

/* A sorted array of numbered records. */
#include "keyed.h"

#include "mem.h"

static size_t place_of(const struct tl_keyed *all, uint32_t key)
{
    size_t low = 0;

    for (size_t high = all->count; low < high;) {
        const size_t middle = low + (high - low) / 2u;

        if (all->item[middle].key < key)
            low = middle + 1u;
        else
            high = middle;
    }
    return low;
}

void *tl_keyed_at(struct tl_keyed *all, uint32_t key, size_t size)
{
    const size_t at = place_of(all, key);

    if (at == all->count || all->item[at].key != key) {
        all->item = tl_mem_grow(all->item, &all->cap, all->count + 1u, sizeof *all->item);
        memmove(all->item + at + 1u, all->item + at, (all->count++ - at) * sizeof *all->item);
        all->item[at] = (struct tl_keyed_item){key, tl_mem_new(1, size)};
    }
    return all->item[at].record;
}

void tl_keyed_free(struct tl_keyed *all)
{
    for (size_t i = 0; i < all->count; i++)
        tl_mem_free(all->item[i].record);
    tl_mem_free(all->item);
    *all = (struct tl_keyed){0};
}

/* A sorted array of numbered records. */
#include "keyed.h"

#include "mem.h"

TL_ORDER(by_key, struct tl_keyed_item, TL_ASC(key));

void *tl_keyed_at(struct tl_keyed *all, uint32_t key, size_t size)
{
    const size_t at =
        TL_FIRST_FROM(all->item, all->count, by_key, &(struct tl_keyed_item){.key = key});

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

/* Sorts turns.  See private.h. */
#include "private.h"

static int by_leaf(const void *left, const void *right)
{
    const struct tl_leaf_turn *a = left;
    const struct tl_leaf_turn *b = right;

    if (a->leaf != b->leaf)
        return a->leaf < b->leaf ? -1 : 1;
    return (a->item > b->item) - (a->item < b->item);
}

void tl_leaf_order(struct tl_leaf_turn *turns, size_t count)
{
    qsort(turns, count, sizeof *turns, by_leaf);
}

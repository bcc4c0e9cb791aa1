/* Sorts turns.  See private.h. */
#include "private.h"

TL_ORDER(by_leaf, struct tl_leaf_turn, TL_ASC(leaf), TL_ASC(item));

void tl_leaf_order(struct tl_leaf_turn *turns, size_t count)
{
    TL_SORT(turns, count, by_leaf);
}

/* leaf_order.h -- an order in which to visit a long list, by a record of the ledger for each item.
 *
 * The vault and the member's records are stored about in the ledger's order, and a list is sorted
 * by date and amount.  Nothing is owned, and nothing fails. */
#ifndef TL_WORK_LEAF_ORDER_H
#define TL_WORK_LEAF_ORDER_H

#include <stddef.h>
#include <stdint.h>

struct tl_leaf_turn {
    uint64_t leaf;
    size_t item;
};

/* Items with the same leaf keep the order of the list. */
void tl_leaf_order(struct tl_leaf_turn *turns, size_t count);

#endif

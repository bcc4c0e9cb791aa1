/* prune_held.h -- what of the past must stay where it is, whatever is pruned.
 *
 * Of a case under a legal hold (one whose mask has `erase`) and of a person whose
 * erasure was ordered, every leaf and the block that brought it stay: who preserves
 * evidence, or owes proof of a destruction, does not refer to somebody else's copy. */
#ifndef TL_PRUNE_HELD_H
#define TL_PRUNE_HELD_H

#include "tl/chain.h"
#include "tl/why.h"

/* Ascending; each number once. */
struct tl_prune_held {
    uint64_t *leaf;
    size_t leaves;
    size_t cap;
    uint64_t *height;
    size_t heights;
    uint64_t cases;
};

/* tl_prune_held_find looks at every case of the chain's state for leaves below
 * `leaf`; tl_prune_held_free it. */
TL_MUST_USE enum tl_status tl_prune_held_find(struct tl_prune_held *held, struct tl_chain *chain,
                                              uint64_t leaf, struct tl_why *why);
void tl_prune_held_free(struct tl_prune_held *held);

#endif

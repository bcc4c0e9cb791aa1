/* repair_replay.h -- a new ledger that is made by executing final blocks from the first on.
 *
 * It believes neither this node's disk nor another member: each block must have its leader's
 * signature, extend the one before, and give the roots in its header.  One thread at a time. */
#ifndef TL_NODE_REPAIR_REPLAY_H
#define TL_NODE_REPAIR_REPLAY_H

#include "node.h"

struct tl_replay {
    const struct tl_node *node; /* only what is constant */
    struct tl_store *store;
    struct tl_chain *chain;
    void *chain_memory;
    size_t chain_bytes;
    void *contract_memory;
    struct tl_voters voters; /* of the next block's epoch */
    bool certified;          /* the tip has a certificate, as a ledger's last block must */
    /* The old ledger was pruned below this height, and so the new one will be. */
    uint64_t kept_height;
};

/* Blocks in a row, from the replay's next one on. */
struct tl_replay_page {
    struct tl_list blocks; /* of tl_final_block */
    bool own;              /* this node had them as final, so they need no certificate */
    uint64_t staying;      /* a bit for each block whose body is kept although it is that old */
};
static_assert(TL_BLOCKS_PER_PAGE <= 64, "each block of a page has a bit");

/* tl_replay_open makes an empty ledger under the name TL_REPLACE_FILLING.  Free it with
 * tl_replay_free, which leaves the files; NULL is fine. */
TL_MUST_USE enum tl_status tl_replay_open(struct tl_replay **out, const struct tl_node *node,
                                          uint64_t kept_height, struct tl_why *why);
void tl_replay_free(struct tl_replay *replay);

/* tl_replay_page executes a page as far as it proves itself, which the chain's tip then shows.  A
 * failure is the machine's, or TL_ERR_DIVERGED for a final block that does not execute. */
TL_MUST_USE enum tl_status tl_replay_page(struct tl_replay *replay, struct tl_replay_page page);

/* tl_replay_finish closes the store durably, and names it as complete (tl_replace_ready). */
TL_MUST_USE enum tl_status tl_replay_finish(struct tl_replay *replay, struct tl_why *why);

#endif

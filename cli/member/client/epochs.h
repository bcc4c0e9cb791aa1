/* epochs.h -- the epoch chain (epoch.h) as commands come by it.
 *
 * The links of the epochs that are over, from epoch 0 on, in memory of their own:
 * out of an epoch file (`tally members history --out`), from a node, or from a
 * replica.  Nothing here is believed: whoever uses links walks them
 * (tl_epoch_reach). */
#ifndef TL_CLI_EPOCHS_H
#define TL_CLI_EPOCHS_H

#include "client.h"

#include "tl/chain.h"
#include "tl/why.h"

#define TL_EPOCHS_BYTES_MAX (16u << 20)

struct tl_epochs {
    uint8_t *memory;
    struct tl_list links; /* tl_epoch_link; borrows memory */
};

/* tl_epochs_file reads an epoch file of this ledger. */
TL_MUST_USE enum tl_status tl_epochs_file(struct tl_epochs *epochs, const char *path,
                                          const struct tl_hash *chain_id, struct tl_why *why);
/* tl_epochs_node asks a node; its reply is copied. */
TL_MUST_USE enum tl_status tl_epochs_node(struct tl_epochs *epochs, struct tl_client *client,
                                          struct tl_why *why);
/* tl_epochs_chain takes those of a replica. */
TL_MUST_USE enum tl_status tl_epochs_chain(struct tl_epochs *epochs, struct tl_chain *chain);
/* tl_epochs_write gives the epoch file of some links. */
void tl_epochs_write(struct tl_buf *out, const struct tl_hash *chain_id, struct tl_list links);
/* Zero is free; may be freed twice. */
void tl_epochs_free(struct tl_epochs *epochs);

/* tl_epochs_until gives the first `count` links: those that lead to epoch `count`.
 * TL_ERR_NOT_FOUND: there are fewer; TL_ERR_ENCODING. */
TL_MUST_USE enum tl_status tl_epochs_until(struct tl_list *out, struct tl_list links,
                                           uint64_t count);

#endif

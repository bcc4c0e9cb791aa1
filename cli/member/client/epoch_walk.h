/* epoch_walk.h -- finds the current members and keys from the genesis file and an untrusted epoch
 * file: each epoch is proven by the quorum of the one before (epoch.h). */
#ifndef TL_EPOCH_WALK_H
#define TL_EPOCH_WALK_H

#include "genesis_file.h"

#include "tl/epoch.h"
#include "tl/why.h"

/* Each epoch as a chain is walked, from 0 on; `from` is its first height. */
struct tl_epochs_visit {
    void (*epoch)(void *host, const struct tl_epoch *epoch, uint64_t from);
    void *host;
};
/* These walk an epoch file (tl_epoch_chain) from the genesis file to its newest epoch, which
 * borrows both.  `visit` may be NULL. */
TL_MUST_USE enum tl_status tl_epochs_walk(struct tl_epoch *epoch, struct tl_bytes file,
                                          const struct tl_genesis_file *genesis,
                                          const struct tl_epochs_visit *visit, struct tl_why *why);
TL_MUST_USE enum tl_status tl_epoch_walk(struct tl_epoch *epoch, struct tl_bytes file,
                                         const struct tl_genesis_file *genesis, struct tl_why *why);

#endif

/* epoch_walk.h -- finds the current members and keys from the genesis file and an untrusted epoch
 * file: each epoch is proven by the quorum of the one before (epoch.h). */
#ifndef TL_EPOCH_WALK_H
#define TL_EPOCH_WALK_H

#include "genesis_file.h"

#include "tl/epoch.h"
#include "tl/why.h"

/* tl_epoch_walk walks an epoch file to its last epoch; *epoch borrows both. */
TL_MUST_USE enum tl_status tl_epoch_walk(struct tl_epoch *epoch, struct tl_bytes file,
                                         const struct tl_genesis_file *genesis, struct tl_why *why);

#endif

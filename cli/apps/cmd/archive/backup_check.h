/* backup_check.h -- looks for damage in a ledger before it goes into a backup (backup_make.h).
 *
 * Opening a ledger reads few of its blocks, and after an orderly stop none of its state.  One
 * thread, constant memory. */
#ifndef TL_ARCHIVE_BACKUP_CHECK_H
#define TL_ARCHIVE_BACKUP_CHECK_H

#include "replay/stopped.h"

/* tl_full_backup_check reads the whole store, which verifies its checksums, and compares the state
 * with the state tree.  It executes no block.  TL_ERR_CORRUPT: either check failed. */
TL_MUST_USE enum tl_status tl_full_backup_check(const struct tl_stopped *ledger,
                                                struct tl_why *why);

#endif

/* archive_sync.h -- an archive on its disk, and not only in this machine's memory. */
#ifndef TL_ARCHIVE_SYNC_H
#define TL_ARCHIVE_SYNC_H

#include "tl/status.h"
#include "tl/why.h"

/* tl_archive_sync waits until every file and name below `archive`, and its own, is durable,
 * whoever wrote or copied it.  A disk that can only be read has nothing to wait for. */
TL_MUST_USE enum tl_status tl_archive_sync(const char *archive, struct tl_why *why);

#endif

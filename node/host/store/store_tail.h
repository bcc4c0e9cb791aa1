/* store_tail.h -- what a power cut leaves at the end of RocksDB's log (private).
 *
 * The newest log grows ahead of what is written into it.  After a power cut its end, which
 * was never synced, may be there in length and not in content: zeros, from somewhere in a
 * record on.  RocksDB takes an end that is missing for what it is, and one of zeros for
 * damage (facebook/rocksdb pull request 7270).  Here the broken record goes, and what is
 * left ends as a log may.  The manifest, which lists the files, is a log of the same format.
 *
 * Only that is mended: one record whose checksum fails, then nothing but zeros to the end of
 * the file.  Damage anywhere else stays, and RocksDB refuses it. */
#ifndef TL_STORE_TAIL_H
#define TL_STORE_TAIL_H

#include "tl/status.h"
#include "tl/why.h"

/* *cut says whether something was cut off, durably; then the store may be opened again. */
TL_MUST_USE enum tl_status tl_store_tail_mend(const char *store, bool *cut, struct tl_why *why);

#endif

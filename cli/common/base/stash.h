/* stash.h -- many short records that are read again later, in bounded memory.
 *
 * The first records stay in memory.  The rest go to a nameless file, each encrypted with a key that
 * never leaves the process, so a stash may hold personal data.  tl_stash_free wipes the memory.
 *
 * Begin with a zeroed struct, and set `temp_dir` and `memory_bytes` before the first record.  The
 * first failure of the file stays, and tl_stash_status reports it.  One thread. */
#ifndef TL_STASH_H
#define TL_STASH_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_STASH_MEMORY_BYTES ((size_t)32 << 20)

struct tl_stash {
    const char *temp_dir; /* borrowed; NULL: /tmp */
    size_t memory_bytes;  /* 0: TL_STASH_MEMORY_BYTES */
    struct tl_stash_store *store;
};

/* tl_stash_put copies a record and returns its place.  Places grow, and are never 0.  A record that
 * the file does not take stays in memory. */
uint64_t tl_stash_put(struct tl_stash *stash, struct tl_bytes record);
/* tl_stash_get lends a record until the next call.  False: the file cannot be read. */
TL_MUST_USE bool tl_stash_get(struct tl_stash *stash, uint64_t place, struct tl_bytes *record);
/* TL_ERR_IO, with the field "temp_dir". */
TL_MUST_USE enum tl_status tl_stash_status(const struct tl_stash *stash, struct tl_why *why);
/* tl_stash_free leaves an empty stash with the same settings. */
void tl_stash_free(struct tl_stash *stash);

#endif

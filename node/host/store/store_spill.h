/* store_spill.h -- a nameless file that only grows, for what does not fit in memory.
 *
 * It is never synced, and it ends with the process.  The first bytes take no file.  A failure is
 * TL_ERR_IO or TL_ERR_NO_MEMORY.  One thread.  Private to this room. */
#ifndef TL_STORE_SPILL_H
#define TL_STORE_SPILL_H

#include "tl/bytes.h"
#include "tl/why.h"

/* Begins as zeros, except for `folder`. */
struct tl_spill {
    const char *folder; /* borrowed; NULL: the file is in memory too */
    uint64_t len;
    uint64_t written; /* the rest waits in `tail` */
    uint8_t *tail;
    bool is_open;
    int fd;
};

/* The bytes go to the offset that spill->len had before. */
TL_MUST_USE enum tl_status tl_spill_add(struct tl_spill *spill, struct tl_bytes bytes,
                                        struct tl_why *why);
/* The range must have been added. */
TL_MUST_USE enum tl_status tl_spill_read(const struct tl_spill *spill, uint64_t at, uint8_t *out,
                                         size_t len, struct tl_why *why);
/* tl_spill_share makes `out` a reader of what was added so far.  It may outlive `spill`, and must
 * be cleared even after a failure. */
TL_MUST_USE bool tl_spill_share(struct tl_spill *out, const struct tl_spill *spill);
/* tl_spill_clear frees all, and leaves an empty file. */
void tl_spill_clear(struct tl_spill *spill);

#endif

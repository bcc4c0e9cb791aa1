/* store_overflow.h -- values that no longer fit the cache's ring, in nameless files.
 *
 * Reading one back is quicker than a read from RocksDB.  The overflow gives the value that was put
 * last for a key, or nothing: it forgets the oldest values, large ones, damaged ones, and all of
 * them if the disk fails or has little room.  So no call fails.  Keys are not empty.  One thread.
 * Private to this room. */
#ifndef TL_STORE_OVERFLOW_H
#define TL_STORE_OVERFLOW_H

#include "store_cache.h"

#define TL_OVERFLOW_FILES 24u

struct tl_overflow;

struct tl_overflow_limits {
    size_t keys;         /* a power of two, at least 8; each takes 8 bytes of memory */
    size_t file_bytes;   /* a multiple of 8 KiB */
    uint64_t spare_disk; /* a new file needs this many free bytes on the disk */
};

/* It borrows `folder`, and takes memory and files only once a value is put.  NULL: no memory. */
struct tl_overflow *tl_overflow_new(const char *folder, const struct tl_overflow_limits *limits);
void tl_overflow_free(struct tl_overflow *overflow);
void tl_overflow_clear(struct tl_overflow *overflow);

/* An absent value only ends the key's earlier one. */
void tl_overflow_put(struct tl_overflow *overflow, const struct tl_cached *newest);
/* Whether a get is likely to find the key.  It reads no file. */
TL_MUST_USE bool tl_overflow_knows(const struct tl_overflow *overflow, struct tl_bytes key);
/* tl_overflow_get fills in `found` by its key.  The value lives until the next get. */
TL_MUST_USE bool tl_overflow_get(struct tl_overflow *overflow, struct tl_cached *found);
/* tl_overflow_fetch has the processor fetch what a later call about this key needs. */
void tl_overflow_fetch(const struct tl_overflow *overflow, struct tl_bytes key);

#endif

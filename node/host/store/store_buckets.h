/* store_buckets.h -- all buckets of the state tree, found by their numbers.
 *
 * The newest are in memory, and the others in temporary files, which take up to about four times
 * the size of all buckets.  Nothing here outlives the process (ADR 79).
 *
 * A bucket is whole pairs of hashes; without any, it is empty.  A failure is that of store_spill.h,
 * TL_ERR_LIMIT if a file would pass 256 GiB, or TL_ERR_CORRUPT if a file gives back other bytes
 * than it got.  After a set has failed, every bucket has its old or its new value.  One thread.
 * Private to this room. */
#ifndef TL_STORE_BUCKETS_H
#define TL_STORE_BUCKETS_H

#include "tl/bytes.h"
#include "tl/why.h"

struct tl_buckets;

/* Numbers are below `count`.  `bytes` of memory, a power of two from 4 KiB, hold the newest.
 * `folder` is that of store_spill.h.  NULL: no memory. */
struct tl_buckets *tl_buckets_new(uint32_t count, size_t bytes, const char *folder);
/* tl_buckets_copy gives the buckets as they are now, only to be read.  NULL: no memory. */
struct tl_buckets *tl_buckets_copy(const struct tl_buckets *table);
void tl_buckets_free(struct tl_buckets *table);
uint32_t tl_buckets_count(const struct tl_buckets *table);

/* `pairs` must not be the result of a get.  `changed` is the caller's mark. */
TL_MUST_USE enum tl_status tl_buckets_set(struct tl_buckets *table, uint32_t number,
                                          struct tl_bytes pairs, bool changed, struct tl_why *why);
TL_MUST_USE bool tl_buckets_changed(const struct tl_buckets *table, uint32_t number);
/* *pairs lives until the next get or set. */
TL_MUST_USE enum tl_status tl_buckets_get(struct tl_buckets *table, uint32_t number,
                                          struct tl_bytes *pairs, struct tl_why *why);
/* tl_buckets_expect has the processor fetch a bucket over this call and the next few. */
void tl_buckets_expect(struct tl_buckets *table, uint32_t number);

#endif

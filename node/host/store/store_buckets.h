/* store_buckets.h -- copies of the newest buckets of the state tree, found by their numbers.
 *
 * A block reads a bucket for every key that it changes, and which one is random.  The store's
 * cache soon loses a bucket among cases and leaves, so they get memory of their own.  It is only a
 * copy, so the store sets a bucket here whenever it changes one.
 *
 * Other keys are ignored, and so is every call with a NULL table.  One thread.  Private to this
 * room. */
#ifndef TL_STORE_BUCKETS_H
#define TL_STORE_BUCKETS_H

#include "store_cache.h"

struct tl_buckets;

/* `bytes` is a power of two from 4 KiB.  NULL: no memory. */
struct tl_buckets *tl_buckets_new(size_t bytes);
void tl_buckets_free(struct tl_buckets *table);

void tl_buckets_set(struct tl_buckets *table, const struct tl_cached *newest);
/* Every bucket of the store has been set, so all others are absent. */
void tl_buckets_complete(struct tl_buckets *table);
/* False: the table does not know.  The value lives until the next tl_buckets_set. */
TL_MUST_USE bool tl_buckets_get(const struct tl_buckets *table, struct tl_cached *found);
/* tl_buckets_fetch has the processor fetch what a get or a set looks at first. */
void tl_buckets_fetch(const struct tl_buckets *table, struct tl_bytes key);

#endif

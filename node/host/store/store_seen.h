/* store_seen.h -- a Bloom filter of a store's keys.
 *
 * Most entries ask for keys that are new, and RocksDB asks each of its files before it says so.
 * The filter has a fixed size; past 20 million keys it spares fewer of those reads.  Keys are not
 * empty.  Any thread.  Private to this room. */
#ifndef TL_STORE_SEEN_H
#define TL_STORE_SEEN_H

#include "tl/bytes.h"

struct tl_seen;

/* NULL: no memory. */
struct tl_seen *tl_seen_new(void);
void tl_seen_free(struct tl_seen *seen);
/* tl_seen_fetch has the processor fetch what a later call about this key needs. */
void tl_seen_fetch(const struct tl_seen *seen, struct tl_bytes key);
void tl_seen_add(struct tl_seen *seen, struct tl_bytes key);
/* tl_seen_complete says that every key the store had has been added. */
void tl_seen_complete(struct tl_seen *seen);
/* True only for a key that was never added, and only once the filter is complete. */
TL_MUST_USE bool tl_seen_never(struct tl_seen *seen, struct tl_bytes key);

#endif

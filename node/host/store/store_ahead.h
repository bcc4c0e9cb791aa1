/* store_ahead.h -- threads that read keys before the store's owner asks for them.
 *
 * A read from RocksDB takes as long as executing an entry, and much longer if it waits for the
 * disk.  Everything here is a hint: the owner reads a key itself if it was dropped, is too large,
 * or failed.  Only the owner calls these.  Private to this room. */
#ifndef TL_STORE_AHEAD_H
#define TL_STORE_AHEAD_H

#include "rocksdb_library.h"
#include "store_cache.h"

struct tl_ahead;

/* Borrows all three until tl_ahead_free.  NULL: no memory. */
struct tl_ahead *tl_ahead_new(rocksdb_t *db, rocksdb_column_family_handle_t *family,
                              const rocksdb_readoptions_t *options);
void tl_ahead_free(struct tl_ahead *ahead);
/* RocksDB must have the key's newest value, and keep it until tl_ahead_forget. */
void tl_ahead_want(struct tl_ahead *ahead, struct tl_bytes key);
/* tl_ahead_take fills in `found` by its key.  The value lives until the next take.  False: the
 * owner has to read it. */
TL_MUST_USE bool tl_ahead_take(struct tl_ahead *ahead, struct tl_cached *found);
void tl_ahead_forget(struct tl_ahead *ahead);

#endif

/* store_cache.h -- the newest values of a store's keys, in a ring of memory.
 *
 * A value is *unwritten* while only this cache has it.  It then lies in a batch, a stretch of the
 * ring, and stays until that batch has landed in the store's files.  All other values go when the
 * ring comes around, and values of the state then move to the overflow, if there is one.  That a
 * key has no value is kept like a value.
 *
 * One thread, except tl_cache_batch.  Private to this room. */
#ifndef TL_STORE_CACHE_H
#define TL_STORE_CACHE_H

#include "store_gathered.h"

struct tl_cache;
struct tl_overflow;

struct tl_cached {
    struct tl_bytes key;
    struct tl_bytes value; /* lives until the next call, or as long as it is unwritten */
    bool absent;
};

struct tl_cache_span {
    uint64_t from; /* positions in the ring, which only grow */
    uint64_t to;
    uint32_t writes[UINT8_MAX + 1]; /* by their key's first byte */
};

/* `bytes` is a power of two from 4 KiB to 4 GiB.  It borrows `overflow`, which may be NULL, and is
 * the only one to use it.  NULL: no memory. */
struct tl_cache *tl_cache_new(size_t bytes, struct tl_overflow *overflow);
void tl_cache_free(struct tl_cache *cache);
/* tl_cache_clear forgets everything.  Nothing is unwritten. */
void tl_cache_clear(struct tl_cache *cache);

TL_MUST_USE bool tl_cache_get(struct tl_cache *cache, struct tl_bytes key, struct tl_cached *out);
/* tl_cache_recall is for a key that tl_cache_get has just missed.  It fills in `found` by its key
 * from the overflow, and sets *kept as tl_cache_keep would answer. */
TL_MUST_USE bool tl_cache_recall(struct tl_cache *cache, struct tl_cached *found, bool *kept);
/* Whether one of these two is likely to find the key.  It reads no file. */
TL_MUST_USE bool tl_cache_knows(struct tl_cache *cache, struct tl_bytes key);
/* tl_cache_keep holds what the store's files have, for a key that is not unwritten.  False: no
 * room, and the cache must be cleared if it may hold an older value. */
bool tl_cache_keep(struct tl_cache *cache, const struct tl_cached *kept);
/* Whether all these writes are sure to fit before another batch lands. */
TL_MUST_USE bool tl_cache_fits(const struct tl_cache *cache, const struct tl_gathered *writes);
/* tl_cache_write adds a value to the open batch.  False: no room, or no memory. */
TL_MUST_USE bool tl_cache_write(struct tl_cache *cache, const struct tl_cached *written);

/* These two have the processor fetch what a lookup needs.  The second waits for the first. */
void tl_cache_fetch_place(const struct tl_cache *cache, struct tl_bytes key);
void tl_cache_fetch_item(const struct tl_cache *cache, struct tl_bytes key);
/* tl_cache_expect fetches what the writes after the one at `next` will look at. */
void tl_cache_expect(const struct tl_cache *cache, const struct tl_gathered *writes, size_t next);

/* The length of the open batch, which includes what was kept since its first write. */
size_t tl_cache_open_bytes(const struct tl_cache *cache);
/* tl_cache_cut closes the open batch, which never changes again. */
struct tl_cache_span tl_cache_cut(struct tl_cache *cache);
/* tl_cache_batch lists the writes of a closed batch in an empty `out`, by their key's first byte
 * and then by age; they borrow the ring.  Any thread. */
TL_MUST_USE enum tl_status tl_cache_batch(const struct tl_cache *cache,
                                          const struct tl_cache_span *batch,
                                          struct tl_gathered *out);
/* The store's files have all batches up to the one that ends here. */
void tl_cache_landed(struct tl_cache *cache, uint64_t to);

/* Unwritten values of from <= key < to, in ascending order.  An empty `to` means to the end.  Only
 * tl_cache_get and tl_cache_keep may be called while a cursor is in use. */
struct tl_cache_cursor {
    struct tl_cache *cache;
    struct tl_bytes to;
    uint32_t class_byte;
    size_t at;
};
TL_MUST_USE enum tl_status tl_cache_seek(struct tl_cache_cursor *cursor, struct tl_cache *cache,
                                         struct tl_bytes from, struct tl_bytes to);
TL_MUST_USE bool tl_cache_next(struct tl_cache_cursor *cursor, struct tl_cached *out);

#endif

/* store_gathered.h -- the writes a store gathers between two commits, in the order of
 * their keys.
 *
 * A skip list finds the place of a key next to the last one at once and that of
 * any other by walking down from its top, so a batch in key order goes into
 * RocksDB's memory in half the time of the same batch in the order it was made.
 * Of several writes of one key only the last is kept: a group of blocks writes
 * the same accounts and buckets again and again.
 *
 * Memory on the heap grows with the largest batch and is given back when that
 * was much larger than usual.  One thread.  Private to this room. */
#ifndef TL_STORE_GATHERED_H
#define TL_STORE_GATHERED_H

#include "tl/bytes.h"
#include "tl/status.h"

struct tl_gathered_write {
    uint64_t prefix; /* the eight bytes after the key's first, as a number */
    size_t at;       /* of key and value in the batch's bytes */
    struct tl_bytes key;
    struct tl_bytes value;
    uint8_t class_byte; /* the key's first */
    bool deletes;
};

struct tl_gathered {
    uint8_t *bytes;
    size_t used;
    size_t size;
    size_t longest; /* key and value of one write */
    struct tl_gathered_write *write;
    size_t count;
    size_t room;
};

/* tl_gathered_add copies a write.  TL_ERR_NO_MEMORY: it is not in the batch. */
TL_MUST_USE enum tl_status tl_gathered_add(struct tl_gathered *all, struct tl_bytes key,
                                           struct tl_bytes value, bool deletes);
/* For a batch without copies: tl_gathered_begin gives an empty batch so many places, and
 * tl_gathered_borrow fills each of them once, the oldest write first. */
TL_MUST_USE enum tl_status tl_gathered_begin(struct tl_gathered *all, size_t count);
void tl_gathered_borrow(struct tl_gathered *all, size_t place, struct tl_bytes key,
                        struct tl_bytes value, bool deletes);
/* After tl_gathered_end, `write` may be read until something is added.  tl_gathered_sort also
 * orders it by key, and keeps the last write of each. */
void tl_gathered_end(struct tl_gathered *all);
void tl_gathered_sort(struct tl_gathered *all);
void tl_gathered_clear(struct tl_gathered *all);
void tl_gathered_free(struct tl_gathered *all);

#endif

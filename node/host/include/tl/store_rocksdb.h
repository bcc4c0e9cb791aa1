/* tl/store_rocksdb.h -- the store door (store.h) over RocksDB.
 *
 * One column family, write-ahead log on, bounded memory: a block cache of 32 MiB, the indexes and
 * filters of at most 512 open files, write buffers of 48 MiB together, 256 MiB of the newest
 * values of derived keys (keys.h), 64 MiB to find older ones in temporary files (ADR 80), and 80
 * MiB for the state tree's buckets.
 *
 * A node's store writes derived keys behind (ADR 74).  A commit makes them readable at once, but
 * a crash takes them back to an earlier commit, synced or not.  They are never ahead of the other
 * keys, and tl_chain_open derives them again.  Buckets reach RocksDB only when the store is
 * finished, and are otherwise derived from the state (ADR 79).
 *
 * Threads: the store belongs to one thread, as store.h says, with one exception
 * for group commit: the owner commits with sync=false, which is visible to its
 * next get at once, and the disk thread calls tl_store_rocksdb_sync, which makes
 * everything committed before the call durable.  A crash in between loses a
 * suffix of whole batches, never a part of one.
 *
 * Failure: TL_ERR_IO when the RocksDB library, which the first open loads, is missing,
 * TL_ERR_CONFLICT when another process has the directory,
 * TL_ERR_NOT_FOUND when it is not a store, TL_ERR_STORE when a later program wrote it
 * in a format of its own, and with RocksDB's words otherwise.  A write-ahead log that is damaged
 * anywhere but in its unfinished last record is refused: what was synced must all be there.  An
 * end of zeros, as a power cut leaves it, is cut off and logged; not where a store is only read. */
#ifndef TL_STORE_ROCKSDB_H
#define TL_STORE_ROCKSDB_H

#include "tl/store.h"
#include "tl/why.h"

/* How a store's keys and values are written; raised when a program of the release before could not
 * go on with what this one leaves behind.  A store of a newer format is refused.  Format 2 may have
 * blocks past its tip, and outdated buckets; tl_store_rocksdb_finish leaves format 1. */
#define TL_STORE_FORMAT 2u

enum tl_store_mode {
    TL_STORE_CREATE,   /* open, or create when there is none */
    TL_STORE_BEHIND,   /* the same, and write derived keys behind */
    TL_STORE_OPEN,     /* open what is there */
    TL_STORE_FILL,     /* create, to write a great many keys and read none: no log ahead, so
                          that only a synced commit, which makes files of all that was
                          written, is durable */
    TL_STORE_READ_ONLY /* look at a stopped node's store; every put fails, except that a store
                          of format 2 takes derived keys, and keeps them in memory */
};

/* tl_store_rocksdb_open opens the store in directory `path`; *out is owned by
 * the caller until tl_store_rocksdb_close. */
TL_MUST_USE enum tl_status tl_store_rocksdb_open(struct tl_store **out, const char *path,
                                                 enum tl_store_mode mode, struct tl_why *why);
/* tl_store_rocksdb_close abandons what was gathered and closes; NULL is fine.  A
 * store whose disk failed stays as it is until the process ends, which is what is
 * left to do: what was synced is safe, and the next start reads it. */
void tl_store_rocksdb_close(struct tl_store *store);

/* tl_store_rocksdb_finish ends the writing to a store opened with TL_STORE_BEHIND, whose chain was
 * opened: it abandons what was gathered, and makes all that was committed durable. */
TL_MUST_USE enum tl_status tl_store_rocksdb_finish(struct tl_store *store);

/* tl_store_rocksdb_sync waits until every batch committed before this call is on
 * the disk.  May run on another thread than the store's own. */
TL_MUST_USE enum tl_status tl_store_rocksdb_sync(struct tl_store *store, struct tl_why *why);

/* tl_store_rocksdb_drop forgets every key of each range, from <= key < to, all of
 * them at once and durably; nothing may be gathered or written behind.  What they take on the disk
 * is given back by tl_store_rocksdb_shrink, which rewrites what is left between two keys and may be
 * left out or done again. */
struct tl_store_range {
    struct tl_bytes from;
    struct tl_bytes to;
};
TL_MUST_USE enum tl_status tl_store_rocksdb_drop(struct tl_store *store,
                                                 const struct tl_store_range *ranges, size_t count,
                                                 struct tl_why *why);
TL_MUST_USE enum tl_status tl_store_rocksdb_shrink(struct tl_store *store,
                                                   const struct tl_store_range *range,
                                                   struct tl_why *why);

/* tl_store_rocksdb_view is the store as it is now, whatever is committed later: to
 * get and to scan, on one other thread, without the owner's waiting for it.  In a store that
 * writes behind, only the authenticated state is of this moment, and other keys may be newer.  It
 * keeps old values on the disk as long as it lives; *out is owned by the caller until
 * tl_store_rocksdb_view_close, before the store is closed. */
TL_MUST_USE enum tl_status tl_store_rocksdb_view(struct tl_store **out, struct tl_store *store);
/* The same, for a caller that also gets buckets.  It copies those that are in memory. */
TL_MUST_USE enum tl_status tl_store_rocksdb_view_tree(struct tl_store **out,
                                                      struct tl_store *store);
void tl_store_rocksdb_view_close(struct tl_store *view);

/* tl_store_rocksdb_copy makes a store in directory `to`, which must not be there and should be
 * on the same disk, of everything committed before the call: files are linked, not copied.
 * May run on another thread than the store's own. */
TL_MUST_USE enum tl_status tl_store_rocksdb_copy(struct tl_store *store, const char *to,
                                                 struct tl_why *why);

/* tl_store_rocksdb_fault is what RocksDB said about the last failure, "" before
 * any; valid until the next call. */
const char *tl_store_rocksdb_fault(const struct tl_store *store);

#endif

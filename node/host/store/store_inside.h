/* store_inside.h -- a RocksDB store, as the files of the adapter share it.
 *
 *   store_open.c     options, opening and closing, the format
 *   store_rocksdb.c  reads and commits, views, copies
 *   store_behind.c   the thread that writes derived keys in large batches
 *   store_land.c     how one such batch gets into RocksDB
 *   store_tree.c     the state tree's buckets, which stay out of those batches
 *   store_scrub.c    a second reader of the files, which finds damage
 *   store_pairs.c    what they share */
#ifndef TL_STORE_INSIDE_H
#define TL_STORE_INSIDE_H

#include "rocksdb_library.h"
#include "store_ahead.h"
#include "store_buckets.h"
#include "store_cache.h"
#include "store_gathered.h"
#include "store_overflow.h"
#include "store_seen.h"

#include "tl/file.h"
#include "tl/keys.h"
#include "tl/store_rocksdb.h"

#include <stdatomic.h>

#define TL_MIB ((size_t)1 << 20)

enum { TL_STORE_FAULT_MAX = 256, TL_STORE_HINTS = 16 };

struct tl_behind;

struct rocks {
    struct tl_store store; /* first: the door */
    rocksdb_t *db;
    rocksdb_column_family_handle_t *family; /* the only one; NULL if `db` is only read */
    rocksdb_options_t *options;
    rocksdb_options_t *uncompressed; /* otherwise the same */
    rocksdb_options_t *unfiltered;   /* likewise */
    rocksdb_cache_t *blocks;
    rocksdb_readoptions_t *read;
    rocksdb_writeoptions_t *write_sync;
    rocksdb_writeoptions_t *write_fast;
    struct tl_gathered gathered;
    struct tl_cache *cache;             /* of derived keys */
    struct tl_overflow *overflow;       /* the cache's; or NULL */
    struct tl_buckets *buckets;         /* or NULL */
    struct tl_why tree_why;             /* of their last failure */
    struct tl_seen *seen;               /* state that RocksDB has; or NULL */
    struct tl_ahead *ahead;             /* or NULL */
    struct tl_key hint[TL_STORE_HINTS]; /* expected, and not looked up yet */
    size_t hints;
    uint32_t scans; /* under way; a visitor may read too */
    rocksdb_writebatch_t *batch;
    rocksdb_pinnableslice_t *pinned; /* what the last get lent out */
    struct tl_behind *behind;        /* a view borrows it */
    const rocksdb_snapshot_t *at;    /* of a view, */
    uint64_t after;                  /* which is taken once this batch has landed */
    bool read_only;
    bool defers; /* a commit leaves derived keys in the cache */
    bool filling;
    bool marked;     /* as format 2, since it was opened */
    bool tree_apart; /* RocksDB's buckets may be outdated */
    /* A write or a sync failed.  RocksDB is asked nothing more that touches its log:
     * it would stop the process. */
    atomic_bool wounded;
    uint64_t *damaged; /* see tl_store_count_damage; or NULL */
    char fault[TL_STORE_FAULT_MAX];
    char path[TL_PATH_MAX];
};

/* store_rocksdb.c */
extern const struct tl_store_ops tl_rocks_ops;
void tl_rocks_unpin(struct rocks *r);
/* Sets *error as RocksDB does. */
void tl_rocks_make_files(const struct rocks *r, char **error);

/* store_pairs.c; any thread */
/* tl_rocks_open sets r->db, or returns RocksDB's error for the caller to free. */
TL_MUST_USE char *tl_rocks_open(struct rocks *r);
/* False: the iterator has ended, or failed. */
TL_MUST_USE bool tl_rocks_at(const rocksdb_iterator_t *it, struct tl_cached *out);
TL_MUST_USE bool tl_rocks_has_failed(const rocksdb_iterator_t *it);
void tl_rocks_fill(rocksdb_writebatch_t *batch, const struct tl_gathered_write *write);
/* Whether `seen` answers for this key. */
TL_MUST_USE bool tl_rocks_is_filtered(const struct rocks *r, struct tl_bytes key);
void tl_rocks_note_seen(const struct rocks *r, const struct tl_gathered *written);

/* store_behind.c; called by the store's owner, except the last three */
TL_MUST_USE bool tl_behind_start(struct rocks *r);
/* Waits for the batches that were cut.  The open one is lost. */
void tl_behind_stop(struct rocks *r);
/* tl_behind_cut hands the open batch to the thread, which then takes the snapshot of `view`, if
 * given.  It waits while the queue is full. */
TL_MUST_USE enum tl_status tl_behind_cut(struct rocks *r, struct rocks *view);
/* Cuts, and waits until nothing is unwritten. */
TL_MUST_USE enum tl_status tl_behind_drain(struct rocks *r);
/* Lets the cache reuse what has landed, and cuts if the open batch spans much of it.  Not within a
 * scan. */
TL_MUST_USE enum tl_status tl_behind_make_room(struct rocks *r);
/* After a commit of derived keys: the same, and cuts if the open batch is old. */
TL_MUST_USE enum tl_status tl_behind_committed(struct rocks *r);
/* False: the batch will never land.  `fault` then has the reason. */
TL_MUST_USE bool tl_behind_await(struct tl_behind *behind, uint64_t batch,
                                 char fault[TL_STORE_FAULT_MAX]);
/* No batch lands between these two; NULL is fine. */
void tl_behind_pause(struct tl_behind *behind);
void tl_behind_resume(struct tl_behind *behind);

/* store_tree.c; each failure of the disk is TL_ERR_STORE, with r->fault */
/* The store's `buckets` (store.h). */
TL_MUST_USE enum tl_status tl_tree_each(struct tl_store *store, uint32_t bits,
                                        tl_store_visit *visit, void *context);
/* Only with r->tree_apart. */
TL_MUST_USE enum tl_status tl_tree_get(struct rocks *r, struct tl_bytes key,
                                       struct tl_bytes *pairs);
void tl_tree_expect(struct rocks *r, struct tl_bytes key);
/* tl_tree_commit takes the buckets out of what was gathered, once that has ended. */
TL_MUST_USE enum tl_status tl_tree_commit(struct rocks *r);
/* tl_tree_save commits the buckets that RocksDB lacks, and clears r->tree_apart if it had them. */
TL_MUST_USE enum tl_status tl_tree_save(struct rocks *r);

/* store_land.c */
/* tl_land sorts a batch and writes all of it or nothing.  It never reaches the disk before what was
 * committed earlier.  Sets *error as RocksDB does; a wounded store writes nothing. */
void tl_land(const struct rocks *r, struct tl_gathered *batch, char **error);
/* If RocksDB cannot sync its list of files after adopting some, it deletes them, though the list
 * may name them.  `error` is why it then does not open.  True: they are back, and r->db is open. */
TL_MUST_USE bool tl_land_mend(struct rocks *r, const char *error);
/* Removes the files of a batch that was interrupted.  Only once the store is open. */
void tl_land_clean(const struct rocks *r);

#endif

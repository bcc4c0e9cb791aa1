/* The adapter to RocksDB (its C API): the store door over a disk. */
#include "store_inside.h"

#include "tl/check.h"
#include "tl/keys.h"
#include "tl/store_scrub.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct rocks *rocks_of(struct tl_store *store)
{
    return (struct rocks *)store;
}

/* Keeps RocksDB's words and gives its memory back. */
static enum tl_status store_fault(struct rocks *r, char *error)
{
    if (r->damaged != NULL && tl_store_damage_is_named(error))
        ++*r->damaged;
    (void)snprintf(r->fault, sizeof r->fault, "%s", error);
    tl_rocksdb.free(error);
    return TL_ERR_STORE;
}

void tl_rocks_unpin(struct rocks *r)
{
    if (r->pinned != NULL)
        tl_rocksdb.pinnableslice_destroy(r->pinned);
    r->pinned = NULL;
}

/* ---- reading ---- */

/* A view reads all of the store once, and must not push out what the loop needs. */
static rocksdb_readoptions_t *read_options(const struct rocks *r)
{
    rocksdb_readoptions_t *options = tl_rocksdb.readoptions_create();

    if (r->at != NULL) {
        tl_rocksdb.readoptions_set_snapshot(options, r->at);
        tl_rocksdb.readoptions_set_fill_cache(options, 0);
    }
    return options;
}

/* A view's first read waits for its snapshot. */
static bool is_ready(struct rocks *r)
{
    if (r->read == NULL && (r->after == 0 || tl_behind_await(r->behind, r->after, r->fault)))
        r->read = read_options(r);
    return r->read != NULL;
}

/* Nobody reads a leaf or its place in a case's history often enough to keep it.  A store that is
 * only read needs all its cache for what it derives. */
static bool is_worth_keeping(const struct rocks *r, struct tl_bytes key)
{
    return r->cache != NULL && !(r->read_only && r->defers) && tl_key_is_derived(key) &&
           key.ptr[0] != TL_KEY_LEAF && key.ptr[0] != TL_KEY_BY_LEAF;
}

static bool was_never_stored(const struct rocks *r, struct tl_bytes key)
{
    return tl_rocks_is_filtered(r, key) && tl_seen_never(r->seen, key);
}

static enum tl_status read_now(struct rocks *r, struct tl_cached *found)
{
    char *error = NULL;

    if (!is_ready(r))
        return TL_ERR_STORE;
    r->pinned =
        tl_rocksdb.get_pinned(r->db, r->read, (const char *)found->key.ptr, found->key.len, &error);
    if (error != NULL)
        return store_fault(r, error);
    found->absent = r->pinned == NULL;
    if (!found->absent)
        found->value.ptr =
            (const uint8_t *)tl_rocksdb.pinnableslice_value(r->pinned, &found->value.len);
    return TL_OK;
}

/* A key that the cache lacks is not unwritten, so RocksDB has its value until the next commit. */
static void follow_hints(struct rocks *r)
{
    for (size_t i = 0; i < r->hints; i++)
        tl_cache_fetch_item(r->cache, tl_key_bytes(&r->hint[i]));
    for (size_t i = 0; i < r->hints; i++) {
        const struct tl_bytes key = tl_key_bytes(&r->hint[i]);

        if (!tl_cache_knows(r->cache, key) && !was_never_stored(r, key))
            tl_ahead_want(r->ahead, key);
    }
    r->hints = 0;
}

/* Hints are looked up in groups, so that their waits for memory overlap. */
static void rocks_expect(struct tl_store *store, struct tl_bytes key)
{
    struct rocks *r = rocks_of(store);

    if (r->ahead == NULL || !tl_key_is_derived(key) || key.len > sizeof r->hint[0].b)
        return;
    if (tl_key_is_bucket(key)) {
        tl_tree_expect(r, key);
        return;
    }
    if (r->hints == TL_STORE_HINTS)
        follow_hints(r);
    memcpy(r->hint[r->hints].b, key.ptr, key.len);
    r->hint[r->hints++].len = key.len;
    tl_cache_fetch_place(r->cache, key);
    tl_seen_fetch(r->seen, key);
}

static enum tl_status get_stored(struct rocks *r, struct tl_cached *found)
{
    enum tl_status status = TL_OK;
    bool kept;

    found->absent = true;
    if (was_never_stored(r, found->key))
        return TL_OK;
    follow_hints(r);
    if (r->cache == NULL || !tl_cache_recall(r->cache, found, &kept)) {
        if (r->ahead == NULL || !tl_ahead_take(r->ahead, found))
            status = read_now(r, found);
        if (status != TL_OK || !is_worth_keeping(r, found->key))
            return status;
        kept = tl_cache_keep(r->cache, found);
    }
    /* Else the last few writes would block the ring through a long report. */
    return !kept && r->behind != NULL && r->scans == 0 ? tl_behind_make_room(r) : TL_OK;
}

static bool get_from_memory(struct rocks *r, struct tl_cached *found)
{
    return r->cache != NULL && tl_key_is_derived(found->key) &&
           tl_cache_get(r->cache, found->key, found);
}

static enum tl_status rocks_get(struct tl_store *store, struct tl_bytes key, struct tl_bytes *value)
{
    struct rocks *r = rocks_of(store);
    struct tl_cached found = {.key = key};
    enum tl_status status = TL_OK;

    tl_rocks_unpin(r);
    if (r->tree_apart && tl_key_is_bucket(key))
        return tl_tree_get(r, key, value);
    if (!get_from_memory(r, &found))
        status = get_stored(r, &found);
    *value = status == TL_OK ? found.value : TL_BYTES_NONE;
    return status == TL_OK && found.absent ? TL_ERR_NOT_FOUND : status;
}

/* An unwritten value hides the stored one of its key.  An iterator that fails looks as if it had
 * ended, and what follows would come with a gap. */
static void visit_all(rocksdb_iterator_t *it, struct tl_cache_cursor *cursor, tl_store_visit *visit,
                      void *context)
{
    struct tl_cached stored = {.absent = false};
    struct tl_cached newer = {.absent = false};
    bool has_newer = cursor != NULL && tl_cache_next(cursor, &newer);
    bool has_stored = tl_rocks_at(it, &stored);

    while (has_stored || (has_newer && !tl_rocks_has_failed(it))) {
        const int order = !has_newer ? -1 : !has_stored ? 1 : tl_bytes_cmp(stored.key, newer.key);
        const struct tl_cached *next = order < 0 ? &stored : &newer;

        if (!next->absent && !visit(context, next->key, next->value))
            return;
        if (order >= 0)
            has_newer = tl_cache_next(cursor, &newer);
        if (order <= 0) {
            tl_rocksdb.iter_next(it);
            has_stored = tl_rocks_at(it, &stored);
        }
    }
}

static enum tl_status rocks_scan(struct tl_store *store, struct tl_bytes from, struct tl_bytes to,
                                 tl_store_visit *visit, void *context)
{
    struct rocks *r = rocks_of(store);
    struct tl_cache_cursor cursor;
    rocksdb_readoptions_t *options;
    rocksdb_iterator_t *it;
    char *error = NULL;

    if (!is_ready(r))
        return TL_ERR_STORE;
    if (r->defers && tl_cache_seek(&cursor, r->cache, from, to) != TL_OK)
        return TL_ERR_NO_MEMORY;
    options = read_options(r);
    /* Else it passes all that was deleted behind the range, to find a key nobody wants. */
    if (to.len != 0)
        tl_rocksdb.readoptions_set_iterate_upper_bound(options, (const char *)to.ptr, to.len);
    it = tl_rocksdb.create_iterator(r->db, options);
    if (from.len == 0)
        tl_rocksdb.iter_seek_to_first(it);
    else
        tl_rocksdb.iter_seek(it, (const char *)from.ptr, from.len);
    r->scans++;
    visit_all(it, r->defers ? &cursor : NULL, visit, context);
    r->scans--;
    tl_rocksdb.iter_get_error(it, &error);
    tl_rocksdb.iter_destroy(it);
    tl_rocksdb.readoptions_destroy(options);
    return error == NULL ? TL_OK : store_fault(r, error);
}

/* ---- writing ---- */

static enum tl_status refuse_write(struct rocks *r)
{
    (void)snprintf(r->fault, sizeof r->fault, "the store is open read-only");
    return TL_ERR_STORE;
}

static enum tl_status gather(struct rocks *r, struct tl_bytes key, struct tl_bytes value,
                             bool deletes)
{
    if (r->read_only && !(r->defers && tl_key_is_derived(key)))
        return refuse_write(r);
    return tl_gathered_add(&r->gathered, key, value, deletes);
}

static enum tl_status rocks_put(struct tl_store *store, struct tl_bytes key, struct tl_bytes value)
{
    return gather(rocks_of(store), key, value, false);
}

static enum tl_status rocks_del(struct tl_store *store, struct tl_bytes key)
{
    return gather(rocks_of(store), key, TL_BYTES_NONE, true);
}

void tl_rocks_make_files(const struct rocks *r, char **error)
{
    rocksdb_flushoptions_t *options = tl_rocksdb.flushoptions_create();

    tl_rocksdb.flushoptions_set_wait(options, 1);
    tl_rocksdb.flush(r->db, options, error);
    tl_rocksdb.flushoptions_destroy(options);
}

static enum tl_status write_now(struct rocks *r, bool derived_too, bool sync)
{
    char *error = NULL;
    bool any = sync;

    for (size_t i = 0; i < r->gathered.count; i++) {
        if (!derived_too && tl_key_is_derived(r->gathered.write[i].key))
            continue;
        tl_rocks_fill(r->batch, &r->gathered.write[i]);
        any = true;
    }
    if (any)
        tl_rocksdb.write(r->db, sync ? r->write_sync : r->write_fast, r->batch, &error);
    tl_rocksdb.writebatch_clear(r->batch);
    /* Without a log ahead it is the files that are durable. */
    if (error == NULL && sync && r->filling)
        tl_rocks_make_files(r, &error);
    return error == NULL ? TL_OK : store_fault(r, error);
}

/* Nothing is unwritten.  What was committed is what the next reads want. */
static enum tl_status commit_through(struct rocks *r, bool sync)
{
    enum tl_status status;

    tl_gathered_sort(&r->gathered);
    status = write_now(r, true, sync);
    if (status != TL_OK || r->cache == NULL)
        return status;
    tl_rocks_note_seen(r, &r->gathered);
    for (size_t i = 0; i < r->gathered.count; i++) {
        const struct tl_gathered_write *w = &r->gathered.write[i];

        if (is_worth_keeping(r, w->key) &&
            !tl_cache_keep(r->cache, &(struct tl_cached){w->key, w->value, w->deletes}))
            tl_cache_clear(r->cache);
    }
    return TL_OK;
}

static enum tl_status defer(struct rocks *r)
{
    bool any = false;

    for (size_t i = 0; i < r->gathered.count; i++) {
        const struct tl_gathered_write *w = &r->gathered.write[i];

        tl_cache_expect(r->cache, &r->gathered, i);
        if (!tl_key_is_derived(w->key))
            continue;
        if (!tl_cache_write(r->cache, &(struct tl_cached){w->key, w->value, w->deletes}))
            return TL_ERR_NO_MEMORY;
        any = true;
    }
    return any && r->behind != NULL ? tl_behind_committed(r) : TL_OK;
}

/* The mark is in the log before any block whose state may be missing.  It waits for the first
 * commit, so that a start that fails leaves the format as it was. */
static enum tl_status mark_behind(struct rocks *r)
{
    static const uint8_t key = TL_KEY_FORMAT;
    uint8_t format[4];
    char *error = NULL;

    tl_put_u32be(format, TL_STORE_FORMAT);
    tl_rocksdb.writebatch_put(r->batch, (const char *)&key, 1, (const char *)format, sizeof format);
    tl_rocksdb.write(r->db, r->write_fast, r->batch, &error);
    tl_rocksdb.writebatch_clear(r->batch);
    r->marked = true;
    return error == NULL ? TL_OK : store_fault(r, error);
}

/* A batch ends only between two commits, so one that might not fit goes straight to RocksDB. */
static enum tl_status commit_behind(struct rocks *r, bool sync)
{
    enum tl_status status = r->marked ? TL_OK : mark_behind(r);

    if (status == TL_OK && !tl_cache_fits(r->cache, &r->gathered))
        status = tl_behind_drain(r);
    if (status != TL_OK)
        return status;
    if (!tl_cache_fits(r->cache, &r->gathered)) {
        tl_cache_clear(r->cache);
        return commit_through(r, sync);
    }
    status = write_now(r, false, sync);
    return status == TL_OK ? defer(r) : status;
}

static enum tl_status rocks_commit(struct tl_store *store, bool sync)
{
    struct rocks *r = rocks_of(store);
    enum tl_status status;

    if (r->read_only && !r->defers)
        return refuse_write(r);
    if (atomic_load(&r->wounded)) {
        if (r->behind != NULL) /* for its reason */
            (void)!tl_behind_await(r->behind, UINT64_MAX, r->fault);
        return TL_ERR_STORE;
    }
    if (r->ahead != NULL)
        tl_ahead_forget(r->ahead);
    tl_gathered_end(&r->gathered);
    status = tl_tree_commit(r);
    if (status == TL_OK && r->read_only)
        status = defer(r);
    else if (status == TL_OK)
        status = r->defers ? commit_behind(r, sync) : commit_through(r, sync);
    if (status != TL_OK)
        atomic_store(&r->wounded, true);
    tl_gathered_clear(&r->gathered);
    return status;
}

static void rocks_abandon(struct tl_store *store)
{
    tl_gathered_clear(&rocks_of(store)->gathered);
}

const struct tl_store_ops tl_rocks_ops = {
    .get = rocks_get,
    .scan = rocks_scan,
    .put = rocks_put,
    .del = rocks_del,
    .commit = rocks_commit,
    .abandon = rocks_abandon,
    .expect = rocks_expect,
    .buckets = tl_tree_each,
};

enum tl_status tl_store_rocksdb_sync(struct tl_store *store, struct tl_why *why)
{
    struct rocks *r = rocks_of(store);
    char *error = NULL;
    enum tl_status status;

    /* Only the database handle is touched: it is what RocksDB lets two threads
     * share, and the owner may be gathering its next batch meanwhile. */
    if (atomic_load(&r->wounded))
        return tl_why_set(why, TL_ERR_STORE, "the store is unusable after an earlier failure");
    tl_rocksdb.flush_wal(r->db, 1, &error);
    if (error == NULL)
        return TL_OK;
    atomic_store(&r->wounded, true);
    status = tl_why_set(why, TL_ERR_STORE, "cannot sync the store to disk: %s", error);
    tl_rocksdb.free(error);
    return status;
}

/* ---- copying ---- */

/* What is in memory becomes files first: then nothing of the log has to be copied. */
enum tl_status tl_store_rocksdb_copy(struct tl_store *store, const char *to, struct tl_why *why)
{
    struct rocks *r = rocks_of(store);
    rocksdb_checkpoint_t *copy;
    char *error = NULL;
    enum tl_status status;

    if (atomic_load(&r->wounded))
        return tl_why_set(why, TL_ERR_STORE, "the store is unusable after an earlier failure");
    copy = tl_rocksdb.checkpoint_object_create(r->db, &error);
    /* RocksDB lists the files before the log, and so could miss a batch but copy the next. */
    tl_behind_pause(r->behind);
    if (error == NULL)
        tl_rocksdb.checkpoint_create(copy, to, 0, &error);
    tl_behind_resume(r->behind);
    if (copy != NULL)
        tl_rocksdb.checkpoint_object_destroy(copy);
    if (error == NULL)
        return TL_OK;
    status = tl_why_set(why, TL_ERR_STORE, "cannot copy the store to \"%s\": %s", to, error);
    tl_rocksdb.free(error);
    return status;
}

/* ---- dropping ---- */

static enum tl_status wounded(struct rocks *r, char *error, const char *what, struct tl_why *why)
{
    atomic_store(&r->wounded, true);
    (void)store_fault(r, error);
    return tl_why_set(why, TL_ERR_STORE, "cannot %s the store: %s", what, r->fault);
}

enum tl_status tl_store_rocksdb_drop(struct tl_store *store, const struct tl_store_range *ranges,
                                     size_t count, struct tl_why *why)
{
    struct rocks *r = rocks_of(store);
    char *error = NULL;

    TL_CHECK(r->gathered.count == 0 && r->behind == NULL);
    if (r->read_only)
        return refuse_write(r);
    if (atomic_load(&r->wounded))
        return tl_why_set(why, TL_ERR_STORE, "the store is unusable after an earlier failure");
    tl_rocks_unpin(r);
    tl_cache_clear(r->cache);
    for (size_t i = 0; i < count; i++)
        tl_rocksdb.writebatch_delete_range(r->batch, (const char *)ranges[i].from.ptr,
                                           ranges[i].from.len, (const char *)ranges[i].to.ptr,
                                           ranges[i].to.len);
    tl_rocksdb.write(r->db, r->write_sync, r->batch, &error);
    tl_rocksdb.writebatch_clear(r->batch);
    return error == NULL ? TL_OK : wounded(r, error, "delete keys from", why);
}

enum tl_status tl_store_rocksdb_shrink(struct tl_store *store, const struct tl_store_range *range,
                                       struct tl_why *why)
{
    struct rocks *r = rocks_of(store);
    char *error = NULL;

    if (r->read_only)
        return refuse_write(r);
    if (atomic_load(&r->wounded))
        return tl_why_set(why, TL_ERR_STORE, "the store is unusable after an earlier failure");
    tl_rocks_unpin(r);
    tl_rocks_make_files(r, &error);
    if (error == NULL)
        tl_rocksdb.compact_range(r->db, (const char *)range->from.ptr, range->from.len,
                                 (const char *)range->to.ptr, range->to.len);
    return error == NULL ? TL_OK : wounded(r, error, "write the files of", why);
}

const char *tl_store_rocksdb_fault(const struct tl_store *store)
{
    return ((const struct rocks *)store)->fault;
}

/* ---- views ---- */

/* What a view does not use stays zero: it has no batch, no cache, no options. */
enum tl_status tl_store_rocksdb_view(struct tl_store **out, struct tl_store *store)
{
    struct rocks *r = rocks_of(store);
    struct rocks *view = calloc(1, sizeof *view);
    enum tl_status status = TL_OK;

    TL_CHECK(r->behind != NULL || !r->defers);
    *out = NULL;
    if (view == NULL)
        return TL_ERR_NO_MEMORY;
    view->store.ops = &tl_rocks_ops;
    view->read_only = true;
    view->tree_apart = r->tree_apart;
    view->db = r->db;
    view->behind = r->behind;
    if (r->behind != NULL)
        status = tl_behind_cut(r, view);
    else
        view->at = tl_rocksdb.create_snapshot(r->db);
    if (status == TL_OK)
        *out = &view->store;
    else
        free(view);
    return status;
}

enum tl_status tl_store_rocksdb_view_tree(struct tl_store **out, struct tl_store *store)
{
    const struct tl_buckets *buckets = rocks_of(store)->buckets;
    struct tl_buckets *copy = buckets != NULL ? tl_buckets_copy(buckets) : NULL;
    enum tl_status status = TL_ERR_NO_MEMORY;

    *out = NULL;
    if (buckets == NULL || copy != NULL)
        status = tl_store_rocksdb_view(out, store);
    if (status == TL_OK)
        rocks_of(*out)->buckets = copy;
    else
        tl_buckets_free(copy);
    return status;
}

void tl_store_rocksdb_view_close(struct tl_store *store)
{
    struct rocks *view = rocks_of(store);

    if (view == NULL)
        return;
    tl_rocks_unpin(view);
    if (is_ready(view)) {
        tl_rocksdb.readoptions_destroy(view->read);
        tl_rocksdb.release_snapshot(view->db, view->at);
    }
    tl_buckets_free(view->buckets);
    free(view);
}

/* The adapter to RocksDB (its C API): the store door over a disk. */
#include "tl/store_rocksdb.h"

#include "store_gathered.h"
#include "store_tail.h"
#include "store_warm.h"
#include "tl/check.h"
#include "tl/file.h"
#include "tl/keys.h"
#include "tl/shared_library.h"
#include "tl/statemap.h"

#include <fcntl.h>
#include <pthread.h>
#include <rocksdb/c.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define MIB ((size_t)1 << 20)
/* The buckets of 200,000 cases, and what is written between two changes of one: with less, each
 * has gone when it is wanted again. */
#define WARM_BYTES (96 * MIB)

enum { FAULT_TEXT_MAX = 256 };

/* ---- the library, loaded when the first store is opened ---- */

/* rocksdb.open is rocksdb_open, with the type that the header gives it. */
static struct {
#define FUNCTION(name) __typeof__(rocksdb_##name) *(name);
#include "rocksdb_functions.def"
#undef FUNCTION
} rocksdb;

static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
    static const struct tl_shared_function functions[] = {
#define FUNCTION(name) {"rocksdb_" #name, &rocksdb.name},
#include "rocksdb_functions.def"
#undef FUNCTION
    };
    const struct tl_shared_library library = {"RocksDB", TL_ROCKSDB_FILE, functions,
                                              sizeof functions / sizeof functions[0]};

    load_status = tl_shared_library_load(&library, &load_why);
}

static enum tl_status load_rocksdb(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? TL_OK : tl_why_set(why, load_status, "%s", load_why.text);
}

/* ---- a store ---- */

struct rocks {
    struct tl_store store; /* first: the door */
    rocksdb_t *db;
    rocksdb_options_t *options;
    rocksdb_cache_t *cache;
    rocksdb_readoptions_t *read;
    rocksdb_writeoptions_t *write_sync;
    rocksdb_writeoptions_t *write_fast;
    struct tl_gathered gathered;
    struct tl_warm *warm; /* newest values of state and buckets */
    rocksdb_writebatch_t *batch;
    const rocksdb_snapshot_t *at;    /* of a view */
    rocksdb_pinnableslice_t *pinned; /* what the last get lent out */
    bool read_only;
    bool filling;
    /* A write or a sync failed.  RocksDB is asked nothing more that touches its log:
     * it would stop the process. */
    atomic_bool wounded;
    char fault[FAULT_TEXT_MAX];
};

static struct rocks *rocks_of(struct tl_store *store)
{
    return (struct rocks *)store;
}

/* Keeps RocksDB's words and gives its memory back. */
static enum tl_status store_fault(struct rocks *r, char *error)
{
    (void)snprintf(r->fault, sizeof r->fault, "%s", error);
    rocksdb.free(error);
    return TL_ERR_STORE;
}

static void drop_pinned(struct rocks *r)
{
    if (r->pinned != NULL)
        rocksdb.pinnableslice_destroy(r->pinned);
    r->pinned = NULL;
}

/* ---- the operations ---- */

/* State and its buckets: what execution reads over and over. */
static bool is_warm(struct tl_bytes key)
{
    return key.len != 0 && (key.ptr[0] < TL_STATE_KEY_PLAIN || key.ptr[0] == TL_KEY_BUCKET);
}

static enum tl_status rocks_get(struct tl_store *store, struct tl_bytes key, struct tl_bytes *value)
{
    struct rocks *r = rocks_of(store);
    bool warm = r->warm != NULL && is_warm(key);
    char *error = NULL;
    size_t len = 0;
    const char *bytes;

    *value = TL_BYTES_NONE;
    drop_pinned(r);
    if (warm && tl_warm_get(r->warm, key, value))
        return TL_OK;
    if (warm && tl_warm_lacks(r->warm, key))
        return TL_ERR_NOT_FOUND;
    r->pinned = rocksdb.get_pinned(r->db, r->read, (const char *)key.ptr, key.len, &error);
    if (error != NULL)
        return store_fault(r, error);
    if (r->pinned == NULL) {
        if (warm && !r->filling)
            tl_warm_lack(r->warm, key);
        return TL_ERR_NOT_FOUND;
    }
    bytes = rocksdb.pinnableslice_value(r->pinned, &len);
    *value = tl_bytes(bytes, len);
    if (warm)
        tl_warm_put(r->warm, key, *value);
    return TL_OK;
}

static void visit_all(rocksdb_iterator_t *it, tl_store_visit *visit, void *context)
{
    for (; rocksdb.iter_valid(it); rocksdb.iter_next(it)) {
        struct tl_bytes key;
        struct tl_bytes value;
        size_t len;
        key.ptr = (const uint8_t *)rocksdb.iter_key(it, &len);
        key.len = len;
        value.ptr = (const uint8_t *)rocksdb.iter_value(it, &len);
        value.len = len;
        if (!visit(context, key, value))
            return;
    }
}

/* A view reads all of the store once, and must not push out what the loop needs. */
static rocksdb_readoptions_t *read_options(const struct rocks *r)
{
    rocksdb_readoptions_t *options = rocksdb.readoptions_create();

    if (r->at != NULL) {
        rocksdb.readoptions_set_snapshot(options, r->at);
        rocksdb.readoptions_set_fill_cache(options, 0);
    }
    return options;
}

static enum tl_status rocks_scan(struct tl_store *store, struct tl_bytes from, struct tl_bytes to,
                                 tl_store_visit *visit, void *context)
{
    struct rocks *r = rocks_of(store);
    rocksdb_readoptions_t *options = read_options(r);
    rocksdb_iterator_t *it;
    char *error = NULL;

    /* Else it passes all that was deleted behind the range, to find a key nobody wants. */
    if (to.len != 0)
        rocksdb.readoptions_set_iterate_upper_bound(options, (const char *)to.ptr, to.len);
    it = rocksdb.create_iterator(r->db, options);
    if (from.len == 0)
        rocksdb.iter_seek_to_first(it);
    else
        rocksdb.iter_seek(it, (const char *)from.ptr, from.len);
    visit_all(it, visit, context);
    rocksdb.iter_get_error(it, &error);
    rocksdb.iter_destroy(it);
    rocksdb.readoptions_destroy(options);
    return error == NULL ? TL_OK : store_fault(r, error);
}

static enum tl_status refuse_write(struct rocks *r)
{
    (void)snprintf(r->fault, sizeof r->fault, "the store is open read-only");
    return TL_ERR_STORE;
}

static enum tl_status gather(struct rocks *r, struct tl_bytes key, struct tl_bytes value,
                             bool deletes)
{
    return r->read_only ? refuse_write(r) : tl_gathered_add(&r->gathered, key, value, deletes);
}

static enum tl_status rocks_put(struct tl_store *store, struct tl_bytes key, struct tl_bytes value)
{
    return gather(rocks_of(store), key, value, false);
}

static enum tl_status rocks_del(struct tl_store *store, struct tl_bytes key)
{
    return gather(rocks_of(store), key, TL_BYTES_NONE, true);
}

static void fill_batch(struct rocks *r)
{
    tl_gathered_sort(&r->gathered);
    for (size_t i = 0; i < r->gathered.count; i++) {
        const struct tl_gathered_write *w = &r->gathered.write[i];

        if (w->deletes)
            rocksdb.writebatch_delete(r->batch, (const char *)w->key.ptr, w->key.len);
        else
            rocksdb.writebatch_put(r->batch, (const char *)w->key.ptr, w->key.len,
                                   (const char *)w->value.ptr, w->value.len);
    }
}

/* What was committed is what the next reads want. */
static void keep_warm(struct rocks *r)
{
    if (r->filling)
        return;
    for (size_t i = 0; i < r->gathered.count; i++) {
        const struct tl_gathered_write *w = &r->gathered.write[i];

        if (!is_warm(w->key))
            continue;
        if (w->deletes)
            tl_warm_drop(r->warm, w->key);
        else
            tl_warm_put(r->warm, w->key, w->value);
    }
}

/* Without a log ahead it is the files that are durable. */
static void make_files(struct rocks *r, char **error)
{
    rocksdb_flushoptions_t *options = rocksdb.flushoptions_create();

    rocksdb.flushoptions_set_wait(options, 1);
    rocksdb.flush(r->db, options, error);
    rocksdb.flushoptions_destroy(options);
}

static enum tl_status rocks_commit(struct tl_store *store, bool sync)
{
    struct rocks *r = rocks_of(store);
    char *error = NULL;

    if (r->read_only)
        return refuse_write(r);
    if (atomic_load(&r->wounded))
        return TL_ERR_STORE;
    fill_batch(r);
    rocksdb.write(r->db, sync ? r->write_sync : r->write_fast, r->batch, &error);
    if (error == NULL && sync && r->filling)
        make_files(r, &error);
    if (error == NULL)
        keep_warm(r);
    else
        tl_warm_clear(r->warm);
    if (error != NULL)
        atomic_store(&r->wounded, true);
    rocksdb.writebatch_clear(r->batch);
    tl_gathered_clear(&r->gathered);
    return error == NULL ? TL_OK : store_fault(r, error);
}

static void rocks_abandon(struct tl_store *store)
{
    tl_gathered_clear(&rocks_of(store)->gathered);
}

static const struct tl_store_ops rocks_ops = {
    .get = rocks_get,
    .scan = rocks_scan,
    .put = rocks_put,
    .del = rocks_del,
    .commit = rocks_commit,
    .abandon = rocks_abandon,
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
    rocksdb.flush_wal(r->db, 1, &error);
    if (error == NULL)
        return TL_OK;
    atomic_store(&r->wounded, true);
    status = tl_why_set(why, TL_ERR_STORE, "cannot sync the store to disk: %s", error);
    rocksdb.free(error);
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
    copy = rocksdb.checkpoint_object_create(r->db, &error);
    if (error == NULL)
        rocksdb.checkpoint_create(copy, to, 0, &error);
    if (copy != NULL)
        rocksdb.checkpoint_object_destroy(copy);
    if (error == NULL)
        return TL_OK;
    status = tl_why_set(why, TL_ERR_STORE, "cannot copy the store to \"%s\": %s", to, error);
    rocksdb.free(error);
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

    TL_CHECK(r->gathered.count == 0);
    if (r->read_only)
        return refuse_write(r);
    if (atomic_load(&r->wounded))
        return tl_why_set(why, TL_ERR_STORE, "the store is unusable after an earlier failure");
    drop_pinned(r);
    tl_warm_clear(r->warm);
    for (size_t i = 0; i < count; i++)
        rocksdb.writebatch_delete_range(r->batch, (const char *)ranges[i].from.ptr,
                                        ranges[i].from.len, (const char *)ranges[i].to.ptr,
                                        ranges[i].to.len);
    rocksdb.write(r->db, r->write_sync, r->batch, &error);
    rocksdb.writebatch_clear(r->batch);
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
    drop_pinned(r);
    make_files(r, &error);
    if (error == NULL)
        rocksdb.compact_range(r->db, (const char *)range->from.ptr, range->from.len,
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

    *out = NULL;
    if (view == NULL)
        return TL_ERR_NO_MEMORY;
    view->store.ops = &rocks_ops;
    view->read_only = true;
    view->db = r->db;
    view->at = rocksdb.create_snapshot(r->db);
    view->read = read_options(view);
    *out = &view->store;
    return TL_OK;
}

void tl_store_rocksdb_view_close(struct tl_store *store)
{
    struct rocks *view = rocks_of(store);

    if (view == NULL)
        return;
    drop_pinned(view);
    rocksdb.readoptions_destroy(view->read);
    rocksdb.release_snapshot(view->db, view->at);
    free(view);
}

/* ---- opening ---- */

/* One piece: RocksDB would cut the cache into many, and a full ledger's filters, one a
 * file and up to a megabyte, fit into none: each was read from the disk and checked
 * again for every key that is not there.  One lock is enough for the one thread that
 * asks most. */
static rocksdb_cache_t *cache_in_one_piece(size_t bytes)
{
    rocksdb_lru_cache_options_t *options = rocksdb.lru_cache_options_create();
    rocksdb_cache_t *cache;

    rocksdb.lru_cache_options_set_capacity(options, bytes);
    rocksdb.lru_cache_options_set_num_shard_bits(options, 0);
    cache = rocksdb.cache_create_lru_opts(options);
    rocksdb.lru_cache_options_destroy(options);
    return cache;
}

/* 64 MiB of cache holds blocks, indexes and filters; three write buffers of
 * 16 MiB gather what is new.  A bloom filter makes the many reads of keys that
 * are not there (a new case, a new author) cheap. */
static void tune_table(struct rocks *r)
{
    rocksdb_block_based_table_options_t *table = rocksdb.block_based_options_create();

    r->cache = cache_in_one_piece(64 * MIB);
    rocksdb.block_based_options_set_block_cache(table, r->cache);
    rocksdb.block_based_options_set_cache_index_and_filter_blocks(table, 1);
    rocksdb.block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, 1);
    rocksdb.block_based_options_set_filter_policy(table, rocksdb.filterpolicy_create_bloom(10));
    rocksdb.block_based_options_set_block_size(table, (size_t)16 << 10);
    rocksdb.options_set_block_based_table_factory(r->options, table);
    rocksdb.block_based_options_destroy(table);
}

/* What is written lies in memory as it came and is sorted when it becomes a file. */
static void tune_to_fill(struct rocks *r)
{
    rocksdb.options_set_memtable_vector_rep(r->options);
    rocksdb.options_set_allow_concurrent_memtable_write(r->options, 0);
    rocksdb.options_set_memtable_prefix_bloom_size_ratio(r->options, 0);
    rocksdb.options_set_disable_auto_compactions(r->options, 1);
    rocksdb.options_set_write_buffer_size(r->options, 32 * MIB);
    rocksdb.options_set_db_write_buffer_size(r->options, 96 * MIB);
    rocksdb.options_set_level0_slowdown_writes_trigger(r->options, 1 << 20);
    rocksdb.options_set_level0_stop_writes_trigger(r->options, 1 << 20);
    rocksdb.writeoptions_disable_WAL(r->write_fast, 1);
    rocksdb.writeoptions_set_sync(r->write_sync, 0);
    rocksdb.writeoptions_disable_WAL(r->write_sync, 1);
}

static void tune(struct rocks *r, enum tl_store_mode mode)
{
    r->options = rocksdb.options_create();
    rocksdb.options_set_create_if_missing(r->options,
                                          mode == TL_STORE_CREATE || mode == TL_STORE_FILL);
    rocksdb.options_set_write_buffer_size(r->options, 16 * MIB);
    rocksdb.options_set_max_write_buffer_number(r->options, 3);
    rocksdb.options_set_db_write_buffer_size(r->options, 48 * MIB);
    /* Three tables of memory are asked for every key that is not there. */
    rocksdb.options_set_memtable_prefix_bloom_size_ratio(r->options, 0.05);
    rocksdb.options_set_memtable_whole_key_filtering(r->options, 1);
    rocksdb.options_set_max_total_wal_size(r->options, 128 * MIB);
    rocksdb.options_set_max_open_files(r->options, 256);
    rocksdb.options_set_max_background_jobs(r->options, 2);
    rocksdb.options_set_bytes_per_sync(r->options, MIB);
    rocksdb.options_set_level_compaction_dynamic_level_bytes(r->options, 1);
    /* What is new has keys of every class, so all of the level it comes to is written anew each
     * time.  Hence twelve new files at a time, in which a bucket that changed often counts once,
     * and a first level with room for them: what does not fit is written once more at once. */
    rocksdb.options_set_max_bytes_for_level_base(r->options, 256 * MIB);
    rocksdb.options_set_level0_file_num_compaction_trigger(r->options, 12);
    rocksdb.options_set_level0_slowdown_writes_trigger(r->options, 28);
    rocksdb.options_set_target_file_size_base(r->options, 8 * MIB);
    rocksdb.options_set_target_file_size_multiplier(r->options, 4);
    /* Cases and leaves shrink to a third, and what is smaller is sooner written and read. */
    rocksdb.options_set_compression(r->options, rocksdb_lz4_compression);
    rocksdb.options_set_keep_log_file_num(r->options, 4);
    /* Nothing: what fails is told to us anyway, and with a full disk Debian's RocksDB
     * stops the process over its own log of it. */
    rocksdb.options_set_info_log_level(r->options, 4);
    rocksdb.options_set_wal_recovery_mode(r->options,
                                          rocksdb_tolerate_corrupted_tail_records_recovery);
    tune_table(r);
    r->read = read_options(r);
    r->write_fast = rocksdb.writeoptions_create();
    r->write_sync = rocksdb.writeoptions_create();
    rocksdb.writeoptions_set_sync(r->write_sync, 1);
    r->batch = rocksdb.writebatch_create();
    if (mode == TL_STORE_FILL)
        tune_to_fill(r);
}

void tl_store_rocksdb_close(struct tl_store *store)
{
    struct rocks *r = rocks_of(store);

    if (r == NULL)
        return;
    drop_pinned(r);
    if (atomic_load(&r->wounded))
        return;
    if (r->db != NULL)
        rocksdb.close(r->db);
    rocksdb.writebatch_destroy(r->batch);
    rocksdb.writeoptions_destroy(r->write_sync);
    rocksdb.writeoptions_destroy(r->write_fast);
    rocksdb.readoptions_destroy(r->read);
    rocksdb.options_destroy(r->options);
    rocksdb.cache_destroy(r->cache);
    tl_gathered_free(&r->gathered);
    tl_warm_free(r->warm);
    free(r);
}

static enum tl_status in_use(const char *path, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_CONFLICT,
                      "store \"%s\" is in use by a running node; stop it first", path);
}

/* Opening to read takes no lock, so ask whether a node holds the one RocksDB
 * puts on LOCK: a moving store must not be audited. */
static bool is_locked(const char *path)
{
    struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    char name[TL_PATH_MAX];
    bool locked;
    int fd;

    if (!tl_path_join(name, sizeof name, path, "LOCK"))
        return false;
    fd = open(name, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    locked = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    (void)close(fd);
    return locked;
}

static enum tl_status check_place(const char *path, enum tl_store_mode mode, struct tl_why *why)
{
    char current[TL_PATH_MAX];

    if (!tl_path_join(current, sizeof current, path, "CURRENT"))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
    if (mode == TL_STORE_CREATE || mode == TL_STORE_FILL)
        return tl_dir_make(path, TL_FILE_SECRET, why);
    if (!tl_file_exists(current))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no ledger store in \"%s\"", path);
    return mode == TL_STORE_READ_ONLY && is_locked(path) ? in_use(path, why) : TL_OK;
}

static bool is_corruption(const char *error)
{
    return strncmp(error, "Corruption", 10) == 0;
}

static enum tl_status open_failed(char *error, const char *path, struct tl_why *why)
{
    enum tl_status status;

    if (strstr(error, "lock file") != NULL || strstr(error, "lock hold") != NULL)
        status = in_use(path, why);
    else if (is_corruption(error))
        status = tl_why_set(
            why, TL_ERR_CORRUPT,
            "store \"%s\" is damaged: %s; restore this member from the other members", path, error);
    else
        status = tl_why_set(why, TL_ERR_STORE, "cannot open store \"%s\": %s", path, error);
    rocksdb.free(error);
    return status;
}

/* ---- the format ---- */

/* A store without the mark is of format 1: the first release wrote none.  It also reads a store
 * with one, since the key is of the host's own that it does not know and leaves alone. */
static enum tl_status format_of(struct rocks *r, uint32_t *format)
{
    static const uint8_t key = TL_KEY_FORMAT;
    struct tl_bytes value;
    enum tl_status status = rocks_get(&r->store, tl_bytes(&key, 1), &value);

    *format = 0;
    if (status != TL_OK)
        return status;
    if (value.len != 4)
        return TL_ERR_CORRUPT;
    *format = tl_get_u32be(value.ptr);
    return TL_OK;
}

static enum tl_status mark_format(struct rocks *r)
{
    static const uint8_t key = TL_KEY_FORMAT;
    uint8_t value[4];
    enum tl_status status;

    tl_put_u32be(value, TL_STORE_FORMAT);
    status = rocks_put(&r->store, tl_bytes(&key, 1), tl_bytes(value, sizeof value));
    return status == TL_OK ? rocks_commit(&r->store, false) : status;
}

static enum tl_status format_failed(const struct rocks *r, enum tl_status status, const char *what,
                                    const char *path, struct tl_why *why)
{
    return tl_why_set(why, status, "cannot %s the format of store \"%s\": %s", what, path,
                      r->fault[0] != '\0' ? r->fault : tl_status_text(status));
}

static enum tl_status check_format(struct rocks *r, const char *path, enum tl_store_mode mode,
                                   struct tl_why *why)
{
    bool marks = mode == TL_STORE_CREATE || mode == TL_STORE_FILL;
    uint32_t format;
    enum tl_status status = format_of(r, &format);

    if (status == TL_ERR_NOT_FOUND) {
        status = marks ? mark_format(r) : TL_OK;
        return status == TL_OK ? TL_OK : format_failed(r, status, "write", path, why);
    }
    if (status != TL_OK)
        return format_failed(r, status, "read", path, why);
    if (format > TL_STORE_FORMAT)
        return tl_why_set(why, TL_ERR_STORE,
                          "store \"%s\" has format %u, from a later release, and this program "
                          "supports format %u: run the later release, or move the store away and "
                          "let the node fetch the ledger from the other members",
                          path, (unsigned)format, TL_STORE_FORMAT);
    return TL_OK;
}

/* NULL, or RocksDB's words. */
static char *open_db(struct rocks *r, const char *path)
{
    char *error = NULL;

    r->db = r->read_only ? rocksdb.open_for_read_only(r->options, path, 0, &error)
                         : rocksdb.open(r->options, path, &error);
    return error;
}

enum tl_status tl_store_rocksdb_open(struct tl_store **out, const char *path,
                                     enum tl_store_mode mode, struct tl_why *why)
{
    enum tl_status status = load_rocksdb(why);
    struct rocks *r;
    char *error;
    bool cut = false;

    *out = NULL;
    if (status == TL_OK)
        status = check_place(path, mode, why);
    if (status != TL_OK)
        return status;
    r = calloc(1, sizeof *r);
    if (r == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to open store \"%s\"", path);
    r->warm = tl_warm_new(WARM_BYTES);
    if (r->warm == NULL) {
        free(r);
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to open store \"%s\"", path);
    }
    r->store.ops = &rocks_ops;
    r->read_only = mode == TL_STORE_READ_ONLY;
    r->filling = mode == TL_STORE_FILL;
    tune(r, mode);
    error = open_db(r, path);
    if (error != NULL && !r->read_only && is_corruption(error) &&
        tl_store_tail_mend(path, &cut, why) == TL_OK && cut) {
        rocksdb.free(error);
        error = open_db(r, path);
    }
    if (error != NULL) {
        tl_store_rocksdb_close(&r->store);
        return open_failed(error, path, why);
    }
    status = check_format(r, path, mode, why);
    if (status == TL_OK)
        *out = &r->store;
    else
        tl_store_rocksdb_close(&r->store);
    return status;
}

/* Tunes, opens and closes a RocksDB store, and keeps its format. */
#include "store_inside.h"
#include "store_tail.h"

#include "tl/keys.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A batch that lands (store_behind.c), and the start of the next. */
#define CACHE_BYTES (256 * TL_MIB)
/* For a store that writes at once. */
#define SMALL_CACHE_BYTES (128 * TL_MIB)
/* Address space for all that a node may have left unwritten, which a reader derives in memory. */
#define READER_CACHE_BYTES (1024 * TL_MIB)
/* A store whose derived keys are all written, as in every store of the first releases. */
#define FORMAT_WHOLE 1u

/* kBinarySearchWithFirstKey of rocksdb/table.h, which the C API does not name. */
#define INDEX_WITH_FIRST_KEY 3
/* The newest format of tables that Debian 12's RocksDB reads.  Debian 13's would write the next. */
#define TABLE_FORMAT 5
/* BottommostLevelCompaction::kForce of rocksdb/options.h. */
#define REWRITE_LAST_LEVEL 2

/* ---- options ---- */

/* Each open file holds its index and its Bloom filter, which spares a read of a key that is not
 * there.  The cache is for what is read again, or next to the last read. */
static void tune_table(struct rocks *r)
{
    rocksdb_block_based_table_options_t *table = tl_rocksdb.block_based_options_create();

    r->blocks = tl_rocksdb.cache_create_lru(32 * TL_MIB);
    tl_rocksdb.block_based_options_set_format_version(table, TABLE_FORMAT);
    tl_rocksdb.block_based_options_set_block_cache(table, r->blocks);
    tl_rocksdb.block_based_options_set_block_size(table, (size_t)8 << 10);
    /* The indexes grow with the ledger.  Stored as differences, they take less than half. */
    tl_rocksdb.block_based_options_set_index_block_restart_interval(table, 8);
    r->unfiltered = tl_rocksdb.options_create_copy(r->options);
    tl_rocksdb.options_set_block_based_table_factory(r->unfiltered, table);
    /* Else each scan would unpack a block from every new file that has higher keys, and that may be
     * a whole block of the ledger. */
    tl_rocksdb.block_based_options_set_index_type(table, INDEX_WITH_FIRST_KEY);
    tl_rocksdb.block_based_options_set_data_block_index_type(
        table, rocksdb_block_based_table_data_block_index_type_binary_search_and_hash);
    tl_rocksdb.block_based_options_set_filter_policy(table,
                                                     tl_rocksdb.filterpolicy_create_bloom(10));
    tl_rocksdb.options_set_block_based_table_factory(r->options, table);
    tl_rocksdb.block_based_options_destroy(table);
}

/* What is written lies in memory as it came and is sorted when it becomes a file. */
static void tune_to_fill(struct rocks *r)
{
    tl_rocksdb.options_set_memtable_vector_rep(r->options);
    tl_rocksdb.options_set_allow_concurrent_memtable_write(r->options, 0);
    tl_rocksdb.options_set_memtable_prefix_bloom_size_ratio(r->options, 0);
    tl_rocksdb.options_set_disable_auto_compactions(r->options, 1);
    tl_rocksdb.options_set_write_buffer_size(r->options, 32 * TL_MIB);
    tl_rocksdb.options_set_db_write_buffer_size(r->options, 96 * TL_MIB);
    tl_rocksdb.options_set_level0_slowdown_writes_trigger(r->options, 1 << 20);
    tl_rocksdb.options_set_level0_stop_writes_trigger(r->options, 1 << 20);
    tl_rocksdb.writeoptions_disable_WAL(r->write_fast, 1);
    tl_rocksdb.writeoptions_set_sync(r->write_sync, 0);
    tl_rocksdb.writeoptions_disable_WAL(r->write_sync, 1);
}

static bool creates(enum tl_store_mode mode)
{
    return mode != TL_STORE_OPEN && mode != TL_STORE_READ_ONLY;
}

/* State, indexes and tiles are merged apart.  By default RocksDB would choose the same of them
 * again and again, each time with fewer new files.  The C API has no setter for this. */
static rocksdb_options_t *oldest_files_first(void)
{
    rocksdb_options_t *plain = tl_rocksdb.options_create();
    rocksdb_options_t *options = tl_rocksdb.options_create();
    char *error = NULL;

    tl_rocksdb.get_options_from_string(plain, "compaction_pri=kOldestSmallestSeqFirst", options,
                                       &error);
    tl_rocksdb.free(error); /* without it the store is only slower */
    tl_rocksdb.options_destroy(plain);
    return options;
}

static void tune(struct rocks *r, enum tl_store_mode mode)
{
    tl_rocksdb.set_perf_level(rocksdb_disable); /* this thread's counters, which nobody reads */
    r->options = oldest_files_first();
    tl_rocksdb.options_set_create_if_missing(r->options, creates(mode));
    tl_rocksdb.options_set_write_buffer_size(r->options, 16 * TL_MIB);
    tl_rocksdb.options_set_max_write_buffer_number(r->options, 3);
    tl_rocksdb.options_set_db_write_buffer_size(r->options, 48 * TL_MIB);
    /* Three tables of memory are asked for every key that is not there. */
    tl_rocksdb.options_set_memtable_prefix_bloom_size_ratio(r->options, 0.05);
    tl_rocksdb.options_set_memtable_whole_key_filtering(r->options, 1);
    tl_rocksdb.options_set_max_total_wal_size(r->options, 128 * TL_MIB);
    tl_rocksdb.options_set_max_open_files(r->options, 512);
    /* Long jobs read cases in order, so the kernel may read ahead. */
    tl_rocksdb.options_set_advise_random_on_open(r->options, 0);
    tl_rocksdb.options_set_max_background_jobs(r->options, 2);
    tl_rocksdb.options_set_bytes_per_sync(r->options, TL_MIB);
    /* The oldest files have most of the keys, so their filters would grow with the ledger.  A
     * node's own filter (store_seen.h) already stops most reads of keys that are nowhere. */
    tl_rocksdb.options_set_optimize_filters_for_hits(r->options, mode == TL_STORE_BEHIND);
    /* With dynamic sizes RocksDB merges new state into the last level, where the leaves are. */
    tl_rocksdb.options_set_level_compaction_dynamic_level_bytes(r->options, 0);
    /* A merge of new files rewrites all the state of the level it comes to.  Hence a dozen
     * batches at a time, each with three such files, and a first level with room for them: what
     * does not fit is written once more at once. */
    tl_rocksdb.options_set_max_bytes_for_level_base(r->options, 1024 * TL_MIB);
    tl_rocksdb.options_set_level0_file_num_compaction_trigger(r->options, 42);
    tl_rocksdb.options_set_level0_slowdown_writes_trigger(r->options, 80);
    tl_rocksdb.options_set_level0_stop_writes_trigger(r->options, 112);
    tl_rocksdb.options_set_target_file_size_base(r->options, 16 * TL_MIB);
    tl_rocksdb.options_set_target_file_size_multiplier(r->options, 2);
    /* Cases and leaves shrink to a third, and what is smaller is sooner written and read. */
    tl_rocksdb.options_set_compression(r->options, rocksdb_lz4_compression);
    tl_rocksdb.options_set_keep_log_file_num(r->options, 4);
    /* Nothing: what fails is told to us anyway, and with a full disk Debian's RocksDB
     * stops the process over its own log of it. */
    tl_rocksdb.options_set_info_log_level(r->options, 4);
    tl_rocksdb.options_set_wal_recovery_mode(r->options,
                                             rocksdb_tolerate_corrupted_tail_records_recovery);
    tune_table(r);
    r->uncompressed = tl_rocksdb.options_create_copy(r->options);
    tl_rocksdb.options_set_compression(r->uncompressed, rocksdb_no_compression);
    r->read = tl_rocksdb.readoptions_create();
    r->write_fast = tl_rocksdb.writeoptions_create();
    r->write_sync = tl_rocksdb.writeoptions_create();
    tl_rocksdb.writeoptions_set_sync(r->write_sync, 1);
    r->batch = tl_rocksdb.writebatch_create();
    if (mode == TL_STORE_FILL)
        tune_to_fill(r);
}

void tl_store_rocksdb_close(struct tl_store *store)
{
    struct rocks *r = (struct rocks *)store;

    if (r == NULL)
        return;
    tl_rocks_unpin(r);
    tl_ahead_free(r->ahead);
    tl_behind_stop(r);
    if (atomic_load(&r->wounded))
        return;
    if (r->family != NULL)
        tl_rocksdb.column_family_handle_destroy(r->family);
    if (r->db != NULL)
        tl_rocksdb.close(r->db);
    tl_rocksdb.writebatch_destroy(r->batch);
    tl_rocksdb.writeoptions_destroy(r->write_sync);
    tl_rocksdb.writeoptions_destroy(r->write_fast);
    tl_rocksdb.readoptions_destroy(r->read);
    tl_rocksdb.options_destroy(r->unfiltered);
    tl_rocksdb.options_destroy(r->uncompressed);
    tl_rocksdb.options_destroy(r->options);
    tl_rocksdb.cache_destroy(r->blocks);
    tl_gathered_free(&r->gathered);
    tl_cache_free(r->cache);
    tl_overflow_free(r->overflow);
    tl_buckets_free(r->buckets);
    tl_seen_free(r->seen);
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
    if (creates(mode))
        return tl_dir_make(path, TL_FILE_SECRET, why);
    if (!tl_file_exists(current))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no ledger store in \"%s\"", path);
    return mode == TL_STORE_READ_ONLY && is_locked(path) ? in_use(path, why) : TL_OK;
}

static bool is_too_new(const char *error)
{
    return strstr(error, "unsupported format_version") != NULL;
}

static bool is_corruption(const char *error)
{
    return strncmp(error, "Corruption", 10) == 0 && !is_too_new(error);
}

static enum tl_status too_new(const char *path, struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_STORE, "release",
                        "store \"%s\" has tables in the format of a newer RocksDB; start this "
                        "release once on Debian 13, with room for a second copy, and it rewrites "
                        "them for Debian 12",
                        path);
}

static enum tl_status open_failed(char *error, const char *path, struct tl_why *why)
{
    enum tl_status status;

    if (strstr(error, "lock file") != NULL || strstr(error, "lock hold") != NULL)
        status = in_use(path, why);
    else if (is_too_new(error))
        status = too_new(path, why);
    else if (is_corruption(error))
        status = tl_why_set(
            why, TL_ERR_CORRUPT,
            "store \"%s\" is damaged: %s; restore this member from the other members", path, error);
    else
        status = tl_why_set(why, TL_ERR_STORE, "cannot open store \"%s\": %s", path, error);
    tl_rocksdb.free(error);
    return status;
}

/* ---- the format ---- */

/* A table ends with its format, in four bytes with the lowest first, and eight magic bytes. */
static bool has_newer_tables(const struct rocks *r)
{
    static const uint8_t rest[] = {0, 0, 0, 0xf7, 0xcf, 0xf4, 0x85, 0xb7, 0x41, 0xe2, 0x88};
    const rocksdb_livefiles_t *files = tl_rocksdb.livefiles(r->db);
    bool found = false;

    for (int i = 0; i < tl_rocksdb.livefiles_count(files) && !found; i++) {
        char path[2u * TL_PATH_MAX];
        uint8_t end[1u + sizeof rest];
        int fd;

        (void)snprintf(path, sizeof path, "%s/%s", r->path, tl_rocksdb.livefiles_name(files, i));
        fd = open(path, O_RDONLY | O_CLOEXEC);
        if (fd < 0)
            continue;
        found = lseek(fd, -(off_t)sizeof end, SEEK_END) >= 0 &&
                read(fd, end, sizeof end) == (ssize_t)sizeof end && end[0] > TABLE_FORMAT &&
                memcmp(end + 1, rest, sizeof rest) == 0;
        (void)close(fd);
    }
    tl_rocksdb.livefiles_destroy(files);
    return found;
}

/* Releases up to 0.5.0 left the tables' format to RocksDB.  Most of those tables would never be
 * merged again, and so would be in every later backup. */
static enum tl_status rewrite_newer_tables(const struct rocks *r, struct tl_why *why)
{
    rocksdb_compactoptions_t *all;

    if (r->read_only || !has_newer_tables(r))
        return TL_OK;
    all = tl_rocksdb.compactoptions_create();
    tl_rocksdb.compactoptions_set_bottommost_level_compaction(all, REWRITE_LAST_LEVEL);
    tl_rocksdb.compact_range_opt(r->db, all, NULL, 0, NULL, 0);
    tl_rocksdb.compactoptions_destroy(all);
    return has_newer_tables(r) ? too_new(r->path, why) : TL_OK;
}

/* A store without the mark is of format 1: the first release wrote none.  It also reads a store
 * with one, since the key is of the host's own that it does not know and leaves alone. */
static enum tl_status format_of(struct rocks *r, uint32_t *format)
{
    static const uint8_t key = TL_KEY_FORMAT;
    struct tl_bytes value;
    enum tl_status status = tl_store_get(&r->store, tl_bytes(&key, 1), &value);

    *format = 0;
    if (status != TL_OK)
        return status;
    if (value.len != 4)
        return TL_ERR_CORRUPT;
    *format = tl_get_u32be(value.ptr);
    return TL_OK;
}

static enum tl_status mark_format(struct rocks *r, uint32_t format, bool sync)
{
    static const uint8_t key = TL_KEY_FORMAT;
    uint8_t value[4];
    enum tl_status status;

    tl_put_u32be(value, format);
    status = tl_store_put(&r->store, tl_bytes(&key, 1), tl_bytes(value, sizeof value));
    return status == TL_OK ? tl_store_commit(&r->store, sync) : status;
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
    uint32_t format;
    enum tl_status status = format_of(r, &format);

    if (status == TL_ERR_NOT_FOUND) {
        status = creates(mode) ? mark_format(r, FORMAT_WHOLE, false) : TL_OK;
        return status == TL_OK ? TL_OK : format_failed(r, status, "write", path, why);
    }
    if (status != TL_OK)
        return format_failed(r, status, "read", path, why);
    if (format > TL_STORE_FORMAT)
        return tl_why_field(why, TL_ERR_STORE, "release",
                            "store \"%s\" has format %u, from a later release, and this program "
                            "supports format %u: run the later release, or move the store away and "
                            "let the node fetch the ledger from the other members",
                            path, (unsigned)format, TL_STORE_FORMAT);
    r->tree_apart = format != FORMAT_WHOLE;
    r->defers = r->read_only && r->tree_apart;
    return TL_OK;
}

static enum tl_status no_memory(const char *path, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to open store \"%s\"", path);
}

static enum tl_status begin_behind(struct rocks *r, struct tl_why *why)
{
    /* Room for the state of a million debts and a day's changes to it. */
    static const struct tl_overflow_limits limits = {
        .keys = 8 * TL_MIB, .file_bytes = 64 * TL_MIB, .spare_disk = UINT64_C(8) << 30};

    r->overflow = tl_overflow_new(r->path, &limits);
    r->cache = tl_cache_new(CACHE_BYTES, r->overflow);
    r->seen = tl_seen_new();
    r->ahead = tl_ahead_new(r->db, r->family, r->read);
    r->defers = r->cache != NULL && r->ahead != NULL && r->seen != NULL && tl_behind_start(r);
    return r->defers ? TL_OK : no_memory(r->path, why);
}

enum tl_status tl_store_rocksdb_finish(struct tl_store *store)
{
    struct rocks *r = (struct rocks *)store;

    tl_store_abandon(store);
    if (atomic_load(&r->wounded) || tl_tree_save(r) != TL_OK || tl_behind_drain(r) != TL_OK)
        return TL_ERR_STORE;
    return mark_format(r, r->tree_apart ? TL_STORE_FORMAT : FORMAT_WHOLE, true);
}

/* ---- opening ---- */

static enum tl_status open_cache(struct rocks *r, enum tl_store_mode mode, struct tl_why *why)
{
    if (mode == TL_STORE_BEHIND)
        return begin_behind(r, why);
    if (mode == TL_STORE_FILL)
        return TL_OK;
    r->cache = tl_cache_new(r->defers ? READER_CACHE_BYTES : SMALL_CACHE_BYTES, NULL);
    return r->cache != NULL ? TL_OK : no_memory(r->path, why);
}

enum tl_status tl_store_rocksdb_open(struct tl_store **out, const char *path,
                                     enum tl_store_mode mode, struct tl_why *why)
{
    enum tl_status status = tl_rocksdb_load(why);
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
        return no_memory(path, why);
    r->store.ops = &tl_rocks_ops;
    (void)snprintf(r->path, sizeof r->path, "%s", path);
    r->read_only = mode == TL_STORE_READ_ONLY;
    r->filling = mode == TL_STORE_FILL;
    tune(r, mode);
    error = tl_rocks_open(r);
    if (error != NULL && !r->read_only && is_corruption(error) &&
        tl_store_tail_mend(path, &cut, why) == TL_OK && cut) {
        tl_rocksdb.free(error);
        error = tl_rocks_open(r);
    }
    if (error != NULL && !r->read_only && tl_land_mend(r, error)) {
        tl_rocksdb.free(error);
        error = NULL;
    }
    if (error != NULL) {
        tl_store_rocksdb_close(&r->store);
        return open_failed(error, path, why);
    }
    status = rewrite_newer_tables(r, why);
    if (status == TL_OK)
        status = check_format(r, path, mode, why);
    if (status == TL_OK)
        status = open_cache(r, mode, why);
    if (status == TL_OK)
        *out = &r->store;
    else
        tl_store_rocksdb_close(&r->store);
    return status;
}

/* A second RocksDB, which only reads, over the files of a store.  See tl/store_scrub.h. */
#define _GNU_SOURCE /* O_DIRECT */
#include "tl/store_scrub.h"

#include "store_inside.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define STEP_BYTES ((size_t)256 << 10)
/* An open reader keeps files on the disk that the store has deleted, and sees no newer ones. */
#define REOPEN_BYTES (256u * TL_MIB)
#define OPEN_FILES   64
#define SPARE_BYTES  (64u * TL_MIB)

struct tl_store_scrub {
    struct rocks *live;
    struct rocks *reader; /* NULL between passes, and after a failure */
    rocksdb_iterator_t *it;
    uint64_t since_open; /* bytes */
    size_t next_len;     /* of the key at which the pass goes on; 0: the first */
    uint8_t next[TL_STORE_KEY_MAX];
    uint32_t strikes; /* steps in a row that failed with these words: */
    char error[TL_STORE_FAULT_MAX];
    bool flushed;
};

void tl_store_count_damage(struct tl_store *store, uint64_t *count)
{
    ((struct rocks *)store)->damaged = count;
}

/* ---- files ---- */

static uint64_t bytes_of_files(const char *path, const char *part_of_name)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    struct stat info;
    uint64_t bytes = 0;

    if (dir == NULL)
        return 0;
    while ((entry = readdir(dir)) != NULL) { /* NOLINT(concurrency-mt-unsafe): dir is ours */
        if (strstr(entry->d_name, part_of_name) != NULL &&
            fstatat(dirfd(dir), entry->d_name, &info, 0) == 0 && S_ISREG(info.st_mode))
            bytes += (uint64_t)info.st_size;
    }
    (void)closedir(dir);
    return bytes;
}

bool tl_store_has_room_for_copy(const char *path)
{
    const uint64_t bytes = bytes_of_files(path, "");
    struct statvfs disk;

    return statvfs(path, &disk) != 0 || disk.f_blocks == 0 ||
           (uint64_t)disk.f_bavail * disk.f_frsize >= bytes + bytes / 4u + SPARE_BYTES;
}

/* The kernel's cache would hide what is on the disk.  Some file systems cannot read past it. */
static bool reads_directly(const char *path)
{
    char current[TL_PATH_MAX];
    const int fd = tl_path_join(current, sizeof current, path, "CURRENT")
                       ? open(current, O_RDONLY | O_CLOEXEC | O_DIRECT)
                       : -1;

    if (fd >= 0)
        (void)close(fd);
    return fd >= 0;
}

/* ---- a reader ---- */

/* It has no cache and no batch, like a view.  NULL: no memory. */
static struct rocks *reader_new(const char *path)
{
    struct rocks *r = calloc(1, sizeof *r);

    if (r == NULL)
        return NULL;
    r->store.ops = &tl_rocks_ops;
    r->read_only = true;
    (void)snprintf(r->path, sizeof r->path, "%s", path);
    r->options = tl_rocksdb.options_create();
    tl_rocksdb.options_set_info_log_level(r->options, 4);
    tl_rocksdb.options_set_max_open_files(r->options, OPEN_FILES);
    tl_rocksdb.options_set_max_file_opening_threads(r->options, 1);
    tl_rocksdb.options_set_wal_recovery_mode(r->options,
                                             rocksdb_tolerate_corrupted_tail_records_recovery);
    r->read = tl_rocksdb.readoptions_create();
    return r;
}

/* True if there was no error.  Otherwise r->fault has its words. */
static bool went_well(struct rocks *r, char *error)
{
    if (error != NULL)
        (void)snprintf(r->fault, sizeof r->fault, "%s", error);
    tl_rocksdb.free(error);
    return error == NULL;
}

struct tl_store *tl_store_salvage(const char *path, bool *whole)
{
    struct rocks *r = tl_rocksdb_load(NULL) == TL_OK ? reader_new(path) : NULL;

    *whole = r != NULL && went_well(r, tl_rocks_open(r));
    if (r == NULL)
        return NULL;
    if (*whole)
        return &r->store;
    tl_rocksdb.options_set_paranoid_checks(r->options, 0);
    tl_rocksdb.options_set_wal_recovery_mode(r->options,
                                             rocksdb_skip_any_corrupted_records_recovery);
    if (went_well(r, tl_rocks_open(r)))
        return &r->store;
    tl_store_rocksdb_close(&r->store);
    return NULL;
}

/* ---- scrubbing ---- */

struct tl_store_scrub *tl_store_scrub_new(struct tl_store *store)
{
    struct tl_store_scrub *s = calloc(1, sizeof *s);

    if (s != NULL)
        s->live = (struct rocks *)store;
    return s;
}

static void close_reader(struct tl_store_scrub *s)
{
    if (s->it != NULL)
        tl_rocksdb.iter_destroy(s->it);
    if (s->reader != NULL)
        tl_store_rocksdb_close(&s->reader->store);
    s->it = NULL;
    s->reader = NULL;
    s->since_open = 0;
}

void tl_store_scrub_free(struct tl_store_scrub *s)
{
    if (s != NULL)
        close_reader(s);
    free(s);
}

/* Opening checks the list of files and the write-ahead log.  A wrong length near the end of either
 * looks like a write that a crash cut short, and shows only in the number of the last write. */
static bool open_reader(struct tl_store_scrub *s, struct tl_scrubbed *out)
{
    const uint64_t written = tl_rocksdb.get_latest_sequence_number(s->live->db);
    struct rocks *r = s->reader;

    tl_rocksdb.options_set_use_direct_reads(r->options, reads_directly(r->path));
    tl_rocksdb.readoptions_set_fill_cache(r->read, 0);
    out->bytes += bytes_of_files(r->path, ".log");
    if (!went_well(r, tl_rocks_open(r)))
        return false;
    if (tl_rocksdb.get_latest_sequence_number(r->db) < written) {
        (void)snprintf(r->fault, sizeof r->fault, "Corruption: the files lack the newest writes");
        return false;
    }
    s->it = tl_rocksdb.create_iterator(r->db, r->read);
    tl_rocksdb.iter_seek(s->it, (const char *)s->next, s->next_len);
    return true;
}

static bool read_on(struct tl_store_scrub *s, struct tl_scrubbed *out)
{
    struct tl_cached pair;
    char *error = NULL;
    size_t bytes = 0;
    bool more;

    while ((more = tl_rocks_at(s->it, &pair)) && bytes < STEP_BYTES) {
        bytes += pair.key.len + pair.value.len;
        tl_rocksdb.iter_next(s->it);
    }
    out->bytes += bytes;
    s->since_open += bytes;
    tl_rocksdb.iter_get_error(s->it, &error);
    if (!went_well(s->reader, error))
        return false;
    out->over = !more;
    s->next_len = !more ? 0 : pair.key.len < sizeof s->next ? pair.key.len : sizeof s->next;
    if (s->next_len != 0)
        memcpy(s->next, pair.key.ptr, s->next_len);
    return true;
}

/* The store may delete a file just as the reader wants it, so only a failure that repeats is
 * damage.  The store has all of its write-ahead log in memory too, and deletes the log when it
 * writes that out. */
static enum tl_status failed(struct tl_store_scrub *s, struct tl_scrubbed *out, struct tl_why *why)
{
    const char *fault = s->reader->fault;
    const bool damage = tl_store_damage_is_named(fault) || strstr(fault, "IO error") == NULL;
    char *error = NULL;

    s->strikes = damage && strcmp(fault, s->error) == 0 ? s->strikes + 1u : 1u;
    memcpy(s->error, fault, sizeof s->error);
    close_reader(s);
    if (s->strikes == 2 && !atomic_load(&s->live->wounded)) {
        tl_rocks_make_files(s->live, &error);
        tl_rocksdb.free(error); /* the store's next write fails with it */
        s->flushed = true;
    }
    if (s->strikes < 3)
        return tl_why_set(why, TL_ERR_STORE, "%s", s->error);
    s->strikes = 0;
    s->next_len = 0;
    s->flushed = false;
    out->over = true;
    return tl_why_set(why, TL_ERR_CORRUPT, "%s", s->error);
}

enum tl_status tl_store_scrub_step(struct tl_store_scrub *s, struct tl_scrubbed *out,
                                   struct tl_why *why)
{
    *out = (struct tl_scrubbed){0};
    if (s->reader == NULL)
        s->reader = reader_new(s->live->path);
    if (s->reader == NULL)
        return tl_why_set(why, TL_ERR_STORE, "not enough memory to scrub the store");
    if ((s->it == NULL && !open_reader(s, out)) || !read_on(s, out))
        return failed(s, out, why);
    out->repaired = s->flushed;
    s->flushed = false;
    s->strikes = 0;
    if (out->over || s->since_open >= REOPEN_BYTES)
        close_reader(s);
    return TL_OK;
}

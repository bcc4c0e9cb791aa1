/* A small batch goes through RocksDB's log like any commit.  A large one is written as finished
 * files, which RocksDB adopts at once: that spares the log and the skip list.  Leaves get a file of
 * their own, and so does their index.  Such a file overlaps no other, and so goes straight to the
 * last level.  Everything else is merged in the first levels, and leaves them alone. */
#include "store_inside.h"

#include "tl/keys.h"
#include "tl/pages.h"

#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LARGE_BYTES (4u * TL_MIB)
/* What the kernel reads ahead for one request. */
#define AHEAD_BYTES ((off_t)128 << 10)

/* The files of a batch; each kind is merged apart.  None spans a class that is committed directly:
 * RocksDB would have to empty its memory first. */
static const struct {
    uint8_t from;
    /* With fewer bytes of this class, it joins the next part: files that are never merged must be
     * few. */
    uint8_t counted;
    size_t bytes_least;
} parts[] = {{0, TL_KEY_BY_LEAF, TL_MIB / 2u},
             {TL_KEY_BY_LEAF, TL_KEY_BY_LEAF, TL_MIB / 2u},
             {TL_KEY_BY_LEAF + 1u, 0, 0},
             {TL_KEY_LEAF, TL_KEY_LEAF, 4u * TL_MIB},
             {TL_KEY_TILE, 0, 0}};
#define PARTS (sizeof parts / sizeof parts[0])

struct files {
    char path[PARTS][TL_PATH_MAX + 16];
    const char *name[PARTS];
    size_t count;
};

static void part_path(const struct rocks *r, size_t part, char out[TL_PATH_MAX + 16])
{
    (void)snprintf(out, TL_PATH_MAX + 16, "%s/landing-%u", r->path, (unsigned)part);
}

void tl_land_clean(const struct rocks *r)
{
    char path[TL_PATH_MAX + 16];

    for (size_t part = 0; part < PARTS; part++) {
        part_path(r, part, path);
        (void)unlink(path);
    }
}

static void through_log(const struct rocks *r, const struct tl_gathered *all, char **error)
{
    rocksdb_writebatch_t *batch = tl_rocksdb.writebatch_create();

    for (size_t i = 0; i < all->count; i++)
        tl_rocks_fill(batch, &all->write[i]);
    tl_rocksdb.write(r->db, r->write_fast, batch, error);
    tl_rocksdb.writebatch_destroy(batch);
}

/* Sorted writes lie all over the ring, each value right after its key. */
static void fetch_early(const struct tl_gathered_write *w)
{
    for (size_t at = 0; at < w->key.len + w->value.len && at < 1024u; at += 64u)
        tl_prefetch(w->key.ptr + at);
}

/* Finishing syncs the file. */
static void write_file(const rocksdb_options_t *options, const char *path,
                       const struct tl_gathered_write *w, size_t count, char **error)
{
    rocksdb_envoptions_t *env = tl_rocksdb.envoptions_create();
    rocksdb_sstfilewriter_t *file = tl_rocksdb.sstfilewriter_create(env, options);

    tl_rocksdb.sstfilewriter_open(file, path, error);
    for (; count > 0 && *error == NULL; count--, w++) {
        if (count > 4)
            fetch_early(w + 4);
        if (w->deletes)
            tl_rocksdb.sstfilewriter_delete(file, (const char *)w->key.ptr, w->key.len, error);
        else
            tl_rocksdb.sstfilewriter_put(file, (const char *)w->key.ptr, w->key.len,
                                         (const char *)w->value.ptr, w->value.len, error);
    }
    if (*error == NULL)
        tl_rocksdb.sstfilewriter_finish(file, error);
    tl_rocksdb.sstfilewriter_destroy(file);
    tl_rocksdb.envoptions_destroy(env);
}

/* RocksDB drops such a file from the page cache, and the loop would then wait for each block. */
static void read_ahead(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);
    const off_t size = fd < 0 ? 0 : lseek(fd, 0, SEEK_END);

    for (off_t at = 0; at < size; at += AHEAD_BYTES)
        (void)posix_fadvise(fd, at, AHEAD_BYTES, POSIX_FADV_WILLNEED);
    if (fd >= 0)
        (void)close(fd);
}

static bool is_past(size_t part, uint8_t class_byte)
{
    return part + 1u < PARTS && class_byte >= parts[part + 1u].from;
}

/* Hashes do not compress.  A file of keys that are numbered by leaf has all of its range, so a
 * filter would only take memory. */
static const rocksdb_options_t *options_for(const struct rocks *r, size_t part, uint8_t first_class)
{
    if (parts[part].from == TL_KEY_TILE)
        return r->uncompressed;
    return first_class >= TL_KEY_BY_LEAF ? r->unfiltered : r->options;
}

static void write_files(const struct rocks *r, const struct tl_gathered *all, struct files *files,
                        char **error)
{
    size_t bytes[UINT8_MAX + 1] = {0};
    size_t from = 0;
    size_t to = 0;

    for (size_t i = 0; i < all->count; i++)
        bytes[all->write[i].class_byte] += all->write[i].key.len + all->write[i].value.len;
    for (size_t part = 0; part < PARTS && *error == NULL; part++) {
        while (to < all->count && !is_past(part, all->write[to].class_byte))
            to++;
        if (to == from || bytes[parts[part].counted] < parts[part].bytes_least)
            continue;
        part_path(r, part, files->path[part]);
        files->name[files->count++] = files->path[part];
        write_file(options_for(r, part, all->write[from].class_byte), files->path[part],
                   all->write + from, to - from, error);
        read_ahead(files->path[part]);
        from = to;
    }
}

/* Whether a stored key lies between the batch's first and last key of the state. */
static bool overlaps_state(const struct rocks *r, const struct tl_gathered *all)
{
    rocksdb_iterator_t *it = tl_rocksdb.create_iterator(r->db, r->read);
    struct tl_cached stored;
    size_t count = 0;
    bool overlaps;

    while (count < all->count && all->write[count].class_byte < TL_KEY_INDEX)
        count++;
    tl_rocksdb.iter_seek(it, (const char *)all->write[0].key.ptr, all->write[0].key.len);
    overlaps = count > 0 && tl_rocks_at(it, &stored) &&
               tl_bytes_cmp(stored.key, all->write[count - 1u].key) <= 0;
    tl_rocksdb.iter_destroy(it);
    return overlaps;
}

static void as_files(const struct rocks *r, const struct tl_gathered *all, char **error)
{
    rocksdb_ingestexternalfileoptions_t *options = tl_rocksdb.ingestexternalfileoptions_create();
    struct files files = {.count = 0};

    tl_rocksdb.ingestexternalfileoptions_set_move_files(options, 1);
    /* RocksDB hides a file from earlier views by a sequence number, and later rewrites the leaves
     * only to remove it.  Views need only the state hidden, which gets a number if it overlaps. */
    tl_rocksdb.ingestexternalfileoptions_set_snapshot_consistency(options, !overlaps_state(r, all));
    write_files(r, all, &files, error);
    /* Adopted files are durable at once, and must not outlive the blocks that they come from. */
    if (*error == NULL && !atomic_load(&r->wounded))
        tl_rocksdb.flush_wal(r->db, 1, error);
    if (*error == NULL && !atomic_load(&r->wounded))
        tl_rocksdb.ingest_external_file(r->db, files.name, files.count, options, error);
    tl_rocksdb.ingestexternalfileoptions_destroy(options);
    if (*error == NULL) /* else tl_land_mend may need them */
        tl_land_clean(r);
}

void tl_land(const struct rocks *r, struct tl_gathered *batch, char **error)
{
    if (atomic_load(&r->wounded))
        return;
    tl_gathered_sort(batch);
    if (batch->used >= LARGE_BYTES)
        as_files(r, batch, error);
    else if (batch->count > 0)
        through_log(r, batch, error);
}

/* ---- after an adoption that failed ---- */

/* 0: the words name no table file. */
static uint64_t number_in(const char *error)
{
    const char *at = strstr(error, ".sst");

    at = at != NULL ? at : strstr(error, ".ldb");
    while (at != NULL && at > error && isdigit((unsigned char)at[-1]))
        at--;
    return at != NULL ? strtoull(at, NULL, 10) : 0;
}

static void table_path(const struct rocks *r, uint64_t number, char out[TL_PATH_MAX + 32])
{
    (void)snprintf(out, TL_PATH_MAX + 32, "%s/%06" PRIu64 ".sst", r->path, number);
}

static bool opens_with(struct rocks *r, const struct files *files, uint64_t first)
{
    char path[TL_PATH_MAX + 32];
    size_t linked = 0;

    for (; linked < files->count; linked++) {
        table_path(r, first + linked, path);
        if (link(files->name[linked], path) != 0)
            break;
    }
    if (linked == files->count && tl_dir_sync(r->path, NULL) == TL_OK)
        tl_rocksdb.free(tl_rocks_open(r));
    while (r->db == NULL && linked > 0) {
        table_path(r, first + --linked, path);
        (void)unlink(path);
    }
    return r->db != NULL;
}

/* The files had consecutive numbers, and only the right first one leaves none missing. */
bool tl_land_mend(struct rocks *r, const char *error)
{
    const uint64_t missing = number_in(error);
    struct files files = {.count = 0};

    for (size_t part = 0; part < PARTS; part++) {
        part_path(r, part, files.path[part]);
        if (tl_file_exists(files.path[part]))
            files.name[files.count++] = files.path[part];
    }
    for (size_t before = 0; before < files.count && before < missing; before++) {
        if (opens_with(r, &files, missing - before))
            return true;
    }
    return false;
}

/* Ledgers beside a machine's own: views that snapshots are sorted from, files that
 * chunks are read from, and another's ledger on its way to take our own's place.
 *
 * What is beside the ledger has a name of its own; only a rename that came through
 * makes it ours, at the next start (replace.c says how; here a name is a flag). */
#include "sim.h"

#include "tl/check.h"
#include "tl/file_stream.h"
#include "tl/store_mem.h"
#include "tl/store_rocksdb.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>

#define COPY_BYTES ((size_t)48 << 20)
#define SNAPS      256
#define SNAP_FD    100000

/* ---- copies ---- */

static struct sim_copy *copy_of(struct tl_store *store)
{
    return (struct sim_copy *)store;
}

static enum tl_status get(struct tl_store *store, struct tl_bytes key, struct tl_bytes *value)
{
    *value = TL_BYTES_NONE;
    if (disk_read_fault(&copy_of(store)->host->disk))
        return TL_ERR_STORE;
    return tl_store_get(copy_of(store)->inner, key, value);
}

static enum tl_status scan(struct tl_store *store, struct tl_bytes from, struct tl_bytes to,
                           tl_store_visit *visit, void *context)
{
    if (disk_read_fault(&copy_of(store)->host->disk))
        return TL_ERR_STORE;
    return tl_store_scan(copy_of(store)->inner, from, to, visit, context);
}

static enum tl_status put(struct tl_store *store, struct tl_bytes key, struct tl_bytes value)
{
    return tl_store_put(copy_of(store)->inner, key, value);
}

static enum tl_status del(struct tl_store *store, struct tl_bytes key)
{
    return tl_store_del(copy_of(store)->inner, key);
}

static void abandon(struct tl_store *store)
{
    tl_store_abandon(copy_of(store)->inner);
}

static enum tl_status commit(struct tl_store *store, bool sync)
{
    struct sim_disk *disk = &copy_of(store)->host->disk;

    if (disk->off || disk_write_fault(disk)) {
        abandon(store);
        return TL_ERR_STORE;
    }
    return tl_store_commit(copy_of(store)->inner, sync);
}

static const struct tl_store_ops ops = {get, scan, put, del, commit, abandon, NULL, NULL};

static struct sim_copy *copy_new(struct host *host)
{
    struct sim_copy *copy = grab(1, sizeof *copy);

    copy->door.ops = &ops;
    copy->host = host;
    copy->memory = malloc(COPY_BYTES);
    TL_CHECK(copy->memory != NULL);
    copy->inner = tl_store_mem_init(copy->memory, COPY_BYTES);
    TL_CHECK(copy->inner != NULL);
    return copy;
}

static void copy_free(struct sim_copy *copy)
{
    if (copy == NULL)
        return;
    free(copy->memory);
    free(copy);
}

/* ---- views ---- */

enum tl_status tl_store_rocksdb_view(struct tl_store **out, struct tl_store *store)
{
    struct sim_disk *disk = &machine()->disk;
    struct sim_copy *copy;

    TL_CHECK(store == &disk->door);
    *out = NULL;
    if (disk_read_fault(disk))
        return TL_ERR_STORE;
    copy = copy_new(machine());
    store_copy(disk->live, copy->inner);
    *out = &copy->door;
    return TL_OK;
}

enum tl_status tl_store_rocksdb_view_tree(struct tl_store **out, struct tl_store *store)
{
    return tl_store_rocksdb_view(out, store);
}

void tl_store_rocksdb_view_close(struct tl_store *view)
{
    copy_free(view == NULL ? NULL : copy_of(view));
}

/* ---- a ledger that may take our own's place ---- */

bool is_beside(const struct tl_store *store)
{
    const struct sim_copy *beside = machine()->disk.beside;

    return beside != NULL && store == &beside->door;
}

void beside_drop(struct sim_disk *disk)
{
    copy_free(disk->beside);
    disk->beside = NULL;
}

struct tl_store *beside_open(struct sim_disk *disk)
{
    beside_drop(disk);
    disk->beside = copy_new(disk->host);
    return &disk->beside->door;
}

enum tl_status tl_replace_path(const struct tl_node *node, const char *ending,
                               char out[TL_PATH_MAX])
{
    (void)node;
    return tl_path_join(out, TL_PATH_MAX, "data", ending) ? TL_OK : TL_ERR_LIMIT;
}

enum tl_status tl_replace_ready(const struct tl_node *node, struct tl_why *why)
{
    struct sim_disk *disk = &machine()->disk;

    (void)node;
    TL_CHECK(disk->beside != NULL);
    if (disk->off || disk_write_fault(disk))
        return tl_why_set(why, TL_ERR_IO, "cannot rename");
    disk->beside->ready = true;
    /* The name stands, and the directory above is not synced. */
    return disk_write_fault(disk) ? tl_why_set(why, TL_ERR_IO, "cannot sync") : TL_OK;
}

bool tl_replace_is_ready(const struct tl_node *node)
{
    const struct sim_copy *beside = machine()->disk.beside;

    (void)node;
    return beside != NULL && beside->ready;
}

enum tl_status tl_replace_settle(const struct tl_node *node, struct tl_why *why)
{
    struct sim_disk *disk = &machine()->disk;

    (void)node;
    if (disk->beside != NULL && disk->beside->ready) {
        if (disk_write_fault(disk))
            return tl_why_set(why, TL_ERR_IO, "cannot rename");
        if (disk->beside->repairs)
            rot_check_repaired(machine(), disk->beside->inner);
        else
            check_base(machine());
        disk_take(disk, disk->beside->inner);
    }
    beside_drop(disk);
    return TL_OK;
}

/* ---- files without a name: snapshot_file.c is the node's own ---- */

static struct snap {
    bool open;
    struct host *host;
    uint8_t *bytes;
    size_t len;
    size_t cap;
} snaps[SNAPS];

int snap_open(const char *path, int flags, ...);
int snap_open(const char *path, int flags, ...)
{
    (void)path;
    (void)flags;
    for (int i = 0; i < SNAPS; i++) {
        if (snaps[i].open)
            continue;
        snaps[i] = (struct snap){.open = true, .host = machine()};
        machine()->sim->result.snapshots_made++;
        return SNAP_FD + i;
    }
    errno = EMFILE;
    return -1;
}

int snap_unlink(const char *path);
int snap_unlink(const char *path)
{
    (void)path;
    return 0;
}

int snap_close(int fd);
int snap_close(int fd)
{
    free(snaps[fd - SNAP_FD].bytes);
    snaps[fd - SNAP_FD] = (struct snap){0};
    return 0;
}

enum tl_status tl_fd_failed(int fd, const char *verb, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_IO, "cannot %s snapshot %d", verb, fd);
}

/* Only vaults read this way, and simulated members keep none. */
enum tl_status tl_fd_read_at(int fd, uint64_t offset, struct tl_buf *out, struct tl_why *why)
{
    (void)offset;
    (void)out;
    return tl_fd_failed(fd, "read", why);
}

enum tl_status tl_fd_write_at(int fd, uint64_t offset, struct tl_bytes bytes, struct tl_why *why)
{
    struct snap *snap = &snaps[fd - SNAP_FD];
    size_t end = (size_t)offset + bytes.len;

    if (bytes.len == 0)
        return TL_OK;
    if (disk_write_fault(&snap->host->disk))
        return tl_fd_failed(fd, "write", why);
    if (end > snap->cap) {
        snap->bytes = realloc(snap->bytes, 2 * end);
        TL_CHECK(snap->bytes != NULL);
        memset(snap->bytes + snap->cap, 0, 2 * end - snap->cap);
        snap->cap = 2 * end;
    }
    memcpy(snap->bytes + offset, bytes.ptr, bytes.len);
    snap->len = end > snap->len ? end : snap->len;
    return TL_OK;
}

ssize_t snap_pread(int fd, void *out, size_t len, off_t offset);
ssize_t snap_pread(int fd, void *out, size_t len, off_t offset)
{
    const struct snap *snap = &snaps[fd - SNAP_FD];
    size_t at = (size_t)offset;
    size_t have = at < snap->len ? snap->len - at : 0;

    if (disk_read_fault(&snap->host->disk)) {
        errno = EIO;
        return -1;
    }
    have = have < len ? have : len;
    if (have > 0)
        memcpy(out, snap->bytes + at, have);
    return (ssize_t)have;
}

/* A machine's disk: a store with a page cache, and the journal's two files.
 *
 * The store keeps RocksDB's promise (store_rocksdb.h): a crash loses a suffix of
 * whole batches, never more than what was not synced, and the derived keys of some more.  Files
 * keep POSIX's: what was written since the last sync survives as any prefix. */
#include "sim.h"

#include "tl/check.h"
#include "tl/keys.h"
#include "tl/store_mem.h"
#include "tl/store_rocksdb.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define STORE_BYTES ((size_t)48 << 20)
/* Batches with derived keys that land together. */
#define BEHIND  12u
#define FD_BASE 1000
#define SECTOR  ((size_t)512)

static struct sim_disk *disk_of(struct tl_store *store)
{
    return (struct sim_disk *)store;
}

static bool fails(struct sim_disk *disk)
{
    struct sim *sim = disk->host->sim;

    return !disk->off && !sim->healed && permille(sim, sim->options.disk_permille);
}

/* A write or a sync. */
static bool fault(struct sim_disk *disk)
{
    bool failed = fails(disk);

    disk->host->sim->result.disk_faults += failed;
    return failed;
}

bool disk_read_fault(struct sim_disk *disk)
{
    bool failed = fails(disk);

    disk->host->sim->result.read_faults += failed;
    return failed;
}

static bool is_full(struct sim_disk *disk)
{
    disk->host->sim->result.full_faults += disk->full;
    return disk->full;
}

bool disk_write_fault(struct sim_disk *disk)
{
    return is_full(disk) || fault(disk);
}

/* Counts down to the power cut.  False: it is off. */
static bool power(struct sim_disk *disk)
{
    if (disk->left != UINT32_MAX && disk->left-- == 0) {
        disk->left = UINT32_MAX;
        disk->off = true;
    }
    return !disk->off;
}

/* ---- the store ---- */

/* A write meant for elsewhere has landed on a block of this store: what the block
 * held cannot be read any more, for its checksum is wrong. */
static bool is_overwritten(const struct sim_disk *disk, struct tl_bytes key)
{
    struct tl_hash hash;

    if (disk->overwritten == 0 || rot_spares(disk, key))
        return false;
    tl_hash_plain(&hash, key);
    return tl_get_u32be(hash.b) % disk->overwritten == disk->overwritten_key;
}

static void misdirect_batch(struct sim_disk *disk)
{
    struct sim *sim = disk->host->sim;

    if (!disk->misdirects || disk->overwritten != 0 || sim->healed ||
        !permille(sim, sim->options.misdirected_permille))
        return;
    sim->result.misdirected++;
    disk->overwritten = 1 + (uint32_t)chance(sim, 64);
    disk->overwritten_key = (uint32_t)chance(sim, disk->overwritten);
}

static enum tl_status get(struct tl_store *store, struct tl_bytes key, struct tl_bytes *value)
{
    struct sim_disk *disk = disk_of(store);

    if (is_overwritten(disk, key))
        rot_met(disk);
    /* One read in a hundred that may fail: most come from the block cache. */
    if (is_overwritten(disk, key) || (chance(disk->host->sim, 100) == 0 && disk_read_fault(disk))) {
        *value = TL_BYTES_NONE;
        return TL_ERR_STORE;
    }
    return tl_store_get(disk->live, key, value);
}

struct scanning {
    const struct sim_disk *disk;
    tl_store_visit *visit;
    void *context;
    bool broken;
};

static bool visit_readable(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct scanning *scanning = context;

    scanning->broken = is_overwritten(scanning->disk, key);
    return !scanning->broken && scanning->visit(scanning->context, key, value);
}

static enum tl_status scan(struct tl_store *store, struct tl_bytes from, struct tl_bytes to,
                           tl_store_visit *visit, void *context)
{
    struct scanning scanning = {disk_of(store), visit, context, false};
    enum tl_status st;

    if (flaw == FLAW_VOTES_FORGOTTEN && from.len == 1 && from.ptr[0] == TL_KEY_HELD_CERT)
        return TL_OK;
    st = tl_store_scan(disk_of(store)->live, from, to, visit_readable, &scanning);
    if (scanning.broken)
        rot_met(disk_of(store));
    return scanning.broken ? TL_ERR_STORE : st;
}

static void gather(struct sim_disk *disk, bool del, struct tl_bytes key, struct tl_bytes value)
{
    struct sim_op *op = malloc(sizeof *op + key.len + value.len);

    TL_CHECK(op != NULL);
    *op = (struct sim_op){.del = del, .key_len = key.len, .value_len = value.len};
    memcpy(op->bytes, key.ptr, key.len);
    if (value.len > 0)
        memcpy(op->bytes + key.len, value.ptr, value.len);
    *disk->gathered_last = op;
    disk->gathered_last = &op->next;
}

static enum tl_status put(struct tl_store *store, struct tl_bytes key, struct tl_bytes value)
{
    struct sim_disk *disk = disk_of(store);

    gather(disk, false, key, value);
    return tl_store_put(disk->live, key, value);
}

static enum tl_status del(struct tl_store *store, struct tl_bytes key)
{
    struct sim_disk *disk = disk_of(store);

    gather(disk, true, key, TL_BYTES_NONE);
    return tl_store_del(disk->live, key);
}

static void free_ops(struct sim_op *op)
{
    while (op != NULL) {
        struct sim_op *next = op->next;

        free(op);
        op = next;
    }
}

static void forget_gathered(struct sim_disk *disk)
{
    free_ops(disk->gathered);
    disk->gathered = NULL;
    disk->gathered_last = &disk->gathered;
}

static void abandon(struct tl_store *store)
{
    struct sim_disk *disk = disk_of(store);

    forget_gathered(disk);
    tl_store_abandon(disk->live);
}

static void apply(struct sim_disk *disk, struct sim_op *op)
{
    struct tl_bytes key = tl_bytes(op->bytes, op->key_len);
    struct tl_bytes value = tl_bytes(op->bytes + op->key_len, op->value_len);

    TL_CHECK((op->del ? tl_store_del(disk->safe, key) : tl_store_put(disk->safe, key, value)) ==
             TL_OK);
}

static void forget_behind(struct sim_disk *disk)
{
    free_ops(disk->behind);
    disk->behind = NULL;
    disk->behind_last = &disk->behind;
    disk->behind_batches = 0;
}

static void apply_first(struct sim_disk *disk)
{
    struct sim_batch *batch = disk->unsynced;
    struct sim_op **before = disk->behind_last;

    while (batch->first != NULL) {
        struct sim_op *op = batch->first;

        batch->first = op->next;
        op->next = NULL;
        if (tl_key_is_derived(tl_bytes(op->bytes, op->key_len))) {
            *disk->behind_last = op;
            disk->behind_last = &op->next;
        } else {
            apply(disk, op);
            free(op);
        }
    }
    if (disk->behind_last != before && ++disk->behind_batches == BEHIND) {
        for (struct sim_op *op = disk->behind; op != NULL; op = op->next)
            apply(disk, op);
        forget_behind(disk);
    }
    TL_CHECK(tl_store_commit(disk->safe, true) == TL_OK);
    disk->unsynced = batch->next;
    if (disk->unsynced == NULL)
        disk->unsynced_last = &disk->unsynced;
    free(batch);
}

static enum tl_status commit(struct tl_store *store, bool sync)
{
    struct sim_disk *disk = disk_of(store);
    struct sim_batch *batch;

    if (disk->off || is_full(disk) || fault(disk)) {
        abandon(store);
        return disk->off ? TL_OK : TL_ERR_STORE;
    }
    misdirect_batch(disk);
    TL_CHECK(tl_store_commit(disk->live, false) == TL_OK);
    batch = grab(1, sizeof *batch);
    batch->first = disk->gathered;
    disk->gathered = NULL;
    disk->gathered_last = &disk->gathered;
    *disk->unsynced_last = batch;
    disk->unsynced_last = &batch->next;
    return sync ? tl_store_rocksdb_sync(store, NULL) : TL_OK;
}

static const struct tl_store_ops ops = {get, scan, put, del, commit, abandon, NULL, NULL};

enum tl_status tl_store_rocksdb_sync(struct tl_store *store, struct tl_why *why)
{
    struct sim_disk *disk = disk_of(store);

    (void)why;
    if (!power(disk) || fault(disk))
        return TL_ERR_STORE;
    if (flaw == FLAW_STORE_UNSYNCED)
        return TL_OK;
    while (disk->unsynced != NULL)
        apply_first(disk);
    return TL_OK;
}

enum tl_status tl_store_rocksdb_open(struct tl_store **out, const char *path,
                                     enum tl_store_mode mode, struct tl_why *why)
{
    struct sim_disk *disk = &machine()->disk;

    if (strstr(path, TL_REPLACE_FILLING) != NULL) {
        *out = beside_open(disk);
        disk->beside->repairs = mode != TL_STORE_FILL;
        return TL_OK;
    }
    if (rot_keeps_closed(disk))
        return tl_why_set(why, TL_ERR_CORRUPT, "Corruption in the list of files");
    *out = &disk->door;
    return TL_OK;
}

/* A stop that leaves derived keys behind is the harder case, so nothing lands here. */
enum tl_status tl_store_rocksdb_finish(struct tl_store *store)
{
    tl_store_abandon(store);
    return TL_OK;
}

void tl_store_rocksdb_close(struct tl_store *store)
{
    if (store != NULL && !is_beside(store))
        abandon(store);
}

const char *tl_store_rocksdb_fault(const struct tl_store *store)
{
    const uint64_t *damaged = machine()->disk.damaged_reads;

    (void)store;
    return damaged != NULL && *damaged != 0 ? "Corruption on a simulated disk" : "a simulated disk";
}

/* ---- the journal's files ---- */

static struct sim_file *file_at(const char *path)
{
    return &machine()->disk.file[strstr(path, "journal-b") != NULL ? 1 : 0];
}

static struct sim_file *file_of(int fd, struct sim_disk **disk)
{
    uint32_t number = (uint32_t)(fd - FD_BASE);

    *disk = &machine()->sim->host[number / FILES].disk;
    return &(*disk)->file[number % FILES];
}

static void file_room(struct sim_file *file, size_t len)
{
    size_t cap = file->cap;

    while (cap < len)
        cap = cap * 2 + 4096;
    if (cap == file->cap)
        return;
    file->live = realloc(file->live, cap);
    file->safe = realloc(file->safe, cap);
    TL_CHECK(file->live != NULL && file->safe != NULL);
    memset(file->live + file->cap, 0, cap - file->cap);
    memset(file->safe + file->cap, 0, cap - file->cap);
    file->cap = cap;
}

static void file_dirty(struct sim_file *file, size_t from, size_t to)
{
    if (file->dirty_from == file->dirty_to) {
        file->dirty_from = from;
        file->dirty_to = to;
        return;
    }
    file->dirty_from = from < file->dirty_from ? from : file->dirty_from;
    file->dirty_to = to > file->dirty_to ? to : file->dirty_to;
}

/* The first `count` bytes of what was written since the last sync are safe. */
static void file_settle(struct sim_file *file, size_t count)
{
    size_t end = file->dirty_from + count;

    if (count > 0)
        memcpy(file->safe + file->dirty_from, file->live + file->dirty_from, count);
    if (end >= file->dirty_to)
        file->safe_len = file->live_len;
    else if (end > file->safe_len)
        file->safe_len = end;
    file->dirty_from = file->dirty_to = 0;
}

int sim_open(const char *path, int flags, ...);
int sim_open(const char *path, int flags, ...)
{
    struct sim_file *file = file_at(path);
    struct host *host = machine();

    (void)flags;
    if (!file->exists) {
        errno = ENOENT;
        return -1;
    }
    file->at = 0;
    return FD_BASE + (int)(host->index * FILES + (uint32_t)(file - host->disk.file));
}

int sim_fstat(int fd, struct stat *st);
int sim_fstat(int fd, struct stat *st)
{
    memset(st, 0, sizeof *st);
    st->st_ino = (ino_t)fd;
    return 0;
}

int sim_close(int fd);
int sim_close(int fd)
{
    (void)fd;
    return 0;
}

ssize_t sim_read(int fd, void *out, size_t len);
ssize_t sim_read(int fd, void *out, size_t len)
{
    struct sim_disk *disk;
    struct sim_file *file = file_of(fd, &disk);
    size_t have = file->live_len - file->at;

    if (have > len)
        have = len;
    if (disk_read_fault(disk)) {
        errno = EIO;
        return -1;
    }
    if (have > 0)
        memcpy(out, file->live + file->at, have);
    file->at += have;
    return (ssize_t)have;
}

/* Where a write lands: the disk is told one sector and hits another. */
static size_t landing(struct sim_disk *disk, const struct sim_file *file, size_t at)
{
    struct sim *sim = disk->host->sim;
    size_t sectors = file->live_len / SECTOR + 2;
    size_t other;

    if (file != disk->astray || sim->healed || disk->off ||
        !permille(sim, sim->options.misdirected_permille))
        return at;
    sim->result.misdirected++;
    other = (at / SECTOR + 1 + (size_t)chance(sim, sectors - 1)) % sectors;
    return other * SECTOR + at % SECTOR;
}

ssize_t sim_pwrite(int fd, const void *bytes, size_t len, off_t offset);
ssize_t sim_pwrite(int fd, const void *bytes, size_t len, off_t offset)
{
    struct sim_disk *disk;
    struct sim_file *file = file_of(fd, &disk);
    size_t at = (size_t)offset;

    if (!power(disk) || is_full(disk) || fault(disk)) {
        errno = disk->full ? ENOSPC : EIO;
        return -1;
    }
    at = landing(disk, file, at);
    file_room(file, at + len);
    memcpy(file->live + at, bytes, len);
    if (at + len > file->live_len)
        file->live_len = at + len;
    file_dirty(file, at, at + len);
    return (ssize_t)len;
}

int sim_fdatasync(int fd);
int sim_fdatasync(int fd)
{
    struct sim_disk *disk;
    struct sim_file *file = file_of(fd, &disk);

    if (!power(disk) || fault(disk)) {
        errno = EIO;
        return -1;
    }
    if (flaw != FLAW_JOURNAL_UNSYNCED)
        file_settle(file, file->dirty_to - file->dirty_from);
    return 0;
}

int sim_fsync(int fd);
int sim_fsync(int fd)
{
    return sim_fdatasync(fd);
}

int sim_ftruncate(int fd, off_t len);
int sim_ftruncate(int fd, off_t len)
{
    struct sim_disk *disk;
    struct sim_file *file = file_of(fd, &disk);
    size_t to = (size_t)len;

    if (!power(disk) || fault(disk)) {
        errno = EIO;
        return -1;
    }
    file_room(file, to);
    if (to < file->live_len)
        memset(file->live + to, 0, file->live_len - to);
    file_dirty(file, to < file->live_len ? to : file->live_len,
               to > file->live_len ? to : file->live_len);
    file->live_len = to;
    return 0;
}

bool tl_file_exists(const char *path)
{
    if (strstr(path, TL_DAMAGE_MARK) != NULL)
        return machine()->disk.marked_damaged;
    if (strstr(path, TL_ADDRESSES_FILE) != NULL)
        return machine()->disk.addresses_len != 0;
    if (strstr(path, "never-voted") != NULL)
        return !machine()->voted;
    if (strstr(path, "fencing") != NULL)
        return machine()->fencing[0] != '\0';
    if (strstr(path, "divergence") != NULL)
        return machine()->divergence_len != 0;
    if (strstr(path, "rejoin") != NULL)
        return machine()->rejoins;
    if (strstr(path, "author-node") != NULL)
        return strstr(path, ".next") == NULL;
    return strstr(path, "journal") != NULL && file_at(path)->exists;
}

enum tl_status tl_file_create(const char *path, struct tl_bytes bytes, enum tl_file_privacy privacy,
                              struct tl_why *why)
{
    struct sim_file *file = file_at(path);
    struct sim_disk *disk = &machine()->disk;

    (void)privacy;
    if (file->exists)
        return tl_why_set(why, TL_ERR_CONFLICT, "\"%s\" is there already", path);
    if (!power(disk) || is_full(disk) || fault(disk))
        return tl_why_set(why, TL_ERR_IO, "cannot write \"%s\"", path);
    file_room(file, bytes.len);
    memcpy(file->live, bytes.ptr, bytes.len);
    memcpy(file->safe, bytes.ptr, bytes.len);
    file->live_len = file->safe_len = bytes.len;
    file->exists = true;
    return TL_OK;
}

enum tl_status tl_file_remove(const char *path, struct tl_why *why)
{
    (void)why;
    if (strstr(path, "never-voted") != NULL) {
        machine()->voted = true;
    } else if (strstr(path, TL_DAMAGE_MARK) != NULL) {
        machine()->disk.marked_damaged = false;
    } else if (strstr(path, "fencing") != NULL) {
        const struct tl_voters *voters = &machine()->node->voters;

        machine()->sim->result.rejoined++;
        machine()->sim->result.nullified_fences +=
            voters->quorum == voters->count - tl_popcount32(voters->silent);
        machine()->fencing[0] = '\0';
    } else {
        machine()->rejoins = false;
    }
    return TL_OK;
}

/* Read logs are set aside: machines here have no vault. */
enum tl_status tl_file_rename(const char *from, const char *to, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_IO, "cannot rename \"%s\" to \"%s\"", from, to);
}

/* The machine says why it has stopped voting. */
static void keep_divergence(struct host *host, struct tl_bytes report)
{
    TL_CHECK(report.len <= sizeof host->divergence);
    memcpy(host->divergence, report.ptr, report.len);
    host->divergence_len = report.len;
    check_divergence(host);
}

enum tl_status tl_file_write(const char *path, struct tl_bytes bytes, enum tl_file_privacy privacy,
                             struct tl_why *why)
{
    (void)privacy;
    (void)why;
    if (strstr(path, "divergence") != NULL) {
        keep_divergence(machine(), bytes);
    } else if (strstr(path, TL_DAMAGE_MARK) != NULL) {
        machine()->disk.marked_damaged = true;
    } else if (strstr(path, TL_DAMAGE_PLAN) != NULL) {
        memcpy(machine()->disk.plan, bytes.ptr, bytes.len);
        machine()->disk.plan_len = bytes.len;
    } else if (strstr(path, TL_ADDRESSES_FILE) != NULL) {
        TL_CHECK(bytes.len <= sizeof machine()->disk.addresses);
        memcpy(machine()->disk.addresses, bytes.ptr, bytes.len);
        machine()->disk.addresses_len = bytes.len;
    } else {
        TL_CHECK(strstr(path, "fencing") != NULL && bytes.len < sizeof machine()->fencing);
        memcpy(machine()->fencing, bytes.ptr, bytes.len);
        machine()->fencing[bytes.len] = '\0';
    }
    return TL_OK;
}

static void lose_file(struct sim_file *file)
{
    file_settle(file, file->dirty_to - file->dirty_from);
    if (file->cap > 0) {
        memset(file->live, 0, file->cap);
        memset(file->safe, 0, file->cap);
    }
    file->live_len = file->safe_len = 0;
    file->exists = false;
}

void disk_lose_journal(struct sim_disk *disk)
{
    for (uint32_t i = 0; i < FILES; i++)
        lose_file(&disk->file[i]);
}

enum tl_status tl_signer_set_aside(const char *dir_a, const char *dir_b, struct tl_why *why)
{
    (void)dir_a;
    (void)dir_b;
    (void)why;
    disk_lose_journal(&machine()->disk);
    return TL_OK;
}

/* ---- crashes ---- */

static bool copy_pair(void *context, struct tl_bytes key, struct tl_bytes value)
{
    return tl_store_put(context, key, value) == TL_OK;
}

void store_copy(struct tl_store *from, struct tl_store *to)
{
    TL_CHECK(tl_store_scan(from, TL_BYTES_NONE, TL_BYTES_NONE, copy_pair, to) == TL_OK);
    TL_CHECK(tl_store_commit(to, true) == TL_OK);
}

static void restore_live(struct sim_disk *disk)
{
    disk->live = tl_store_mem_init(disk->live_memory, STORE_BYTES);
    TL_CHECK(disk->live != NULL);
    store_copy(disk->safe, disk->live);
}

/* How much of what was under way got through: usually all or nothing. */
static size_t survivors(struct sim *sim, size_t all)
{
    size_t part = all > 512 && chance(sim, 2) == 0 ? 512 : all;

    if (all == 0 || chance(sim, 3) == 0)
        return 0;
    return chance(sim, 3) == 0 ? all : (size_t)chance(sim, part + 1);
}

static void crash_file(struct sim *sim, struct sim_file *file)
{
    size_t dirty = file->dirty_to - file->dirty_from;
    size_t kept = survivors(sim, dirty);

    if (kept > 0 && kept < dirty)
        sim->result.torn++;
    file_settle(file, kept);
    if (flaw == FLAW_JOURNAL_FORGOTTEN && file->safe_len > TL_SIGNER_RECORD_BYTES) {
        memset(file->safe + TL_SIGNER_RECORD_BYTES, 0, file->cap - TL_SIGNER_RECORD_BYTES);
        file->safe_len = TL_SIGNER_RECORD_BYTES;
    }
    if (file->cap > 0)
        memcpy(file->live, file->safe, file->cap);
    file->live_len = file->safe_len;
}

static void forget_unsynced(struct sim_disk *disk)
{
    while (disk->unsynced != NULL) {
        struct sim_batch *batch = disk->unsynced;

        disk->unsynced = batch->next;
        free_ops(batch->first);
        free(batch);
    }
    disk->unsynced_last = &disk->unsynced;
    forget_behind(disk);
}

void disk_crash(struct sim_disk *disk)
{
    struct sim *sim = disk->host->sim;

    disk->off = true;
    forget_gathered(disk);
    while (disk->unsynced != NULL && chance(sim, 3) != 0)
        apply_first(disk);
    forget_unsynced(disk);
    for (uint32_t i = 0; i < FILES; i++)
        crash_file(sim, &disk->file[i]);
    restore_live(disk);
}

static void empty_safe(struct sim_disk *disk)
{
    forget_gathered(disk);
    forget_unsynced(disk);
    disk->safe = tl_store_mem_init(disk->safe_memory, STORE_BYTES);
    TL_CHECK(disk->safe != NULL);
}

void disk_take(struct sim_disk *disk, struct tl_store *store)
{
    if (disk->host == disk->host->sim->rotting)
        disk->overwritten = 0; /* the files are new ones */
    disk->marked_damaged = false;
    empty_safe(disk);
    store_copy(store, disk->safe);
    restore_live(disk);
}

void disk_replace(struct sim_disk *disk)
{
    beside_drop(disk);
    disk_lose_journal(disk);
    disk->astray = NULL;
    disk->misdirects = false;
    disk->overwritten = 0;
    empty_safe(disk);
    restore_live(disk);
}

void disk_back_up(struct sim_disk *disk)
{
    if (disk->backup_memory == NULL)
        disk->backup_memory = grab(STORE_BYTES, 1);
    disk->backup = tl_store_mem_init(disk->backup_memory, STORE_BYTES);
    TL_CHECK(disk->backup != NULL);
    store_copy(disk->safe, disk->backup);
}

void disk_restore(struct sim_disk *disk)
{
    disk_replace(disk);
    disk->addresses_len = 0;
    if (disk->backup != NULL)
        disk_take(disk, disk->backup);
}

void disk_power(struct sim_disk *disk)
{
    disk->off = false;
    disk->left = UINT32_MAX;
}

void disk_init(struct sim_disk *disk, struct host *host)
{
    disk->door.ops = &ops;
    disk->host = host;
    disk->left = UINT32_MAX;
    disk->gathered_last = &disk->gathered;
    disk->unsynced_last = &disk->unsynced;
    disk->behind_last = &disk->behind;
    disk->live_memory = malloc(STORE_BYTES);
    disk->safe_memory = malloc(STORE_BYTES);
    TL_CHECK(disk->live_memory != NULL && disk->safe_memory != NULL);
    disk->safe = tl_store_mem_init(disk->safe_memory, STORE_BYTES);
    TL_CHECK(disk->safe != NULL);
    restore_live(disk);
}

void disk_fini(struct sim_disk *disk)
{
    beside_drop(disk);
    forget_gathered(disk);
    forget_unsynced(disk);
    for (uint32_t i = 0; i < FILES; i++) {
        free(disk->file[i].live);
        free(disk->file[i].safe);
    }
    free(disk->backup_memory);
    free(disk->live_memory);
    free(disk->safe_memory);
}

/* Keeps the cache of verified ledgers: finds a file's copy there, or makes it.
 *
 * A copy counts only once it has its mark, which is written last.  Whoever looks for the mark holds
 * the folder's lock, so two programs never build the same copy, and one that finds no mark empties
 * what a crash has left. */
#define _GNU_SOURCE /* flock, nftw */
#include "verified_inside.h"

#include "base/mem.h"
#include "case_trace.h"

#include "tl/clock.h"
#include "tl/config.h"

#include <dirent.h>
#include <fcntl.h>
#include <ftw.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define MARK_NAME  "verified"
#define NAME_BYTES 16u
#define UNUSED_S   (30 * 86400)
#define OPEN_DIRS  8

/* What the audit found.  Only the release that wrote it reads it. */
struct mark {
    struct tl_audit_counts counts;
    struct tl_hash last_block;
    uint32_t voters;
    uint32_t quorum;
    uint64_t time_ms;
    uint64_t verified_ms;
};

struct cached_path {
    char text[TL_PATH_MAX + 32u];
};

static struct cached_path path_in(const char *folder, const char *name)
{
    struct cached_path path;

    TL_FORMAT(path.text, "%s/%s", folder, name);
    return path;
}

/* ---- removing ---- */

static int remove_inside(const char *path, const struct stat *info, int kind, struct FTW *at)
{
    (void)info;
    (void)kind;
    return at->level == 0 ? 0 : remove(path);
}

/* The folder itself stays, because other programs may be waiting for its lock. */
static enum tl_status empty(const char *folder, struct tl_why *why)
{
    const enum tl_status status = tl_file_remove(path_in(folder, MARK_NAME).text, why);

    /* NOLINTNEXTLINE(concurrency-mt-unsafe): it changes no directory without FTW_CHDIR */
    if (status == TL_OK && nftw(folder, remove_inside, OPEN_DIRS, FTW_DEPTH | FTW_PHYS) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot empty \"%s\"", folder);
    return status;
}

/* Each new export leaves a copy, so those that nobody has used for a month make room. */
static void remove_unused(const char *cache)
{
    const int64_t before_s = (int64_t)(tl_clock_wall_ms() / 1000u) - UNUSED_S;
    DIR *list = opendir(cache);
    const struct dirent *entry;

    while (list != NULL && (entry = readdir(list)) != NULL) { /* NOLINT: its own stream */
        uint8_t name[NAME_BYTES];
        struct stat info;
        const int fd = tl_unhex(name, sizeof name, entry->d_name)
                           ? openat(dirfd(list), entry->d_name,
                                    O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
                           : -1;

        if (fd < 0)
            continue;
        if (flock(fd, LOCK_EX | LOCK_NB) == 0 && fstat(fd, &info) == 0 &&
            info.st_mtime < before_s && empty(path_in(cache, entry->d_name).text, NULL) == TL_OK)
            (void)unlinkat(dirfd(list), entry->d_name, AT_REMOVEDIR);
        (void)close(fd);
    }
    if (list != NULL)
        (void)closedir(list);
}

/* ---- one copy ---- */

/* False: there is no finished copy, or it is damaged. */
static bool reuse(struct tl_verified *v)
{
    struct tl_audit_report *report = &v->outcome.report;
    struct tl_file_bytes file = {0};
    struct mark mark;
    const bool marked =
        tl_file_read(path_in(v->folder, MARK_NAME).text, sizeof mark, &file, NULL) == TL_OK &&
        file.len == sizeof mark;

    if (marked)
        memcpy(&mark, file.text, sizeof mark);
    tl_file_bytes_free(&file);
    if (!marked || tl_verified_copy_open(v, &(struct tl_why){0}) != TL_OK)
        return false;
    if (!tl_hash_eq(&tl_chain_tip(v->readable.chain)->hash, &mark.last_block)) {
        tl_verified_copy_close(v);
        return false;
    }
    *report = (struct tl_audit_report){.leaf = UINT64_MAX,
                                       .counts = mark.counts,
                                       .tip = *tl_chain_tip(v->readable.chain),
                                       .voters = mark.voters,
                                       .quorum = mark.quorum};
    v->outcome.time_ms = mark.time_ms;
    v->outcome.verified_ms = mark.verified_ms;
    return true;
}

static enum tl_status cache_failed(const struct tl_verified *v, enum tl_status status,
                                   struct tl_why *why)
{
    why->field = "cache_dir";
    return tl_why_wrap(why, status, "cannot keep a copy in \"%s\"", v->folder);
}

static enum tl_status finish_store(struct tl_store *store, struct tl_why *why)
{
    const struct tl_bytes last = tl_bytes_str("\xff");
    const enum tl_status status = tl_store_rocksdb_finish(store);

    if (status != TL_OK)
        return tl_why_set(why, status, "%s", tl_store_rocksdb_fault(store));
    /* This turns the write-ahead log into files.  Otherwise every reader would replay it. */
    return tl_store_rocksdb_shrink(store, &(struct tl_store_range){last, last}, why);
}

/* A failure of the cache, such as a full disk, must not read as a finding about the ledger. */
static enum tl_status fill(struct tl_verified *v, struct tl_verified_source *source,
                           const struct tl_listener *listener, struct tl_why *why)
{
    struct tl_verified_target into = {.listener = listener};
    struct tl_case_trace *trace = NULL;
    struct tl_why cache_why = {0};
    char data[TL_PATH_MAX];
    enum tl_status audit = TL_OK;
    enum tl_status cache = tl_config_ledger(data, v->folder, &cache_why);

    if (cache == TL_OK)
        cache = tl_store_rocksdb_open(&into.store, data, TL_STORE_BEHIND, &cache_why);
    if (cache == TL_OK)
        cache = tl_case_trace_begin(&trace, v->folder, &source->genesis->genesis, &into.executor,
                                    &cache_why);
    if (cache == TL_OK) {
        audit = tl_verified_source_audit(source, v, &into, why);
        cache = tl_case_trace_end(trace, &cache_why);
    }
    if (cache == TL_OK && tl_store_rocksdb_fault(into.store)[0] != '\0')
        cache = tl_why_set(&cache_why, TL_ERR_STORE, "%s", tl_store_rocksdb_fault(into.store));
    if (cache == TL_OK && audit == TL_OK)
        cache = finish_store(into.store, &cache_why);
    tl_store_rocksdb_close(into.store);
    if (cache == TL_OK)
        return audit;
    v->outcome.report.status = TL_OK;
    *why = cache_why;
    return cache_failed(v, cache, why);
}

static enum tl_status build(struct tl_verified *v, struct tl_verified_source *source,
                            const struct tl_listener *listener, struct tl_why *why)
{
    const struct tl_audit_report *report = &v->outcome.report;
    struct mark mark;
    enum tl_status status = empty(v->folder, why);

    if (status != TL_OK)
        return cache_failed(v, status, why);
    status = fill(v, source, listener, why);
    if (status != TL_OK)
        return status;
    mark = (struct mark){report->counts, report->tip.hash,   report->voters,
                         report->quorum, v->outcome.time_ms, v->outcome.verified_ms};
    status =
        tl_file_write(path_in(v->folder, "genesis.tally").text,
                      tl_bytes(v->genesis.bytes.text, v->genesis.bytes.len), TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = tl_verified_copy_open(v, why);
    if (status == TL_OK)
        status = tl_file_write(path_in(v->folder, MARK_NAME).text, tl_bytes(&mark, sizeof mark),
                               TL_FILE_SECRET, why);
    return status == TL_OK ? TL_OK : cache_failed(v, status, why);
}

/* The name has all that the audit's verdict depends on. */
static enum tl_status name_folder(struct tl_verified *v, const char *cache, struct tl_why *why)
{
    char name[2u * NAME_BYTES + 1u];
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/verified/" TL_VERSION);
    tl_hasher_put(&hasher, tl_bytes(v->outcome.digest.b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes(v->genesis.bytes.text, v->genesis.bytes.len));
    tl_hasher_done(&hasher, &hash);
    tl_hex(name, tl_bytes(hash.b, NAME_BYTES));
    if (strlen(cache) > TL_PATH_MAX / 2u || !tl_path_join(v->folder, sizeof v->folder, cache, name))
        return tl_why_field(why, TL_ERR_LIMIT, "cache_dir", "the cache folder's path is too long");
    return TL_OK;
}

static enum tl_status find_or_build(struct tl_verified *v, struct tl_verified_source *source,
                                    const struct tl_verified_plan *plan, struct tl_why *why)
{
    const struct cached_path cache = path_in(plan->cache_dir, "ledgers");
    enum tl_status status = name_folder(v, cache.text, why);
    int fd;

    if (status != TL_OK)
        return status;
    status = tl_dir_make(v->folder, TL_FILE_SECRET, why);
    if (status != TL_OK)
        return cache_failed(v, status, why);
    fd = open(v->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0 && flock(fd, LOCK_EX) == 0) {
        (void)futimens(fd, NULL); /* for remove_unused */
        v->outcome.reused = reuse(v);
    } else {
        status = cache_failed(v, tl_why_errno(why, TL_ERR_IO, "cannot lock it"), why);
    }
    if (status == TL_OK && !v->outcome.reused) {
        remove_unused(cache.text);
        status = build(v, source, plan->listener, why);
        if (status != TL_OK)
            (void)empty(v->folder, NULL);
    }
    if (fd >= 0)
        (void)close(fd);
    return status;
}

/* ---- the handle ---- */

static enum tl_status take_genesis(struct tl_verified *v, const char *trusted,
                                   const struct tl_genesis_file *own, struct tl_why *why)
{
    if (trusted == NULL)
        return tl_genesis_file_of(&v->genesis, tl_bytes(own->bytes.text, own->bytes.len), why);
    return tl_why_wrap(why, tl_genesis_file_read(&v->genesis, trusted, why),
                       "cannot use genesis file '%s'", trusted);
}

enum tl_status tl_verified_open(struct tl_verified **out, const struct tl_verified_plan *plan,
                                struct tl_why *why)
{
    struct tl_verified *v = tl_mem_new(1, sizeof *v);
    struct tl_audit_report *report = &v->outcome.report;
    struct tl_verified_source source;
    enum tl_status status = tl_verified_source_open(&source, plan->path, why);

    *out = v;
    (void)pthread_mutex_init(&v->lock, NULL);
    v->outcome.trusted = plan->genesis != NULL;
    v->outcome.digest = source.digest;
    /* An export whose first frame is wrong fails before the audit can say so. */
    if (status != TL_OK && source.genesis == &source.export.genesis &&
        tl_status_fault(status) != TL_FAULT_ENV) {
        *report =
            (struct tl_audit_report){.status = status, .leaf = UINT64_MAX, .what = report->text};
        TL_SHORTEN(report->text, "%.*s", (int)sizeof report->text - 1, why->text);
    }
    if (status == TL_OK)
        status = take_genesis(v, plan->genesis, source.genesis, why);
    if (status == TL_OK && plan->cache_dir == NULL)
        status = tl_why_field(why, TL_ERR_USAGE, "cache_dir", "no cache folder is set");
    if (status == TL_OK)
        status = find_or_build(v, &source, plan, why);
    status = tl_verified_source_close(&source, status, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status,
                           report->status != TL_OK ? "ledger '%s' fails its audit"
                                                   : "cannot read ledger '%s'",
                           plan->path);
    tl_genesis_file_id(&report->chain_id, tl_bytes(v->genesis.bytes.text, v->genesis.bytes.len));
    return TL_OK;
}

void tl_verified_free(struct tl_verified *v)
{
    if (v == NULL)
        return;
    tl_verified_copy_close(v);
    (void)pthread_mutex_destroy(&v->lock);
    tl_genesis_file_free(&v->genesis);
    tl_mem_free(v->derived);
    tl_mem_free(v->recorded);
    tl_mem_free(v);
}

const struct tl_verified_outcome *tl_verified_outcome(const struct tl_verified *v)
{
    return &v->outcome;
}

const struct tl_genesis_file *tl_verified_genesis(const struct tl_verified *v)
{
    return v->genesis.bytes.text != NULL ? &v->genesis : NULL;
}

const char *tl_verified_folder(const struct tl_verified *v)
{
    return v->folder;
}

/* A chained log, appended and never changed.  See tl/access_log.h. */
#include "tl/access_log.h"

#include "tl/check.h"
#include "tl/file_stream.h"
#include "tl/hash.h"
#include "tl/logline.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

TL_DEFINE_RECORD(tl_access, TL_ACCESS_FIELDS)

/* A place in the log: the number of the file, and a byte in it. */
#define FILE_BITS 24u
#define BYTE_BITS (64u - FILE_BITS)

#define HOUR_MS UINT64_C(3600000)
#define WEEK_MS (HOUR_MS * 24u * 7u)

#define GATHERED_BYTES ((size_t)64 << 10)

/* A file of the log as far as its chain holds. */
struct part {
    int fd;
    uint64_t end;
    struct tl_hash last;
};

struct tl_access_log {
    char path[TL_PATH_MAX];
    struct part now;
    uint32_t closed; /* files before it: PATH.1 to PATH.closed, but for those taken away */
    uint64_t most;
    uint64_t keep_ms;   /* 0: forever */
    uint64_t looked_ms; /* for files to remove */
    bool unsynced;
    struct tl_hash before; /* the last record of the file before this one */
    int old_fd;            /* the closed file that was read last; -1: none */
    uint32_t old;
    /* Records that follow `now`, and the hash of their last. */
    size_t gathered;
    struct tl_hash gathered_last;
    uint8_t bytes[GATHERED_BYTES];
};

static void chain(struct tl_hash *out, struct tl_bytes record)
{
    tl_hash_domain(out, "tallystick/access/v1", record);
}

/* ---- one file ---- */

/* What lies at `at`, and zeros where the file ends. */
static enum tl_status read_at(int fd, uint64_t at, uint8_t *out, size_t len)
{
    struct tl_buf got = tl_buf(out, len);

    memset(out, 0, len);
    return tl_fd_read_at(fd, at, &got, NULL);
}

/* The bytes of the record at `at`; empty: there is none. */
static enum tl_status record_at(int fd, uint64_t at, uint8_t room[TL_ACCESS_BYTES_MAX],
                                struct tl_bytes *out)
{
    uint8_t head[4];
    enum tl_status st = read_at(fd, at, head, sizeof head);
    uint32_t len = tl_get_u32be(head);

    if (st == TL_OK && len > TL_ACCESS_BYTES_MAX)
        st = TL_ERR_CORRUPT;
    if (st == TL_OK)
        st = read_at(fd, at + sizeof head, room, len);
    *out = st == TL_OK ? tl_bytes(room, len) : TL_BYTES_NONE;
    return st;
}

/* TL_ERR_CORRUPT: something else than zeros is there from `at` on. */
static enum tl_status expect_end(int fd, uint64_t at)
{
    const off_t size = lseek(fd, 0, SEEK_END);
    uint8_t bytes[512];

    if (size < 0)
        return tl_fd_failed(fd, "read", NULL);
    for (; at < (uint64_t)size; at += sizeof bytes) {
        enum tl_status st = read_at(fd, at, bytes, sizeof bytes);

        for (size_t i = 0; i < sizeof bytes && st == TL_OK; i++)
            st = bytes[i] == 0 ? TL_OK : TL_ERR_CORRUPT;
        if (st != TL_OK)
            return st;
    }
    return TL_OK;
}

static bool continues(const struct part *part, struct tl_bytes record)
{
    struct tl_access access;

    return record.len > 0 && tl_record_decode(&tl_access_record, &access, record) == TL_OK &&
           tl_hash_eq(&access.before, &part->last);
}

/* Walks the chain to its end.  A crash cuts the last record short, and may leave zeros
 * for the rest; where more was written than that, somebody's reads would be lost. */
static enum tl_status walk(struct part *part)
{
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_bytes record;
    enum tl_status st;

    part->end = 0;
    memset(&part->last, 0, sizeof part->last);
    while ((st = record_at(part->fd, part->end, room, &record)) == TL_OK &&
           continues(part, record)) {
        chain(&part->last, record);
        part->end += 4 + record.len;
    }
    /* From the last byte on that it should have. */
    return st == TL_OK ? expect_end(part->fd, part->end + 3 + record.len) : st;
}

static enum tl_status part_open(struct part *part, const char *path, struct tl_why *why)
{
    part->fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
    return part->fd >= 0 ? TL_OK
                         : tl_why_errno(why, TL_ERR_IO, "cannot open the read log \"%s\"", path);
}

/* ---- many files ---- */

static bool name_of(const struct tl_access_log *log, uint32_t number, char out[TL_PATH_MAX])
{
    int len = snprintf(out, TL_PATH_MAX, "%s.%u", log->path, (unsigned)number);

    return len > 0 && (size_t)len < TL_PATH_MAX;
}

/* The highest number of a file that was closed; 0: there is none. */
static uint32_t count_closed(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash == NULL ? path : slash + 1;
    const size_t len = strlen(name);
    char above[TL_PATH_MAX];
    const struct dirent *entry;
    uint32_t most = 0;
    DIR *dir;

    (void)snprintf(above, sizeof above, "%.*s", slash == NULL ? 1 : (int)(slash - path),
                   slash == NULL ? "." : path);
    dir = opendir(above);
    while (dir != NULL && (entry = readdir(dir)) != NULL) {
        char *end = NULL;
        unsigned long number;

        if (strncmp(entry->d_name, name, len) != 0 || entry->d_name[len] != '.')
            continue;
        number = strtoul(entry->d_name + len + 1, &end, 10);
        if (*end == '\0' && number > most && number < 1u << FILE_BITS)
            most = (uint32_t)number;
    }
    if (dir != NULL)
        (void)closedir(dir);
    return most;
}

enum tl_status tl_access_log_write(struct tl_access_log *log)
{
    const struct tl_bytes records = tl_bytes(log->bytes, log->gathered);
    struct part *now = &log->now;

    if (records.len == 0)
        return TL_OK;
    log->gathered = 0;
    if (tl_fd_write_at(now->fd, now->end, records, NULL) != TL_OK) {
        /* Or a shorter record would leave the rest of these behind it. */
        (void)!ftruncate(now->fd, (off_t)now->end);
        return TL_ERR_IO;
    }
    now->last = log->gathered_last;
    now->end += records.len;
    log->unsynced = true;
    return TL_OK;
}

/* There is room for one more. */
static enum tl_status gather(struct tl_access_log *log, struct tl_access *access)
{
    uint8_t *head = log->bytes + log->gathered;
    struct tl_buf out = tl_buf(head + 4, TL_ACCESS_BYTES_MAX);

    access->before = log->gathered != 0 ? log->gathered_last : log->now.last;
    tl_record_write(&tl_access_record, access, &out);
    if (out.full)
        return TL_ERR_LIMIT;
    tl_put_u32be(head, (uint32_t)out.len);
    chain(&log->gathered_last, tl_buf_bytes(&out));
    log->gathered += 4 + out.len;
    return TL_OK;
}

/* The first record of a file names the last one of the file before. */
static enum tl_status name_before(struct tl_access_log *log)
{
    struct tl_access link = {.member = TL_ACCESS_NOBODY,
                             .purpose = tl_bytes_str(TL_ACCESS_CONTINUES)};

    memcpy(link.key.b, log->before.b, sizeof link.key.b);
    return gather(log, &link);
}

/* The file at hand is closed under the next number, and another begun. */
static enum tl_status turn(struct tl_access_log *log, struct tl_why *why)
{
    struct part next = {.fd = -1};
    char path[TL_PATH_MAX];
    enum tl_status st = TL_OK;

    if (!name_of(log, log->closed + 1, path))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", log->path);
    if (fdatasync(log->now.fd) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", log->path);
    if (tl_file_exists(log->path)) /* or it has its new name from the last attempt */
        st = tl_file_rename(log->path, path, why);
    if (st == TL_OK)
        st = part_open(&next, log->path, why);
    if (st != TL_OK)
        return st;
    (void)close(log->now.fd);
    log->before = log->now.last;
    log->now = next;
    log->closed++;
    return TL_OK;
}

/* ---- opening ---- */

/* It is kept as it is, and somebody has to look; people's reads are logged meanwhile. */
static enum tl_status set_aside(struct tl_access_log *log, struct tl_why *why)
{
    const uint64_t at = log->now.end;
    enum tl_status st = turn(log, why);
    char path[TL_PATH_MAX];

    if (st == TL_OK && name_of(log, log->closed, path))
        tl_log(TL_LOG_BROKEN, "read-log-damaged", tl_log_str("kept_as", path),
               tl_log_uint("byte", at));
    return st;
}

/* An empty file follows one that was closed, if there is any. */
static enum tl_status begin(struct tl_access_log *log, struct tl_why *why)
{
    struct part before = {.fd = -1};
    char path[TL_PATH_MAX];

    if (log->now.end != 0 || log->closed == 0 || !name_of(log, log->closed, path))
        return TL_OK;
    before.fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (before.fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open the read log \"%s\"", path);
    (void)walk(&before); /* as far as it goes */
    (void)close(before.fd);
    log->before = before.last;
    return TL_OK;
}

static enum tl_status open_now(struct tl_access_log *log, struct tl_why *why)
{
    enum tl_status st = part_open(&log->now, log->path, why);

    if (st != TL_OK)
        return st;
    if (walk(&log->now) != TL_OK)
        return set_aside(log, why);
    if (ftruncate(log->now.fd, (off_t)log->now.end) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot truncate the read log \"%s\"", log->path);
    return begin(log, why);
}

enum tl_status tl_access_log_open(struct tl_access_log **out, const char *path, uint64_t most,
                                  struct tl_why *why)
{
    struct tl_access_log *log = calloc(1, sizeof *log);
    enum tl_status st = TL_OK;

    if (log == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the read log");
    log->now.fd = log->old_fd = -1;
    log->most = most;
    if (snprintf(log->path, sizeof log->path, "%s", path) >= (int)sizeof log->path)
        st = tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
    log->closed = count_closed(log->path);
    if (st == TL_OK)
        st = open_now(log, why);
    if (st != TL_OK) {
        tl_access_log_close(log);
        return st;
    }
    *out = log;
    return TL_OK;
}

void tl_access_log_close(struct tl_access_log *log)
{
    if (log == NULL)
        return;
    if (log->now.fd >= 0)
        (void)close(log->now.fd);
    if (log->old_fd >= 0)
        (void)close(log->old_fd);
    free(log);
}

/* ---- retention ---- */

void tl_access_log_keep(struct tl_access_log *log, uint32_t days)
{
    log->keep_ms = days * (24u * HOUR_MS);
}

/* The time of the first read in that file or a later one; UINT64_MAX: there is none. */
static uint64_t first_read_ms(struct tl_access_log *log, uint32_t number)
{
    uint64_t at = (uint64_t)number << BYTE_BITS;
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access = {.time_ms = 0};

    while (access.time_ms == 0)
        if (tl_access_log_next(log, &at, room, &access) != TL_OK)
            return UINT64_MAX;
    return access.time_ms;
}

static bool is_older(uint64_t time_ms, uint64_t age_ms, uint64_t now_ms)
{
    return time_ms < now_ms && now_ms - time_ms > age_ms;
}

/* One file an hour, so that a wrong clock cannot remove years at once. */
static void remove_oldest(struct tl_access_log *log, uint64_t now_ms)
{
    char path[TL_PATH_MAX];
    uint32_t oldest = 1;

    while (oldest <= log->closed && name_of(log, oldest, path) && !tl_file_exists(path))
        oldest++;
    if (oldest > log->closed || !is_older(first_read_ms(log, oldest + 1u), log->keep_ms, now_ms))
        return;
    if (tl_file_remove(path, NULL) == TL_OK)
        tl_log(TL_LOG_INFO, "read-log-removed", tl_log_str("file", path));
}

/* True: the file at hand has a week's reads, and is closed so that they can go in their time. */
static bool expire(struct tl_access_log *log, uint64_t now_ms)
{
    if (log->keep_ms == 0 || !is_older(log->looked_ms, HOUR_MS, now_ms))
        return false;
    log->looked_ms = now_ms;
    remove_oldest(log, now_ms);
    return is_older(first_read_ms(log, log->closed + 1u), WEEK_MS, now_ms);
}

/* ---- writing ---- */

static bool is_full(const struct tl_access_log *log)
{
    return log->now.end + log->gathered >= log->most;
}

enum tl_status tl_access_log_gather(struct tl_access_log *log, struct tl_access *access)
{
    struct tl_why why = {0};
    const bool closes = expire(log, access->time_ms) || is_full(log);
    enum tl_status st = TL_OK;

    if (closes || GATHERED_BYTES - log->gathered < 4 + TL_ACCESS_BYTES_MAX)
        st = tl_access_log_write(log);
    /* A log that cannot be turned goes on as it is: no read may stay unlogged. */
    if (st == TL_OK && closes && turn(log, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "read-log-not-turned", tl_log_str("reason", why.text));
    if (st == TL_OK && log->now.end + log->gathered == 0 && log->closed != 0)
        st = name_before(log);
    if (st == TL_OK)
        st = gather(log, access);
    if (st != TL_OK)
        log->gathered = 0;
    return st;
}

enum tl_status tl_access_log_add(struct tl_access_log *log, struct tl_access *access)
{
    const enum tl_status st = tl_access_log_gather(log, access);

    return st == TL_OK ? tl_access_log_write(log) : st;
}

enum tl_status tl_access_log_sync(struct tl_access_log *log)
{
    TL_CHECK(log->gathered == 0);
    if (!log->unsynced)
        return TL_OK;
    if (fdatasync(log->now.fd) != 0)
        return tl_fd_failed(log->now.fd, "write", NULL);
    log->unsynced = false;
    return TL_OK;
}

/* ---- reading ---- */

/* The file of that number; -1: it was taken away. */
static int file_of(struct tl_access_log *log, uint32_t number)
{
    char path[TL_PATH_MAX];

    if (number > log->closed)
        return log->now.fd;
    if (log->old_fd >= 0 && log->old == number)
        return log->old_fd;
    if (log->old_fd >= 0)
        (void)close(log->old_fd);
    log->old = number;
    log->old_fd = name_of(log, number, path) ? open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW) : -1;
    return log->old_fd;
}

/* TL_ERR_NOT_FOUND: the file ends before that byte, or was taken away. */
static enum tl_status read_record(struct tl_access_log *log, uint32_t number, uint64_t byte,
                                  uint8_t room[TL_ACCESS_BYTES_MAX], struct tl_bytes *record,
                                  struct tl_access *out)
{
    const int fd = file_of(log, number);
    enum tl_status st;

    if (fd < 0 || (number > log->closed && byte >= log->now.end))
        return TL_ERR_NOT_FOUND;
    st = record_at(fd, byte, room, record);
    if (st == TL_OK && record->len == 0 && number <= log->closed && expect_end(fd, byte) == TL_OK)
        return TL_ERR_NOT_FOUND;
    return st == TL_OK && tl_record_decode(&tl_access_record, out, *record) != TL_OK
               ? TL_ERR_CORRUPT
               : st;
}

/* Whether what follows a record, from `byte` on, names its hash.  Nothing does if the next file was
 * taken away or has no record yet. */
static bool is_confirmed(struct tl_access_log *log, uint32_t number, uint64_t byte,
                         struct tl_bytes record)
{
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_bytes bytes;
    struct tl_access next;
    struct tl_hash hash;
    enum tl_status st = read_record(log, number, byte, room, &bytes, &next);

    chain(&hash, record);
    if (st != TL_ERR_NOT_FOUND)
        return st == TL_OK && tl_hash_eq(&next.before, &hash);
    if (number > log->closed)
        return tl_hash_eq(&log->now.last, &hash);
    st = read_record(log, number + 1u, 0, room, &bytes, &next);
    return st == TL_ERR_NOT_FOUND ||
           (st == TL_OK && memcmp(next.key.b, hash.b, sizeof hash.b) == 0);
}

enum tl_status tl_access_log_next(struct tl_access_log *log, uint64_t *at,
                                  uint8_t room[TL_ACCESS_BYTES_MAX], struct tl_access *out)
{
    uint32_t number = (uint32_t)(*at >> BYTE_BITS);
    uint64_t byte = *at & ((UINT64_C(1) << BYTE_BITS) - 1);
    struct tl_bytes record = TL_BYTES_NONE;
    enum tl_status st = TL_ERR_NOT_FOUND;

    for (number = number == 0 ? 1 : number; number <= log->closed + 1u; number++, byte = 0) {
        st = read_record(log, number, byte, room, &record, out);
        if (st != TL_ERR_NOT_FOUND)
            break;
    }
    if (st != TL_OK && st != TL_ERR_CORRUPT)
        return st;
    /* A record that does not decode may have a wrong length, so its file ends there. */
    byte = st == TL_OK ? byte + 4 + record.len : (UINT64_C(1) << BYTE_BITS) - 1;
    if (st != TL_OK || !is_confirmed(log, number, byte, record))
        *out = (struct tl_access){.member = TL_ACCESS_NOBODY,
                                  .purpose = tl_bytes_str(TL_ACCESS_DAMAGED),
                                  .status = TL_ERR_CORRUPT};
    *at = (uint64_t)number << BYTE_BITS | byte;
    return TL_OK;
}

bool tl_access_is_damaged(const struct tl_access *access)
{
    return access->time_ms == 0 && tl_bytes_eq(access->purpose, tl_bytes_str(TL_ACCESS_DAMAGED));
}

bool tl_access_purpose_ok(struct tl_bytes purpose)
{
    if (purpose.len == 0 || purpose.len > TL_ACCESS_PURPOSE_MAX)
        return false;
    for (size_t i = 0; i < purpose.len; i++) {
        uint8_t c = purpose.ptr[i];

        if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_'))
            return false;
    }
    return true;
}

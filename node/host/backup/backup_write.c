/* Entries into pieces, pieces onto the disk.  See tl/backup_file.h. */
#define _GNU_SOURCE /* renameat2 */
#include "backup_box.h"
#include "tl/backup_file.h"
#include "tl/hash.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PARTS_MAX 10000u

struct tl_backup_writer {
    FILE *file;
    char path[TL_PATH_MAX];
    char part[TL_PATH_MAX]; /* empty once it is published */
    struct tl_hasher sum;
    uint64_t len;
    uint64_t entries;
    size_t filled;
    uint8_t piece[BACKUP_PIECE_BYTES];
    uint8_t sealed[BACKUP_SEALED_BYTES];
    struct tl_backup_box box;
};

static void writer_free(struct tl_backup_writer *w)
{
    if (w->file != NULL)
        (void)fclose(w->file);
    tl_wipe(w, sizeof *w); /* it held keys */
    free(w);
}

void tl_backup_drop(struct tl_backup_writer *w)
{
    if (w == NULL)
        return;
    if (w->part[0] != '\0')
        (void)unlink(w->part);
    writer_free(w);
}

static enum tl_status emit(struct tl_backup_writer *w, struct tl_bytes bytes, struct tl_why *why)
{
    tl_hasher_put(&w->sum, bytes);
    w->len += bytes.len;
    errno = 0;
    return fwrite(bytes.ptr, 1, bytes.len, w->file) == bytes.len
               ? TL_OK
               : tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", w->part);
}

static enum tl_status piece_out(struct tl_backup_writer *w, bool last, struct tl_why *why)
{
    const size_t len = w->filled + (BACKUP_SEALED_BYTES - BACKUP_PIECE_BYTES);

    tl_backup_box_seal(&w->box, w->sealed, tl_bytes(w->piece, w->filled), last);
    w->filled = 0;
    return emit(w, tl_bytes(w->sealed, len), why);
}

/* A full piece waits for what follows: it may be the last. */
static enum tl_status take(struct tl_backup_writer *w, struct tl_bytes bytes, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    while (bytes.len > 0 && status == TL_OK) {
        size_t some = BACKUP_PIECE_BYTES - w->filled;

        if (some == 0) {
            status = piece_out(w, false, why);
            continue;
        }
        some = some < bytes.len ? some : bytes.len;
        memcpy(w->piece + w->filled, bytes.ptr, some);
        w->filled += some;
        bytes = tl_bytes(bytes.ptr + some, bytes.len - some);
    }
    return status;
}

/* A file that is there already may be another writer's, or another user's. */
static enum tl_status open_part(struct tl_backup_writer *w, struct tl_why *why)
{
    for (unsigned n = 1; n <= PARTS_MAX; n++) {
        const int len = n == 1 ? snprintf(w->part, sizeof w->part, "%s.part", w->path)
                               : snprintf(w->part, sizeof w->part, "%s.%u.part", w->path, n);

        if (len < 0 || len >= (int)sizeof w->part)
            return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", w->path);
        w->file = tl_file_open(w->part, TL_FILE_SECRET, false);
        if (w->file != NULL)
            return TL_OK;
        if (errno != EEXIST)
            break;
    }
    return tl_why_errno(why, TL_ERR_IO, "cannot create \"%s\"", w->part);
}

enum tl_status tl_backup_create(struct tl_backup_writer **out, const char *path,
                                const struct tl_pubkey *to, const struct tl_backup_label *label,
                                struct tl_why *why)
{
    struct tl_backup_writer *w = calloc(1, sizeof *w);
    enum tl_status status;

    *out = NULL;
    if (w == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to write \"%s\"", path);
    (void)snprintf(w->path, sizeof w->path, "%s", path);
    tl_hasher_init(&w->sum);
    status = tl_backup_box_make(&w->box, to, label);
    if (status != TL_OK)
        status = tl_why_set(why, status, "the backup's public key is not valid");
    else
        status = open_part(w, why);
    if (status == TL_OK)
        status = emit(w, tl_bytes(w->box.head, tl_backup_box_head_len(w->box.head)), why);
    if (status != TL_OK) {
        writer_free(w);
        return status;
    }
    *out = w;
    return TL_OK;
}

static enum tl_status begin_entry(struct tl_backup_writer *w, const char *name, uint64_t len,
                                  struct tl_why *why)
{
    const struct tl_bytes word = tl_bytes_str(name);
    uint8_t head[2 + TL_BACKUP_NAME_MAX + 8];

    if (word.len == 0 || word.len > TL_BACKUP_NAME_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "name \"%s\" is too long for a backup", name);
    tl_put_u16be(head, (uint16_t)word.len);
    memcpy(head + 2, word.ptr, word.len);
    tl_put_u64be(head + 2 + word.len, len);
    w->entries++;
    return take(w, tl_bytes(head, word.len + 10), why);
}

enum tl_status tl_backup_put(struct tl_backup_writer *w, const char *name, struct tl_bytes bytes,
                             struct tl_why *why)
{
    const enum tl_status status = begin_entry(w, name, bytes.len, why);

    return status == TL_OK ? take(w, bytes, why) : status;
}

static enum tl_status copy_in(struct tl_backup_writer *w, FILE *from, uint64_t len,
                              const char *path, struct tl_why *why)
{
    uint8_t some[16384];
    enum tl_status status = TL_OK;

    while (len > 0 && status == TL_OK) {
        const size_t want = len < sizeof some ? (size_t)len : sizeof some;

        errno = 0;
        if (fread(some, 1, want, from) != want)
            return errno != 0 ? tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path)
                              : tl_why_set(why, TL_ERR_IO,
                                           "\"%s\" became shorter during the backup", path);
        status = take(w, tl_bytes(some, want), why);
        len -= want;
    }
    tl_wipe(some, sizeof some);
    return status;
}

enum tl_status tl_backup_add(struct tl_backup_writer *w, const char *name, const char *path,
                             struct tl_why *why)
{
    FILE *from = fopen(path, "rbe");
    enum tl_status status = TL_OK;
    off_t len = -1;

    if (from == NULL)
        return tl_why_errno(why, errno == ENOENT ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                            "cannot read \"%s\"", path);
    if (fseeko(from, 0, SEEK_END) == 0)
        len = ftello(from);
    if (len < 0 || fseeko(from, 0, SEEK_SET) != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    if (status == TL_OK)
        status = begin_entry(w, name, (uint64_t)len, why);
    if (status == TL_OK)
        status = copy_in(w, from, (uint64_t)len, path, why);
    (void)fclose(from);
    return status;
}

static enum tl_status put_end(struct tl_backup_writer *w, struct tl_why *why)
{
    uint8_t end[10] = {0};
    uint8_t len[8];
    struct tl_hash sum;
    enum tl_status status;

    tl_put_u64be(end + 2, w->entries);
    status = take(w, tl_bytes(end, sizeof end), why);
    if (status == TL_OK)
        status = piece_out(w, true, why);
    tl_put_u64be(len, w->len + BACKUP_END_BYTES);
    if (status == TL_OK)
        status = emit(w, tl_bytes(len, sizeof len), why);
    tl_hasher_done(&w->sum, &sum);
    tl_hasher_init(&w->sum);
    return status == TL_OK ? emit(w, tl_bytes(sum.b, sizeof sum.b), why) : status;
}

enum tl_status tl_backup_complete(struct tl_backup_writer *w, uint64_t *bytes, struct tl_why *why)
{
    const enum tl_status status = put_end(w, why);
    struct tl_pubkey to;

    *bytes = w->len;
    if (status != TL_OK)
        return status;
    if (fflush(w->file) != 0 || fsync(fileno(w->file)) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", w->part);
    /* So that the check reads the disk and not the cache. */
    (void)posix_fadvise(fileno(w->file), 0, 0, POSIX_FADV_DONTNEED);
    return tl_backup_check(w->part, &to, why);
}

/* Like rename, but fails with EEXIST.  NFS has only links; some FUSE mounts have neither way. */
static int rename_new(const char *from, const char *to)
{
    struct stat info;
    int failed = renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE);

    if (failed == 0 || errno == EEXIST)
        return failed;
    if (link(from, to) == 0)
        return unlink(from);
    if (lstat(to, &info) != 0)
        return rename(from, to);
    errno = EEXIST;
    return -1;
}

static enum tl_status sync_above(const char *path, struct tl_why *why)
{
    const char *slash = strrchr(path, '/');
    char dir[TL_PATH_MAX] = ".";

    if (slash != NULL)
        (void)snprintf(dir, sizeof dir, "%.*s", (int)(slash - path + 1), path);
    return tl_dir_sync(dir, why);
}

enum tl_status tl_backup_publish(struct tl_backup_writer *w, const char *path, bool replace,
                                 struct tl_why *why)
{
    if ((replace ? rename(w->part, path) : rename_new(w->part, path)) != 0)
        return tl_why_errno(why, errno == EEXIST ? TL_ERR_CONFLICT : TL_ERR_IO,
                            "cannot rename \"%s\" to \"%s\"", w->part, path);
    w->part[0] = '\0';
    return sync_above(path, why);
}

enum tl_status tl_backup_finish(struct tl_backup_writer *w, uint64_t *bytes, struct tl_why *why)
{
    enum tl_status status = tl_backup_complete(w, bytes, why);

    if (status == TL_OK)
        status = tl_backup_publish(w, w->path, true, why);
    tl_backup_drop(w);
    return status;
}

/* Reads and writes the witness of a member's records.  A mark is overwritten in place, within one
 * sector, so that it needs no room on a full disk and keeps its owner and mode. */
#define _DEFAULT_SOURCE /* flock */
#include "tl/records_witness.h"

#include "tl/records_place.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define ID_LEN   16u
#define TEXT_LEN (TL_RECORDS_MARK_TEXT - 1u)

void tl_records_mark_text(char out[TL_RECORDS_MARK_TEXT], const struct tl_records_mark *mark)
{
    out[0] = '\0';
    if (mark->id[0] != '\0')
        (void)snprintf(out, TL_RECORDS_MARK_TEXT, "%.16s %020" PRIu64 "\n", mark->id, mark->count);
}

struct tl_records_mark tl_records_mark_of(struct tl_bytes text)
{
    struct tl_records_mark mark = {.id = ""};
    char line[TL_RECORDS_MARK_TEXT] = "";

    if (text.len == TEXT_LEN)
        (void)memcpy(line, text.ptr, TEXT_LEN);
    if (strspn(line, "0123456789abcdef") != ID_LEN || line[ID_LEN] != ' ' ||
        line[ID_LEN + 1u] != '0' || line[ID_LEN + 2u] != '0' || /* it fits SQL's integers */
        strspn(line + ID_LEN + 1u, "0123456789") != 20u)
        return mark;
    (void)memcpy(mark.id, line, ID_LEN);
    mark.count = strtoull(line + ID_LEN + 1u, NULL, 10);
    return mark;
}

void tl_records_witness_init(struct tl_records_witness *out, const char *folder)
{
    const char *slash = strrchr(folder, '/');

    (void)snprintf(out->inner, sizeof out->inner, "%s/" TL_WITNESS_INNER, folder);
    (void)snprintf(out->outer, sizeof out->outer, "%.*s" TL_WITNESS_OUTER,
                   slash != NULL ? (int)(slash - folder) + 1 : 0, folder);
}

/* -1 with errno set: it cannot be had. */
static int open_locked(const char *path, bool writing)
{
    const int fd = open(path, (writing ? O_RDWR : O_RDONLY) | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);

    while (fd >= 0 && flock(fd, writing ? LOCK_EX : LOCK_SH) != 0 && errno == EINTR)
        continue;
    return fd;
}

static bool is_out_of_reach(void)
{
    return errno == ENOENT || errno == EACCES || errno == EROFS;
}

static bool mark_read(int fd, struct tl_records_mark *out)
{
    char text[TEXT_LEN];
    const ssize_t len = pread(fd, text, sizeof text, 0);

    *out = tl_records_mark_of(tl_bytes(text, len > 0 ? (size_t)len : 0));
    return len >= 0;
}

static enum tl_status file_read(const char *path, bool outer, struct tl_records_mark *out,
                                struct tl_why *why)
{
    const int fd = open_locked(path, false);
    enum tl_status status = TL_OK;

    *out = (struct tl_records_mark){.id = ""};
    if (fd < 0 && (errno == ENOENT || (outer && is_out_of_reach())))
        return TL_OK;
    if (fd < 0 || !mark_read(fd, out))
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    if (fd >= 0)
        (void)close(fd);
    return status;
}

enum tl_status tl_records_witness_read(const struct tl_records_witness *witness,
                                       struct tl_records_mark *out, struct tl_why *why)
{
    struct tl_records_mark inner;
    struct tl_records_mark outer;
    enum tl_status status = file_read(witness->inner, false, &inner, why);

    if (status == TL_OK)
        status = file_read(witness->outer, true, &outer, why);
    if (status == TL_OK)
        *out = outer.id[0] != '\0' && (strcmp(outer.id, inner.id) != 0 || outer.count > inner.count)
                   ? outer
                   : inner;
    return status;
}

static bool mark_write(int fd, const struct tl_records_mark *mark, enum tl_witness_write how)
{
    char text[TL_RECORDS_MARK_TEXT];
    struct tl_records_mark old;

    if (!mark_read(fd, &old))
        return false;
    if (how != TL_WITNESS_REPLACE && old.id[0] != '\0' &&
        (strcmp(old.id, mark->id) != 0 || old.count >= mark->count))
        return true;
    tl_records_mark_text(text, mark);
    if (pwrite(fd, text, TEXT_LEN, 0) != (ssize_t)TEXT_LEN)
        return false;
    (void)flock(fd, LOCK_UN); /* readers need not wait for the disk */
    return how == TL_WITNESS_NOTE || fdatasync(fd) == 0;
}

static enum tl_status file_write(const char *path, bool outer, const struct tl_records_mark *mark,
                                 enum tl_witness_write how, struct tl_why *why)
{
    const int fd = open_locked(path, true);
    enum tl_status status = TL_OK;

    if (fd < 0 && outer && is_out_of_reach())
        return TL_OK;
    if (fd < 0 || !mark_write(fd, mark, how))
        status = tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);
    if (fd >= 0)
        (void)close(fd);
    return status;
}

/* The outer one decides between two ids, so it comes first.  One wait for the disk is enough. */
enum tl_status tl_records_witness_write(const struct tl_records_witness *witness,
                                        const struct tl_records_mark *mark,
                                        enum tl_witness_write how, struct tl_why *why)
{
    enum tl_status status;

    if (mark->id[0] == '\0')
        return TL_OK;
    status = file_write(witness->outer, true, mark, how == TL_WITNESS_RAISE ? TL_WITNESS_NOTE : how,
                        why);
    return status == TL_OK ? file_write(witness->inner, false, mark, how, why) : status;
}

enum tl_status tl_records_witness_make(const char *folder, struct tl_why *why)
{
    struct tl_records_witness witness;
    struct tl_records_mark inner;
    struct tl_records_mark mark;
    enum tl_status status = TL_OK;

    tl_records_witness_init(&witness, folder);
    if (!tl_file_exists(witness.outer))
        status = tl_file_create(witness.outer, TL_BYTES_NONE, TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = file_read(witness.inner, false, &inner, why);
    if (status == TL_OK)
        status = tl_records_witness_read(&witness, &mark, why);
    if (status != TL_OK)
        return status;
    return tl_records_witness_write(&witness, &mark,
                                    inner.id[0] != '\0' && strcmp(inner.id, mark.id) != 0
                                        ? TL_WITNESS_REPLACE
                                        : TL_WITNESS_RAISE,
                                    why);
}

bool tl_records_file_waits(const char *folder)
{
    char path[TL_PATH_MAX];

    return (tl_path_join(path, sizeof path, folder, TL_RECORDS_FILE) && tl_file_exists(path)) ||
           (tl_path_join(path, sizeof path, folder, TL_RECORDS_RESTORED) && tl_file_exists(path));
}

bool tl_records_stop_waits(const char *folder)
{
    DIR *dir = opendir(folder);
    const struct dirent *entry;
    bool found = false;

    if (dir == NULL)
        return false;
    while (!found && (entry = readdir(dir)) != NULL) /* NOLINT: its own stream */
        found = strncmp(entry->d_name, TL_RECORDS_STOP_FILE, strlen(TL_RECORDS_STOP_FILE)) == 0;
    (void)closedir(dir);
    return found;
}

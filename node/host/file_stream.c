/* Reads and writes files piece by piece, and keeps the cause of the first failure. */
#define _GNU_SOURCE /* mkostemp */
#include "tl/file_stream.h"

#include "tl/check.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static enum tl_status failed(const char *verb, const char *path, int error, struct tl_why *why)
{
    errno = error;
    return tl_why_errno(why, TL_ERR_IO, "cannot %s \"%s\"", verb, path);
}

int tl_stream_flush(FILE *stream)
{
    if (fflush(stream) != 0)
        return errno;
    if (ferror(stream) == 0)
        return 0;
    /* stdio dropped the bytes of an earlier failure and kept no errno; one more byte asks again. */
    return fputc(' ', stream) == EOF || fflush(stream) != 0 ? errno : EIO;
}

int tl_fd_nameless(const char *folder)
{
    char path[TL_PATH_MAX];
    int fd;

    errno = ENAMETOOLONG;
    fd = tl_path_join(path, sizeof path, folder, "tally-XXXXXX") ? mkostemp(path, O_CLOEXEC) : -1;
    if (fd >= 0)
        (void)unlink(path);
    return fd;
}

enum tl_status tl_fd_failed(int fd, const char *verb, struct tl_why *why)
{
    const int error = errno;
    char link[40];
    char path[TL_PATH_MAX];
    ssize_t len;

    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    len = readlink(link, path, sizeof path - 1);
    if (len > 0)
        path[len] = '\0';
    return failed(verb, len > 0 ? path : link, error, why);
}

enum tl_status tl_fd_write_at(int fd, uint64_t offset, struct tl_bytes bytes, struct tl_why *why)
{
    while (bytes.len > 0) {
        const ssize_t wrote = pwrite(fd, bytes.ptr, bytes.len, (off_t)offset);

        if (wrote < 0 && errno == EINTR)
            continue;
        if (wrote <= 0)
            return tl_fd_failed(fd, "write", why);
        bytes.ptr += wrote;
        bytes.len -= (size_t)wrote;
        offset += (uint64_t)wrote;
    }
    return TL_OK;
}

/* ---- writing ---- */

/* A rename would put a plain file in the place of the device, or of the system's link to one. */
static bool is_stream(const char *path)
{
    struct stat info;

    return strcmp(path, "/dev/stdout") == 0 || strcmp(path, "/dev/stderr") == 0 ||
           strncmp(path, "/dev/fd/", strlen("/dev/fd/")) == 0 ||
           (stat(path, &info) == 0 && (S_ISCHR(info.st_mode) || S_ISFIFO(info.st_mode)));
}

enum tl_status tl_file_writer_begin(struct tl_file_writer *writer, const char *path,
                                    enum tl_file_privacy privacy, bool replace, struct tl_why *why)
{
    uint32_t salt;

    *writer = (struct tl_file_writer){.path = path, .replace = replace};
    if (replace && is_stream(path)) {
        writer->file = tl_file_open(path, privacy, true);
    } else {
        tl_random(&salt, sizeof salt);
        if ((size_t)snprintf(writer->temp, sizeof writer->temp, "%s.%08x.tmp", path, salt) >=
            sizeof writer->temp)
            return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
        writer->file = tl_file_open(writer->temp, privacy, false);
    }
    return writer->file != NULL ? TL_OK : failed("create", path, errno, why);
}

enum tl_status tl_file_writer_put(void *writer, struct tl_bytes bytes)
{
    struct tl_file_writer *w = writer;

    if (w->error == 0 && bytes.len > 0 && fwrite(bytes.ptr, 1, bytes.len, w->file) != bytes.len)
        w->error = errno;
    return w->error == 0 ? TL_OK : TL_ERR_IO;
}

static enum tl_status writer_close(struct tl_file_writer *w, enum tl_status status,
                                   struct tl_why *why)
{
    if (status == TL_OK && w->error == 0)
        w->error = tl_stream_flush(w->file);
    if (status == TL_OK && w->error == 0 && w->temp[0] != '\0' && fsync(fileno(w->file)) != 0)
        w->error = errno;
    if (fclose(w->file) != 0 && status == TL_OK && w->error == 0)
        w->error = errno;
    w->file = NULL;
    return w->error == 0 ? status : failed("write", w->path, w->error, why);
}

/* A link fails if the name is taken.  FAT, as on a USB stick, has no links. */
static enum tl_status take_new_name(const char *temp, const char *path, struct tl_why *why)
{
    int error = link(temp, path) == 0 ? 0 : errno;

    if (error == EPERM || error == ENOTSUP) {
        if (!tl_file_exists(path))
            return tl_file_rename(temp, path, why);
        error = EEXIST;
    }
    if (error == EEXIST)
        return tl_why_set(why, TL_ERR_CONFLICT, "\"%s\" already exists and will not be overwritten",
                          path);
    return error == 0 ? tl_file_remove(temp, why) : failed("create", path, error, why);
}

static enum tl_status writer_settle(const struct tl_file_writer *w, enum tl_status status,
                                    struct tl_why *why)
{
    if (w->temp[0] == '\0')
        return status;
    if (status == TL_OK)
        status = w->replace ? tl_file_rename(w->temp, w->path, why)
                            : take_new_name(w->temp, w->path, why);
    if (status != TL_OK)
        (void)unlink(w->temp);
    return status;
}

enum tl_status tl_file_writer_end(struct tl_file_writer *writer, enum tl_status status,
                                  struct tl_why *why)
{
    if (writer->file == NULL)
        return status;
    return writer_settle(writer, writer_close(writer, status, why), why);
}

static enum tl_status write_parts(const struct tl_file_part *parts, size_t count,
                                  enum tl_file_privacy privacy, bool replace, struct tl_why *why)
{
    struct tl_file_writer writer[TL_FILE_PARTS_MAX];
    enum tl_status status = TL_OK;
    size_t begun = 0;

    TL_CHECK(count <= TL_FILE_PARTS_MAX);
    for (; begun < count && status == TL_OK; begun++) {
        struct tl_file_writer *w = &writer[begun];

        status = tl_file_writer_begin(w, parts[begun].path, privacy, replace, why);
        if (status != TL_OK)
            break;
        /* Keys pass through here, and stdio does not wipe its buffer. */
        (void)setvbuf(w->file, NULL, _IONBF, 0);
        status = writer_close(w, tl_file_writer_put(w, parts[begun].bytes), why);
    }
    for (size_t i = 0; i < begun; i++)
        status = writer_settle(&writer[i], status, why);
    return status;
}

enum tl_status tl_files_write(const struct tl_file_part *parts, size_t count,
                              enum tl_file_privacy privacy, struct tl_why *why)
{
    return write_parts(parts, count, privacy, true, why);
}

enum tl_status tl_file_write(const char *path, struct tl_bytes bytes, enum tl_file_privacy privacy,
                             struct tl_why *why)
{
    return write_parts(&(struct tl_file_part){path, bytes}, 1, privacy, true, why);
}

enum tl_status tl_file_create(const char *path, struct tl_bytes bytes, enum tl_file_privacy privacy,
                              struct tl_why *why)
{
    return write_parts(&(struct tl_file_part){path, bytes}, 1, privacy, false, why);
}

/* ---- reading ---- */

enum tl_status tl_file_reader_begin(struct tl_file_reader *reader, const char *path,
                                    struct tl_why *why)
{
    *reader = (struct tl_file_reader){.file = fopen(path, "rbe"), .path = path};
    if (reader->file != NULL)
        return TL_OK;
    reader->error = errno;
    return failed("open", path, reader->error, why);
}

enum tl_status tl_file_reader_rewind(struct tl_file_reader *reader, struct tl_why *why)
{
    if (fseek(reader->file, 0, SEEK_SET) == 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_IO, "cannot read '%s' twice; save it to a file first",
                      reader->path);
}

enum tl_status tl_file_reader_get(void *reader, void *out, size_t cap, size_t *len)
{
    struct tl_file_reader *r = reader;

    *len = fread(out, 1, cap, r->file);
    if (r->error == 0 && ferror(r->file) != 0)
        r->error = errno;
    return r->error == 0 ? TL_OK : TL_ERR_IO;
}

enum tl_status tl_file_reader_end(struct tl_file_reader *reader, enum tl_status status,
                                  struct tl_why *why)
{
    if (reader->file == NULL)
        return status;
    (void)fclose(reader->file);
    reader->file = NULL;
    return reader->error == 0 ? status : failed("read", reader->path, reader->error, why);
}

enum tl_status tl_fd_read_at(int fd, uint64_t offset, struct tl_buf *out, struct tl_why *why)
{
    while (out->len < out->cap) {
        const ssize_t got = pread(fd, out->ptr + out->len, out->cap - out->len, (off_t)offset);

        if (got < 0 && errno == EINTR)
            continue;
        if (got <= 0)
            return got == 0 ? TL_OK : tl_fd_failed(fd, "read", why);
        out->len += (size_t)got;
        offset += (uint64_t)got;
    }
    return TL_OK;
}

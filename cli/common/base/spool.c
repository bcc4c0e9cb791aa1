/* Copies what can be read only once into a nameless file, from where it is read again. */
#include "spool.h"

#include "expansion.h"
#include "write_all.h"

#include "tl/basics.h"
#include "tl/file_stream.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static int nameless_file(const char *temp_dir)
{
    return tl_fd_nameless(temp_dir != NULL ? temp_dir : "/tmp");
}

FILE *tl_spool_file(const char *temp_dir)
{
    int fd = nameless_file(temp_dir);
    FILE *file = fd >= 0 ? fdopen(fd, "w+b") : NULL;

    if (file == NULL && fd >= 0)
        (void)close(fd);
    return file;
}

static enum tl_status copy(int from, const char *temp_dir, struct tl_spool *spool,
                           struct tl_why *why)
{
    char data[65536];
    ssize_t got = 0;
    uint64_t total = 0;
    bool kept = spool->fd >= 0;

    while (kept && (got = read(from, data, sizeof data)) > 0) {
        enum tl_status status;

        total += (uint64_t)got;
        status = tl_expansion_check(0, total, "", why);
        if (status != TL_OK)
            return status;
        kept = tl_write_all(spool->fd, tl_bytes(data, (size_t)got));
    }
    if (!kept)
        return tl_why_field(why, TL_ERR_IO, "temp_dir", "cannot keep a copy of it in \"%s\": %s",
                            temp_dir != NULL ? temp_dir : "/tmp", strerror(errno));
    return got == 0 ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", spool->path);
}

enum tl_status tl_spool_open(struct tl_spool *spool, const char *path, const char *temp_dir,
                             struct tl_why *why)
{
    struct stat about;
    enum tl_status status;
    int from;

    *spool = (struct tl_spool){.fd = -1, .path = path};
    if (stat(path, &about) != 0 ||
        (!S_ISFIFO(about.st_mode) && !S_ISCHR(about.st_mode) && !S_ISSOCK(about.st_mode)))
        return TL_OK;
    from = open(path, O_RDONLY | O_CLOEXEC);
    if (from < 0)
        return TL_OK;
    spool->fd = nameless_file(temp_dir);
    status = copy(from, temp_dir, spool, why);
    (void)close(from);
    TL_FORMAT(spool->kept, TL_SPOOL_FOLDER "%d", spool->fd);
    spool->path = spool->kept;
    if (status != TL_OK)
        tl_spool_close(spool);
    return status;
}

enum tl_status tl_spool_keep(struct tl_spool *spool, struct tl_bytes bytes, const char *temp_dir,
                             struct tl_why *why)
{
    *spool = (struct tl_spool){.fd = nameless_file(temp_dir), .path = spool->kept};
    if (spool->fd < 0 || !tl_write_all(spool->fd, bytes))
        return tl_why_errno(why, TL_ERR_IO, "cannot keep the file while it is read");
    TL_FORMAT(spool->kept, TL_SPOOL_FOLDER "%d", spool->fd);
    return TL_OK;
}

void tl_spool_close(struct tl_spool *spool)
{
    if (spool->fd >= 0)
        (void)close(spool->fd);
    spool->fd = -1;
}

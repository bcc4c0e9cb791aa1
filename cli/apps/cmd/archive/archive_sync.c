/* Has the disk write every file of an archive, and its directories. */
#define _XOPEN_SOURCE 700 /* nftw */
#include "private.h"

#include "base/path.h"

#include "tl/file.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <string.h>
#include <unistd.h>

#define OPEN_DIRS 16

static int sync_one(const char *path, const struct stat *info, int kind, struct FTW *at)
{
    int error = 0;
    int fd;

    (void)info;
    (void)at;
    if (kind == FTW_SL || kind == FTW_SLN)
        return 0;
    fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return errno;
    if (fsync(fd) != 0 && errno != EROFS && errno != EINVAL)
        error = errno;
    (void)close(fd);
    return error;
}

enum tl_status tl_archive_sync(const char *archive, struct tl_why *why)
{
    int error = nftw(archive, sync_one, OPEN_DIRS, FTW_DEPTH | FTW_PHYS);

    if (error != 0)
        return tl_why_set(why, TL_ERR_IO, "cannot flush \"%s\" to disk: %s", archive,
                          strerror(error > 0 ? error : errno));
    TL_PATH(above, archive, "..");
    error = sync_one(above, NULL, FTW_D, NULL);
    return error == 0 ? TL_OK
                      : tl_why_set(why, TL_ERR_IO, "cannot flush \"%s\" to disk: %s", above,
                                   strerror(error));
}

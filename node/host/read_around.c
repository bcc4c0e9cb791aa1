/* Asks the page cache first, and the disk for more.  See tl/read_around.h. */
#define _GNU_SOURCE /* preadv2 */
#include "tl/read_around.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/uio.h>
#include <unistd.h>

#define AROUND_BYTES ((off_t)128 << 10)
#define WIDE_BYTES   ((off_t)2 << 20)

/* Only a whole first read counts: a short one may have stopped at a page that is not cached, and
 * some file systems refuse the flag. */
ssize_t tl_read_widely(int fd, void *out, size_t len, off_t at, bool (*is_worth_it)(int fd))
{
    const ssize_t got = preadv2(fd, &(struct iovec){out, len}, 1, at, RWF_NOWAIT);

    if (got == (ssize_t)len)
        return got;
    if (got < 0 && errno == EAGAIN) {
        const off_t bytes = is_worth_it != NULL && is_worth_it(fd) ? WIDE_BYTES : AROUND_BYTES;

        (void)posix_fadvise(fd, at - at % bytes, bytes, POSIX_FADV_WILLNEED);
    }
    return pread(fd, out, len, at);
}

ssize_t tl_read_around(int fd, void *out, size_t len, off_t at)
{
    return tl_read_widely(fd, out, len, at, NULL);
}

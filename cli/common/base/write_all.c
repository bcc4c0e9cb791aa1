/* Repeats a write that was short or interrupted. */
#include "write_all.h"

#include <errno.h>
#include <unistd.h>

bool tl_write_all(int fd, struct tl_bytes bytes)
{
    while (bytes.len > 0) {
        const ssize_t wrote = write(fd, bytes.ptr, bytes.len);

        if (wrote < 0 && errno == EINTR)
            continue;
        if (wrote == 0)
            errno = EIO;
        if (wrote <= 0)
            return false;
        bytes = tl_bytes(bytes.ptr + wrote, bytes.len - (size_t)wrote);
    }
    return true;
}

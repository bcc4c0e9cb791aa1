/* Appends through a buffer.  See store_spill.h. */
#define _GNU_SOURCE /* memfd_create */
#include "store_spill.h"

#include "tl/check.h"
#include "tl/file_stream.h"
#include "tl/read_around.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define TAIL_BYTES ((size_t)256 << 10)

static enum tl_status write_tail(struct tl_spill *s, struct tl_why *why)
{
    enum tl_status status;

    if (!s->is_open)
        s->fd = s->folder != NULL ? tl_fd_nameless(s->folder) : memfd_create("spill", MFD_CLOEXEC);
    s->is_open = s->fd >= 0;
    if (!s->is_open)
        return tl_why_errno(why, TL_ERR_IO, "cannot create a temporary file in \"%s\"",
                            s->folder != NULL ? s->folder : "memory");
    status = tl_fd_write_at(s->fd, s->written, tl_bytes(s->tail, TAIL_BYTES), why);
    if (status == TL_OK)
        s->written = s->len;
    return status;
}

enum tl_status tl_spill_add(struct tl_spill *s, struct tl_bytes bytes, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (s->tail == NULL)
        s->tail = malloc(TAIL_BYTES);
    if (s->tail == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a temporary file");
    while (bytes.len > 0 && status == TL_OK) {
        const size_t used = (size_t)(s->len - s->written);
        const size_t part = bytes.len < TAIL_BYTES - used ? bytes.len : TAIL_BYTES - used;

        memcpy(s->tail + used, bytes.ptr, part);
        s->len += part;
        bytes = tl_bytes(bytes.ptr + part, bytes.len - part);
        if (used + part == TAIL_BYTES)
            status = write_tail(s, why);
    }
    return status;
}

enum tl_status tl_spill_read(const struct tl_spill *s, uint64_t at, uint8_t *out, size_t len,
                             struct tl_why *why)
{
    TL_CHECK(at + len <= s->len);
    while (len > 0 && at < s->written) {
        const size_t part = at + len <= s->written ? len : (size_t)(s->written - at);
        const ssize_t got = tl_read_around(s->fd, out, part, (off_t)at);

        if (got < 0 && errno == EINTR)
            continue;
        if (got == 0)
            errno = ENODATA;
        if (got <= 0)
            return tl_fd_failed(s->fd, "read", why);
        at += (size_t)got;
        out += got;
        len -= (size_t)got;
    }
    if (len > 0)
        memcpy(out, s->tail + (at - s->written), len);
    return TL_OK;
}

bool tl_spill_share(struct tl_spill *out, const struct tl_spill *s)
{
    const size_t waiting = (size_t)(s->len - s->written);

    *out = (struct tl_spill){.len = s->len, .written = s->written, .tail = malloc(waiting + 1u)};
    if (out->tail == NULL)
        return false;
    if (waiting > 0)
        memcpy(out->tail, s->tail, waiting);
    out->fd = s->is_open ? fcntl(s->fd, F_DUPFD_CLOEXEC, 0) : -1;
    out->is_open = out->fd >= 0;
    return out->is_open == s->is_open;
}

void tl_spill_clear(struct tl_spill *s)
{
    if (s->is_open)
        (void)close(s->fd);
    free(s->tail);
    *s = (struct tl_spill){.folder = s->folder};
}

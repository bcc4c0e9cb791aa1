/* Sends and receives records on a socket, many at a time. */
#include "private.h"

#include "base/mem.h"

#include <errno.h>
#include <sys/socket.h>

#define HEAD_BYTES 5u

static bool send_all(int fd, struct tl_bytes bytes)
{
    for (size_t at = 0; at < bytes.len;) {
        const ssize_t sent = send(fd, bytes.ptr + at, bytes.len - at, MSG_NOSIGNAL);

        if (sent < 0 && errno != EINTR)
            return false;
        at += sent > 0 ? (size_t)sent : 0;
    }
    return true;
}

bool tl_channel_flush(struct tl_channel *to)
{
    const size_t len = to->len;

    to->len = 0;
    return send_all(to->fd, tl_bytes(to->room, len));
}

bool tl_channel_put(struct tl_channel *to, uint8_t kind, struct tl_bytes bytes)
{
    if (bytes.len > TL_CONFINED_RECORD_MAX ||
        (to->len + HEAD_BYTES + bytes.len > sizeof to->room && !tl_channel_flush(to)))
        return false;
    to->room[to->len] = kind;
    tl_put_u32be(to->room + to->len + 1, (uint32_t)bytes.len);
    to->len += HEAD_BYTES;
    if (to->len + bytes.len > sizeof to->room)
        return tl_channel_flush(to) && send_all(to->fd, bytes);
    if (bytes.len > 0)
        (void)memcpy(to->room + to->len, bytes.ptr, bytes.len);
    to->len += bytes.len;
    return true;
}

/* Reads until `*len` is at least `least`. */
static bool receive(int fd, struct tl_buf *into, size_t least)
{
    while (into->len < least) {
        const ssize_t got = recv(fd, into->ptr + into->len, into->cap - into->len, 0);

        if (got == 0 || (got < 0 && errno != EINTR))
            return false;
        into->len += got > 0 ? (size_t)got : 0;
    }
    return true;
}

static bool read_ahead(struct tl_channel *from, size_t least)
{
    struct tl_buf room = tl_buf(from->room, sizeof from->room);
    bool whole;

    if (from->len - from->at >= least)
        return true;
    room.len = from->len - from->at;
    (void)memmove(from->room, from->room + from->at, room.len);
    whole = receive(from->fd, &room, least);
    from->at = 0;
    from->len = room.len;
    return whole;
}

bool tl_channel_get(struct tl_channel *from, uint8_t *kind, struct tl_bytes *bytes)
{
    struct tl_buf big;
    size_t len;

    tl_mem_free(from->big);
    from->big = NULL;
    if (!read_ahead(from, HEAD_BYTES))
        return false;
    *kind = from->room[from->at];
    len = tl_get_u32be(from->room + from->at + 1);
    from->at += HEAD_BYTES;
    if (len > TL_CONFINED_RECORD_MAX || (len <= sizeof from->room && !read_ahead(from, len)))
        return false;
    if (len <= sizeof from->room) {
        *bytes = tl_bytes(from->room + from->at, len);
        from->at += len;
        return true;
    }
    big = tl_buf(from->big = tl_mem_new(len, 1), len);
    tl_buf_put(&big, from->room + from->at, from->len - from->at);
    from->at = from->len = 0;
    *bytes = tl_bytes(from->big, len);
    return receive(from->fd, &big, len);
}

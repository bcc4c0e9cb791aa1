/* Takes a chunked body apart, byte by byte, and puts its data together. */
#include "http_chunks.h"

#define AROUND_MAX (64u << 10)
#define DIGITS_MAX 8u

static int hex_value(uint8_t c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* The size's line has ended; the last chunk is empty. */
static bool begin_data(struct tl_chunks *c)
{
    bool named = c->digits > 0;

    c->at = c->left > 0 ? TL_CHUNKS_DATA : TL_CHUNKS_TRAILER;
    c->digits = 0;
    c->line = 0;
    return named;
}

static bool take_size(struct tl_chunks *c, uint8_t byte)
{
    int value = hex_value(byte);

    if (byte == '\n')
        return begin_data(c);
    if (value < 0) {
        c->at = TL_CHUNKS_EXTENSION;
        return byte == ';' || byte == ' ' || byte == '\t' || byte == '\r';
    }
    c->left = c->left * 16u + (size_t)value;
    return ++c->digits <= DIGITS_MAX;
}

/* One byte that is no data.  False: it does not belong there. */
static bool take_around(struct tl_chunks *c, uint8_t byte)
{
    switch (c->at) {
    case TL_CHUNKS_SIZE:
        return take_size(c, byte);
    case TL_CHUNKS_EXTENSION:
        return byte != '\n' || begin_data(c);
    case TL_CHUNKS_BEHIND:
        if (byte == '\n')
            c->at = TL_CHUNKS_SIZE;
        return byte == '\n' || byte == '\r';
    case TL_CHUNKS_TRAILER: /* ends with an empty line */
        if (byte == '\n' && c->line == 0)
            c->at = TL_CHUNKS_DONE;
        c->line = byte == '\n' ? 0 : c->line + (byte != '\r');
        return true;
    case TL_CHUNKS_DATA:
    case TL_CHUNKS_DONE:
        break;
    }
    return false;
}

static size_t take_data(struct tl_chunks *c, struct tl_bytes raw, struct tl_buf *body)
{
    size_t len = raw.len < c->left ? raw.len : c->left;

    tl_buf_put(body, raw.ptr, len);
    c->left -= len;
    if (c->left == 0)
        c->at = TL_CHUNKS_BEHIND;
    return len;
}

enum tl_status tl_chunks_take(struct tl_chunks *chunks, struct tl_bytes raw, struct tl_buf *body)
{
    while (raw.len > 0 && chunks->at != TL_CHUNKS_DONE) {
        size_t len = 1;

        if (chunks->at == TL_CHUNKS_DATA)
            len = take_data(chunks, raw, body);
        else if (!take_around(chunks, raw.ptr[0]))
            return TL_ERR_ENCODING;
        else if (++chunks->around > AROUND_MAX)
            return TL_ERR_LIMIT;
        if (body->full)
            return TL_ERR_LIMIT;
        raw = tl_bytes(raw.ptr + len, raw.len - len);
    }
    return TL_OK;
}

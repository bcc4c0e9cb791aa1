/* http_chunks.h -- a body that comes in chunks (RFC 9112 7.1), put together.
 *
 * Fed as the bytes arrive, in pieces of any size.  Extensions and trailers are passed over.
 * The caller's buffer bounds the body; what stands between the chunks is bounded too. */
#ifndef TL_HTTP_CHUNKS_H
#define TL_HTTP_CHUNKS_H

#include "tl/bytes.h"
#include "tl/status.h"

enum tl_chunks_at {
    TL_CHUNKS_SIZE, /* so a struct of zeros begins */
    TL_CHUNKS_EXTENSION,
    TL_CHUNKS_DATA,
    TL_CHUNKS_BEHIND, /* the line end after the data */
    TL_CHUNKS_TRAILER,
    TL_CHUNKS_DONE
};

struct tl_chunks {
    enum tl_chunks_at at;
    size_t left;     /* of this chunk; first its size */
    uint32_t digits; /* of the size */
    size_t line;     /* bytes of the trailer's line so far */
    size_t around;   /* bytes that were no data */
};

/* TL_OK: all was taken, and `at` says whether the body is complete.  TL_ERR_ENCODING: these are
 * no chunks; TL_ERR_LIMIT: the body is longer than its buffer, or there is more around it. */
TL_MUST_USE enum tl_status tl_chunks_take(struct tl_chunks *chunks, struct tl_bytes raw,
                                          struct tl_buf *body);

#endif

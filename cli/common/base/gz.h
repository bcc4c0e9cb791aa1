/* gz.h -- files that may be gzip, read as if they were not.
 *
 * The only door to zlib.  Reading tells gzip from plain by its first bytes, not
 * by the name.  A file cut short is an error, never an early end.  One thread per
 * handle. */
#ifndef TL_GZ_H
#define TL_GZ_H

#include "tl/bytes.h"
#include "tl/status.h"
#include "tl/why.h"

struct tl_gz;

/* TL_ERR_IO: cannot be opened (errno says why). */
TL_MUST_USE enum tl_status tl_gz_open(struct tl_gz **out, const char *path);
/* tl_gz_read fills *len (its value on entry is the room); 0 is the end.
 * TL_ERR_CORRUPT: the compressed data is damaged or cut short.  TL_ERR_LIMIT: the content is too
 * large (expansion.h).  *why does not name the file. */
TL_MUST_USE enum tl_status tl_gz_read(struct tl_gz *gz, void *into, size_t *len,
                                      struct tl_why *why);
void tl_gz_close(struct tl_gz *gz);

/* tl_gz_deflate gives a zlib stream (RFC 1950).  Free its bytes with tl_mem_free. */
struct tl_bytes tl_gz_deflate(struct tl_bytes plain);

#endif

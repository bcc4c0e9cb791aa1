/* picture.h -- pictures in memory, and the adapters that read and write their files.
 *
 * Any thread.  A reader fails with TL_ERR_ENCODING for a damaged file, and with TL_ERR_LIMIT for
 * one with too many pixels, before it takes their memory.  After a failure there is nothing to
 * free. */
#ifndef TL_BRAND_PICTURE_H
#define TL_BRAND_PICTURE_H

#include "tl/bytes.h"
#include "tl/why.h"

#define TL_PICTURE_PIXELS_MAX 50000000u

struct tl_picture {
    uint32_t width, height;
    uint8_t *rgba; /* rows from the top, four bytes a pixel; tl_mem_free it */
};

TL_MUST_USE enum tl_status tl_png_read(struct tl_picture *out, struct tl_bytes file);
/* The caller frees the result's bytes. */
struct tl_bytes tl_png_write(const struct tl_picture *picture);
/* A large one comes out smaller, and a camera's is turned upright. */
TL_MUST_USE enum tl_status tl_jpeg_read(struct tl_picture *out, struct tl_bytes file);

/* picture_job.c: either kind of file, read in tally-parse.  TL_ERR_IO: that does not start. */
TL_MUST_USE enum tl_status tl_picture_read(struct tl_picture *out, struct tl_bytes file);
struct tl_confined_job;
extern const struct tl_confined_job tl_picture_job;

#endif

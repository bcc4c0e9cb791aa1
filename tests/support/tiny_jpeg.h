/* tiny_jpeg.h -- a camera's picture of 16 by 8 pixels: black on the left, and gray on the right. */
#ifndef TL_TEST_TINY_JPEG_H
#define TL_TEST_TINY_JPEG_H

#include "tl/bytes.h"

#define TINY_PUT(buf, text) tl_buf_put((buf), (text), sizeof(text) - 1u)

static inline void tiny_jpeg(struct tl_buf *buf, uint8_t orientation)
{
    TINY_PUT(buf, "\xff\xd8\xff\xe1\0\x1e"
                  "Exif\0\0MM\0*\0\0\0\x08\0\1\1\x12\0\3\0\0\0\1\0");
    tl_buf_byte(buf, orientation);
    TINY_PUT(buf, "\0\0\xff\xdb\0\x43\0");
    for (size_t i = 0; i < 64; i++)
        tl_buf_byte(buf, 8);
    TINY_PUT(buf, "\xff\xc0\0\x0b\x08\0\x08\0\x10\1\1\x11\0"
                  "\xff\xc4\0\x15\0\1\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\7"
                  "\xff\xc4\0\x14\x10\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"
                  "\xff\xda\0\x08\1\1\0\0\x3f\0\x80\x2f\xef\xff\xd9");
}

#endif

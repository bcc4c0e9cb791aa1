/* utf8.h -- bytes of other encodings as UTF-8. */
#ifndef TL_UTF8_H
#define TL_UTF8_H

#include "tl/bytes.h"

/* tl_utf8_count tells letters of more than one byte from bytes that belong to none, and
 * gives how many bytes at the end may be the beginning of a letter. */
struct tl_utf8_count {
    size_t letters;
    size_t strays;
};
size_t tl_utf8_count(struct tl_bytes text, struct tl_utf8_count *count);

/* tl_utf8_put writes one code point, at most four bytes; gives how many. */
size_t tl_utf8_put(uint8_t *out, uint32_t code);
/* tl_utf8_windows gives the code point of a byte of Windows-1252. */
uint32_t tl_utf8_windows(uint8_t byte);

#endif

/* choices.h -- looks in a text for any of several words, which are written as "a|b|c".  Pure. */
#ifndef TL_BASE_CHOICES_H
#define TL_BASE_CHOICES_H

#include "tl/bytes.h"

/* The length of the one of "a|b|c" with which the text begins, in any case of ASCII; or 0. */
size_t tl_text_begins(struct tl_bytes text, const char *choices);
/* Where the first of the choices stands; text.len if none does. */
size_t tl_text_find(struct tl_bytes text, const char *choices);

static inline bool tl_text_has(struct tl_bytes text, const char *choices)
{
    return tl_text_find(text, choices) < text.len;
}

static inline struct tl_bytes tl_text_after(struct tl_bytes text, size_t len)
{
    return len < text.len ? tl_bytes(text.ptr + len, text.len - len) : tl_bytes("", 0);
}

#endif

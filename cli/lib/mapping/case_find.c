/* Finding the number of a case in a text. */
#include "case_find.h"

#include "base/ascii.h"

#include <string.h>

static uint8_t lower(uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t)(c - 'A' + 'a') : c;
}

/* A number goes on there: it is another one. */
static bool is_part(struct tl_bytes text, size_t at)
{
    uint8_t c = at < text.len ? lower(text.ptr[at]) : ' ';

    return tl_is_digit(c) || (c >= 'a' && c <= 'z') || c >= 0x80;
}

/* Payers write a blank for a hyphen. */
static bool is_mark(uint8_t c)
{
    return c != '\0' && strchr(" -/._", c) != NULL;
}

static bool fits(uint8_t want, uint8_t c)
{
    return want == '#' ? tl_is_digit(c) : lower(want) == lower(c) || (is_mark(want) && is_mark(c));
}

static bool stands_at(struct tl_bytes text, size_t at, struct tl_bytes pattern)
{
    for (size_t i = 0; i < pattern.len; i++)
        if (!fits(pattern.ptr[i], text.ptr[at + i]))
            return false;
    return (at == 0 || !is_part(text, at - 1u)) && !is_part(text, at + pattern.len);
}

static bool is_same(struct tl_bytes found, struct tl_bytes text, size_t at)
{
    for (size_t i = 0; i < found.len; i++)
        if (!fits(found.ptr[i], text.ptr[at + i]))
            return false;
    return true;
}

uint32_t tl_case_find(struct tl_bytes text, struct tl_bytes pattern, struct tl_buf *out,
                      struct tl_bytes *found)
{
    size_t start = out->len;

    *found = TL_BYTES_NONE;
    for (size_t at = 0; pattern.len > 0 && at + pattern.len <= text.len; at++) {
        if (!stands_at(text, at, pattern))
            continue;
        if (found->len > 0 && !is_same(*found, text, at))
            return 2;
        if (found->len > 0)
            continue;
        for (size_t i = 0; i < pattern.len; i++)
            tl_buf_byte(out, pattern.ptr[i] == '#' ? text.ptr[at + i] : pattern.ptr[i]);
        if (out->full)
            return 0;
        *found = tl_bytes(out->ptr + start, pattern.len);
    }
    return found->len > 0 ? 1 : 0;
}

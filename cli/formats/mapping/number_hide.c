/* Replaces an account number in a text. */
#include "private.h"

#include "base/ascii.h"

static bool is_in_word(uint8_t c)
{
    return (c >= '0' && c <= '9') || (tl_to_lower(c) >= 'a' && tl_to_lower(c) <= 'z');
}

static bool stands_at(struct tl_bytes text, size_t at, struct tl_bytes number)
{
    const size_t end = at + number.len;

    if (number.len == 0 || end > text.len || (at > 0 && is_in_word(text.ptr[at - 1u])) ||
        (end < text.len && is_in_word(text.ptr[end])))
        return false;
    for (size_t i = 0; i < number.len; i++)
        if (tl_to_lower(text.ptr[at + i]) != tl_to_lower(number.ptr[i]))
            return false;
    return true;
}

struct tl_bytes tl_number_hide(struct tl_bytes text, struct tl_bytes number, struct tl_buf *buf)
{
    const size_t start = buf->len;
    size_t copied = 0;

    for (size_t at = 0; at < text.len; at++) {
        if (at < copied || !stands_at(text, at, number))
            continue;
        tl_buf_put(buf, text.ptr + copied, at - copied);
        tl_buf_put(buf, "#", 1);
        copied = at + number.len;
    }
    if (copied == 0)
        return text;
    tl_buf_put(buf, text.ptr + copied, text.len - copied);
    return tl_bytes(buf->ptr + start, buf->len - start);
}

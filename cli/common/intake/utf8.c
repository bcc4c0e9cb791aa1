/* Letters of UTF-8 and of Windows-1252, one by one. */
#include "utf8.h"

#include <string.h>

/* How many bytes a letter has that begins with this one; 0: none does. */
static size_t letter_len(uint8_t first)
{
    if (first >= 0xc2 && first <= 0xdf)
        return 2;
    if (first >= 0xe0 && first <= 0xef)
        return 3;
    return first >= 0xf0 && first <= 0xf4 ? 4 : 0;
}

/* The second byte's range keeps out overlong forms, surrogates and what is past U+10FFFF. */
static bool follows(uint8_t first, size_t at, uint8_t byte)
{
    uint8_t least = at == 1 && first == 0xe0 ? 0xa0 : at == 1 && first == 0xf0 ? 0x90 : 0x80;
    uint8_t most = at == 1 && first == 0xed ? 0x9f : at == 1 && first == 0xf4 ? 0x8f : 0xbf;

    return byte >= least && byte <= most;
}

static size_t ascii_end(struct tl_bytes text, size_t at)
{
    for (uint64_t word; text.len - at >= sizeof word; at += sizeof word) {
        (void)memcpy(&word, text.ptr + at, sizeof word);
        if ((word & UINT64_C(0x8080808080808080)) != 0)
            break;
    }
    while (at < text.len && text.ptr[at] < 0x80)
        at++;
    return at;
}

size_t tl_utf8_count(struct tl_bytes text, struct tl_utf8_count *count)
{
    for (size_t at = ascii_end(text, 0); at < text.len; at = ascii_end(text, at)) {
        size_t len = letter_len(text.ptr[at]);
        size_t good = 1;

        while (good < len && at + good < text.len &&
               follows(text.ptr[at], good, text.ptr[at + good]))
            good++;
        if (good < len && at + good == text.len)
            return good;
        count->letters += len > 0 && good == len;
        count->strays += len == 0 || good < len;
        at += len > 0 && good == len ? len : 1u;
    }
    return 0;
}

size_t tl_utf8_put(uint8_t *out, uint32_t code)
{
    size_t len = code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    static const uint8_t mark[] = {0, 0, 0xc0, 0xe0, 0xf0};

    for (size_t i = len; i-- > 1; code >>= 6)
        out[i] = (uint8_t)(0x80u | (code & 0x3fu));
    out[0] = (uint8_t)(mark[len] | code);
    return len;
}

uint32_t tl_utf8_windows(uint8_t byte)
{
    /* Five places are free there; like browsers, we leave them be. */
    static const uint16_t high[32] = {
        0x20ac, 0x81,   0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,  0x2030, 0x160,
        0x2039, 0x152,  0x8d,   0x17d,  0x8f,   0x90,   0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0x9d,   0x17e,  0x178};

    return byte >= 0x80 && byte <= 0x9f ? high[byte - 0x80] : byte;
}

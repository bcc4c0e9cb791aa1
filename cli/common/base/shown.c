/* Writes out characters that act on a terminal, and tells formulas from numbers. */
#include "shown.h"

#include "mem.h"

#define ESCAPED 6u /* \u202e */

static bool is_unseen(uint32_t c)
{
    return c < 0x20 || (c >= 0x7f && c < 0xa0) || c == 0x061c || c == 0x200e || c == 0x200f ||
           (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
}

uint32_t tl_unseen(const char *at, size_t *wide)
{
    const unsigned char *b = (const unsigned char *)at;
    uint32_t c = b[0];

    *wide = 1;
    if ((b[0] & 0xe0u) == 0xc0u && (b[1] & 0xc0u) == 0x80u) {
        c = (b[0] & 0x1fu) << 6 | (b[1] & 0x3fu);
        *wide = 2;
    } else if ((b[0] & 0xf0u) == 0xe0u && (b[1] & 0xc0u) == 0x80u && (b[2] & 0xc0u) == 0x80u) {
        c = (b[0] & 0x0fu) << 12 | (b[1] & 0x3fu) << 6 | (b[2] & 0x3fu);
        *wide = 3;
    } else if ((b[0] & 0xf8u) == 0xf0u && (b[1] & 0xc0u) == 0x80u && (b[2] & 0xc0u) == 0x80u &&
               (b[3] & 0xc0u) == 0x80u) {
        *wide = 4; /* none of these is unseen */
    }
    return c != 0 && is_unseen(c) ? c : 0;
}

char *tl_shown(const char *text, bool lines)
{
    size_t len = strlen(text);
    char *out = tl_mem_new(ESCAPED * len + 1u, 1);
    size_t at = 0;

    for (size_t i = 0; i < len;) {
        size_t wide;
        uint32_t c = tl_unseen(text + i, &wide);

        if (c != 0 && !(lines && c == '\n')) {
            at += (size_t)snprintf(out + at, ESCAPED + 1u, "\\u%04x", (unsigned)c);
        } else {
            wide = wide < len - i ? wide : len - i;
            memcpy(out + at, text + i, wide);
            at += wide;
        }
        i += wide;
    }
    out[at] = '\0';
    return out;
}

/* An amount, a phone number without blanks: a sign, digits, points and commas. */
static bool is_number(struct tl_bytes text)
{
    size_t digits = 0;

    for (size_t i = 1; i < text.len; i++) {
        bool digit = text.ptr[i] >= '0' && text.ptr[i] <= '9';

        digits += digit;
        if (!digit && text.ptr[i] != '.' && text.ptr[i] != ',')
            return false;
    }
    return digits > 0 && (text.ptr[0] == '-' || text.ptr[0] == '+');
}

bool tl_is_formula(struct tl_bytes text)
{
    return text.len > 1 && text.ptr[0] != '\0' && strchr("=+-@\t\r", text.ptr[0]) != NULL &&
           !is_number(text);
}

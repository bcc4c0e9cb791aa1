/* Encodes and decodes parameters. */
#include "query.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/file.h"

#include <ctype.h>

#define UNRESERVED "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~"

static const char digits[] = "0123456789ABCDEF";

static void encode(struct tl_buf *out, const char *text)
{
    for (const uint8_t *at = (const uint8_t *)text; *at != 0; at++)
        if (tl_is_one_of(*at, UNRESERVED))
            tl_buf_byte(out, *at);
        else
            tl_buf_put(out, (const char[]){'%', digits[*at >> 4], digits[*at & 15u]}, 3);
}

char *tl_query_write(const char *start, const struct tl_query_pair *pairs, size_t count)
{
    size_t cap = strlen(start) + 1u;
    struct tl_buf out;

    for (size_t i = 0; i < count; i++)
        if (pairs[i].value != NULL)
            cap += 3u * (strlen(pairs[i].name) + strlen(pairs[i].value)) + 2u;
    out = tl_buf(tl_mem_new(cap, 1), cap);
    tl_buf_put(&out, start, strlen(start));
    for (size_t i = 0; i < count; i++) {
        if (pairs[i].value == NULL)
            continue;
        if (out.len > 0 && !tl_is_one_of(out.ptr[out.len - 1u], "?&"))
            tl_buf_byte(&out, '&');
        encode(&out, pairs[i].name);
        tl_buf_byte(&out, '=');
        encode(&out, pairs[i].value);
    }
    return (char *)out.ptr;
}

/* The byte of the escape that begins the text, or 0. */
static int escaped(const char *text, size_t len)
{
    const char *high = len >= 3 ? strchr(digits, toupper((unsigned char)text[1])) : NULL;
    const char *low = len >= 3 ? strchr(digits, toupper((unsigned char)text[2])) : NULL;

    return high != NULL && low != NULL ? (int)((high - digits) * 16 + (low - digits)) : 0;
}

static char *decode(const char *text, size_t len)
{
    char *out = tl_mem_new(len + 1u, 1);
    size_t used = 0;

    for (size_t i = 0; i < len; i += text[i] == '%' ? 3u : 1u) {
        const int c = text[i] == '%' ? escaped(text + i, len - i) : (unsigned char)text[i];

        if (c < ' ' || c > '~') {
            tl_mem_free_secret(out);
            return NULL;
        }
        out[used++] = (char)(text[i] == '+' ? ' ' : c);
    }
    return out;
}

char *tl_query_value(const char *address, const char *name)
{
    const size_t len = strlen(name);
    const char *found = NULL;

    for (const char *at = address + strcspn(address, "?#"); *at == '?' || *at == '&';
         at += 1u + strcspn(at + 1, "&#")) {
        if (strncmp(at + 1, name, len) != 0 || at[1u + len] != '=')
            continue;
        if (found != NULL)
            return NULL;
        found = at + len + 2u;
    }
    return found != NULL && strcspn(found, "&#") > 0 ? decode(found, strcspn(found, "&#")) : NULL;
}

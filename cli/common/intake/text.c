/* Files as people saved them, decoded piece by piece. */
#include "text.h"

#include "base/gz.h"
#include "base/mem.h"
#include "private.h"
#include "utf8.h"

#include "tl/check.h"

#include <errno.h>

#define RAW_BYTES  65536u
#define PEEK_BYTES 65536u
/* Kept back until more came, so that a Ctrl-Z at the end is seen as that. */
#define HELD_BYTES 64u
/* A byte of Windows-1252 is at most three of UTF-8. */
#define OUT_BYTES (PEEK_BYTES + HELD_BYTES + 3u * RAW_BYTES)

struct tl_text {
    struct tl_gz *gz;
    struct tl_why *why;
    enum tl_encoding encoding;
    bool archive;
    bool marked;
    bool broken;
    bool returns; /* carriage returns end lines */
    bool ended;
    size_t lines; /* ends of lines before `out` */
    size_t raw_len;
    size_t at;
    size_t len;
    uint8_t raw[RAW_BYTES];
    uint8_t out[OUT_BYTES];
};

/* ---- bytes as they lie in the file ---- */

static enum tl_status raw_fill(struct tl_text *t)
{
    while (t->raw_len < RAW_BYTES && !t->ended) {
        size_t got = RAW_BYTES - t->raw_len;
        enum tl_status status = tl_gz_read(t->gz, t->raw + t->raw_len, &got, t->why);

        if (status != TL_OK)
            return status;
        t->raw_len += got;
        t->ended = got == 0;
    }
    return TL_OK;
}

static void raw_drop(struct tl_text *t, size_t len)
{
    (void)memmove(t->raw, t->raw + len, t->raw_len - len);
    t->raw_len -= len;
}

/* ---- which encoding ---- */

static bool mark_take(struct tl_text *t, const char *mark, size_t len, enum tl_encoding encoding)
{
    if (t->raw_len < len || memcmp(t->raw, mark, len) != 0)
        return false;
    raw_drop(t, len);
    t->encoding = encoding;
    t->marked = true;
    return true;
}

/* Text in Latin letters has every second byte zero; which one, tells the order. */
static void find_wide(struct tl_text *t)
{
    size_t len = t->raw_len < 1024 ? t->raw_len & ~(size_t)1 : 1024;
    size_t zeros[2] = {0, 0};

    for (size_t i = 0; i < len; i++)
        zeros[i & 1u] += t->raw[i] == 0;
    if (len < 4 || (zeros[0] == 0) == (zeros[1] == 0))
        return;
    if (zeros[1] * 4 > len)
        t->encoding = TL_ENCODING_UTF16_LE;
    if (zeros[0] * 4 > len)
        t->encoding = TL_ENCODING_UTF16_BE;
}

static void encoding_find(struct tl_text *t)
{
    if (!mark_take(t, "\xef\xbb\xbf", 3, TL_ENCODING_UTF8) &&
        !mark_take(t, "\xff\xfe", 2, TL_ENCODING_UTF16_LE) &&
        !mark_take(t, "\xfe\xff", 2, TL_ENCODING_UTF16_BE))
        find_wide(t);
}

/* ---- as UTF-8 ---- */

static void decode_wide(struct tl_text *t)
{
    size_t high = t->encoding == TL_ENCODING_UTF16_LE ? 1 : 0;
    size_t at = 0;

    while (at + 2 <= t->raw_len) {
        uint32_t code = (uint32_t)t->raw[at + high] << 8 | t->raw[at + 1 - high];
        size_t len = 2;

        if (code >= 0xd800 && code < 0xdc00 && at + 4 > t->raw_len && !t->ended)
            break;
        if (code >= 0xd800 && code < 0xdc00 && at + 4 <= t->raw_len) {
            uint32_t low = (uint32_t)t->raw[at + 2 + high] << 8 | t->raw[at + 3 - high];

            code = 0x10000u + ((code - 0xd800u) << 10) + (low - 0xdc00u);
            len = low >= 0xdc00 && low < 0xe000 ? 4 : 2;
        }
        if (len == 2 && code >= 0xd800 && (code < 0xe000 || code > 0xffff)) {
            code = 0xfffd;
            t->broken = true;
        }
        t->len += tl_utf8_put(t->out + t->len, code);
        at += len;
    }
    raw_drop(t, t->ended ? t->raw_len : at);
}

static void decode_windows(struct tl_text *t)
{
    for (size_t i = 0; i < t->raw_len; i++)
        t->len += tl_utf8_put(t->out + t->len, tl_utf8_windows(t->raw[i]));
    t->raw_len = 0;
}

/* The first letters that are not ASCII settle it for the whole file. */
static void decode_bytes(struct tl_text *t)
{
    struct tl_utf8_count count = {0, 0};
    size_t rest = tl_utf8_count(tl_bytes(t->raw, t->raw_len), &count);

    if (t->ended && rest > 0) {
        count.strays++;
        rest = 0;
    }
    if (t->encoding == TL_ENCODING_ASCII && count.letters + count.strays > 0)
        t->encoding = count.letters > count.strays ? TL_ENCODING_UTF8 : TL_ENCODING_WINDOWS;
    if (t->encoding == TL_ENCODING_WINDOWS) {
        decode_windows(t);
        return;
    }
    t->broken = t->broken || count.strays > 0;
    (void)memcpy(t->out + t->len, t->raw, t->raw_len - rest);
    t->len += t->raw_len - rest;
    raw_drop(t, t->raw_len - rest);
}

/* ---- lines and the end ---- */

static void lines_settle(struct tl_text *t, size_t from, bool first)
{
    uint8_t *text = t->out + from;
    size_t len = t->len - from;

    if (first)
        t->returns = memchr(text, '\n', len) == NULL && memchr(text, '\r', len) != NULL;
    for (size_t i = 0; t->returns && i < len; i++)
        if (text[i] == '\r')
            text[i] = '\n';
}

/* DOS ended text with a Ctrl-Z, and padded behind it. */
static void end_settle(struct tl_text *t)
{
    size_t end = t->len;

    while (end > t->at && strchr(" \r\n\x1a", t->out[end - 1]) != NULL) {
        end--;
        if (t->out[end] == 0x1a)
            t->len = end;
    }
}

static enum tl_status zeros_refuse(const struct tl_text *t, size_t from)
{
    const uint8_t *zero = memchr(t->out + from, '\0', t->len - from);
    size_t line = t->lines + 1;

    if (zero == NULL)
        return TL_OK;
    for (const uint8_t *at = t->out; at < zero; at++)
        line += *at == '\n';
    return tl_why_set(
        t->why, TL_ERR_ENCODING,
        "line %zu holds a NUL byte, so the file is not text or was damaged in transit", line);
}

static enum tl_status refill(struct tl_text *t, bool first)
{
    size_t from;
    enum tl_status status;

    for (size_t i = 0; i < t->at; i++)
        t->lines += t->out[i] == '\n';
    (void)memmove(t->out, t->out + t->at, t->len - t->at);
    t->len -= t->at;
    t->at = 0;
    from = t->len;
    status = raw_fill(t);
    if (status != TL_OK)
        return status;
    if (t->encoding == TL_ENCODING_UTF16_LE || t->encoding == TL_ENCODING_UTF16_BE)
        decode_wide(t);
    else if (t->encoding == TL_ENCODING_WINDOWS)
        decode_windows(t);
    else
        decode_bytes(t);
    lines_settle(t, from, first);
    if (t->ended)
        end_settle(t);
    return zeros_refuse(t, from < t->len ? from : t->len);
}

/* ---- the public part ---- */

static enum tl_status start(struct tl_text *t)
{
    enum tl_status status = raw_fill(t);
    const char *other;

    if (status != TL_OK)
        return status;
    other = tl_format_binary(tl_bytes(t->raw, t->raw_len));
    if (other != NULL)
        return tl_why_set(t->why, TL_ERR_ENCODING, "it is %s", other);
    t->archive = tl_format_zip(tl_bytes(t->raw, t->raw_len));
    if (t->archive)
        return TL_OK;
    encoding_find(t);
    return refill(t, true);
}

enum tl_status tl_text_open(struct tl_text **out, const char *path, struct tl_why *why)
{
    struct tl_gz *gz;
    enum tl_status status = tl_gz_open(&gz, path);
    struct tl_text *t;

    *out = NULL;
    if (status != TL_OK)
        return tl_why_set(why, status, "%s", strerror(errno));
    t = tl_mem_new(1, sizeof *t);
    t->gz = gz;
    t->why = why;
    status = start(t);
    if (status != TL_OK)
        tl_text_close(t);
    else
        *out = t;
    return status;
}

static size_t ready(const struct tl_text *t)
{
    size_t len = t->len - t->at;

    return t->ended && t->raw_len == 0 ? len : len > HELD_BYTES ? len - HELD_BYTES : 0;
}

struct tl_bytes tl_text_peek(const struct tl_text *text)
{
    size_t len = ready(text);

    return tl_bytes(text->out + text->at, len < PEEK_BYTES ? len : PEEK_BYTES);
}

enum tl_status tl_text_read(struct tl_text *text, void *into, size_t *len)
{
    size_t room = *len;
    enum tl_status status = TL_OK;

    while (status == TL_OK && ready(text) == 0 && !(text->ended && text->raw_len == 0))
        status = refill(text, false);
    *len = 0;
    if (status != TL_OK)
        return status;
    *len = ready(text) < room ? ready(text) : room;
    if (*len > 0)
        (void)memcpy(into, text->out + text->at, *len);
    text->at += *len;
    return TL_OK;
}

bool tl_text_is_archive(const struct tl_text *text)
{
    TL_CHECK(text != NULL);
    return text->archive;
}

enum tl_status tl_text_archive(struct tl_text *text, size_t max, uint8_t **data, size_t *len)
{
    size_t cap = 0;
    enum tl_status status = TL_OK;

    *data = NULL;
    *len = 0;
    while (status == TL_OK && text->raw_len > 0) {
        *data = tl_mem_grow(*data, &cap, *len + text->raw_len, 1);
        (void)memcpy(*data + *len, text->raw, text->raw_len);
        *len += text->raw_len;
        text->raw_len = 0;
        status = *len > max
                     ? tl_why_set(text->why, TL_ERR_LIMIT,
                                  "the workbook is larger than the limit of %zu MiB; save the "
                                  "sheet as CSV",
                                  max >> 20)
                     : raw_fill(text);
    }
    if (status != TL_OK)
        tl_mem_free(*data);
    return status;
}

enum tl_encoding tl_text_encoding(const struct tl_text *text)
{
    return text->encoding;
}

bool tl_text_marked(const struct tl_text *text)
{
    return text->marked;
}

bool tl_text_broken(const struct tl_text *text)
{
    return text->broken;
}

void tl_text_close(struct tl_text *text)
{
    if (text == NULL)
        return;
    (void)tl_gz_close(text->gz);
    tl_mem_free(text);
}

/* ---- whole files ---- */

static size_t without_returns(char *text, size_t len)
{
    size_t to = 0;

    for (size_t i = 0; i < len; i++)
        if (text[i] != '\r' || i + 1 == len || text[i + 1] != '\n')
            text[to++] = text[i];
    text[to] = '\0';
    return to;
}

enum tl_status tl_text_rest(struct tl_text *text, size_t max, char **data, size_t *len)
{
    size_t cap = 0;
    size_t got = 1;
    enum tl_status status = TL_OK;

    *data = NULL;
    *len = 0;
    while (status == TL_OK && got > 0) {
        *data = tl_mem_grow(*data, &cap, *len + RAW_BYTES + 1u, 1);
        got = RAW_BYTES;
        status = tl_text_read(text, *data + *len, &got);
        *len += got;
        if (*len > max)
            status = tl_why_set(text->why, TL_ERR_LIMIT,
                                "it is longer than the %zu bytes allowed, the limit for this kind "
                                "of file; check that it is the right file, or split it",
                                max);
    }
    if (status == TL_OK)
        *len = without_returns(*data, *len);
    return status;
}

enum tl_status tl_text_file(const char *path, size_t max, char **data, size_t *len,
                            struct tl_why *why)
{
    struct tl_text *text;
    struct tl_why own = {0};
    enum tl_status status = tl_text_open(&text, path, &own);

    *data = NULL;
    *len = 0;
    if (status == TL_ERR_IO && errno == ENOENT)
        status = TL_ERR_NOT_FOUND;
    if (status == TL_OK && tl_text_is_archive(text))
        status = tl_why_set(&own, TL_ERR_ENCODING, "it is a workbook or another archive, not text");
    if (status == TL_OK)
        status = tl_text_rest(text, max, data, len);
    tl_text_close(text);
    if (status == TL_OK)
        return TL_OK;
    tl_mem_free(*data);
    *data = NULL;
    *len = 0;
    return tl_why_set(why, status, "cannot read \"%s\": %s", path, own.text);
}

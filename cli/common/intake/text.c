/* Files as people saved them, decoded piece by piece. */
#include "text.h"

#include "base/gz.h"
#include "base/mem.h"
#include "base/tell.h"
#include "private.h"

#include "tl/basics.h"
#include "tl/check.h"

#include <errno.h>
#include <glib.h>
#include <iconv.h>
#include <strings.h>

#define RAW_BYTES  65536u
#define PEEK_BYTES 65536u
/* Kept back until more came, so that a Ctrl-Z at the end is seen as that. */
#define HELD_BYTES 64u
/* A byte of the usual encodings is at most three of UTF-8.  What does not fit waits. */
#define OUT_BYTES (PEEK_BYTES + HELD_BYTES + 3u * RAW_BYTES)

struct tl_text {
    struct tl_gz *gz;
    struct tl_why *why;
    char other[TL_ENCODING_TEXT]; /* what the text is in if it is not UTF-8; "": nobody said */
    iconv_t converter;            /* from `other`; NULL while the text is read as UTF-8 */
    bool marked;                  /* it had the mark of UTF-8 */
    bool surely_utf8;             /* it had that mark, or one of the longer letters of UTF-8 */
    bool overruled;               /* it begins like UTF-8, but another encoding was given */
    bool archive;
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

static char default_encoding[TL_ENCODING_TEXT];
static bool default_is_given;

void tl_encoding_default_set(const char *name, bool given)
{
    TL_COPY(default_encoding, name != NULL ? name : "");
    default_is_given = given;
}

const char *tl_encoding_given(const char *name)
{
    return default_is_given || (name != NULL && name[0] != '\0') ? tl_encoding_named(name) : NULL;
}

const char *tl_encoding_named(const char *name)
{
    if (name != NULL && name[0] != '\0')
        return name;
    return default_encoding[0] != '\0' ? default_encoding : NULL;
}

bool tl_encoding_is_asked(const struct tl_why *why)
{
    return why->field != NULL && strcmp(why->field, "encoding") == 0;
}

#define NAME_LETTERS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "-_."

/* Opens a converter to UTF-8, or gives NULL.  A name has no slash, because "//IGNORE" would drop
 * letters.  Latin-1 is read as Windows-1252, since files with that label have its quotes and €. */
static iconv_t converter_open(const char *name)
{
    const size_t len = strspn(name, NAME_LETTERS);
    const bool latin1 = strcasecmp(name, "ISO-8859-1") == 0 || strcasecmp(name, "latin1") == 0;
    iconv_t converter;

    if (len == 0 || len >= TL_ENCODING_TEXT || name[len] != '\0')
        return NULL;
    converter = iconv_open("UTF-8", latin1 ? "Windows-1252" : name);
    return (intptr_t)converter != -1 ? converter : NULL;
}

enum tl_status tl_encoding_check(const char *name, struct tl_why *why)
{
    iconv_t converter = name != NULL ? converter_open(name) : NULL;

    if (converter != NULL)
        (void)iconv_close(converter);
    else if (name != NULL && name[0] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "encoding", "'%.40s' is not a known encoding", name);
    return TL_OK;
}

/* Obeys a byte order mark, and takes it off.  XML in UTF-16 needs none, since it begins "<?". */
static void mark_obey(struct tl_text *t)
{
    static const struct {
        const char *bytes;
        size_t len;
        size_t drop;
        const char *encoding;
    } marks[] = {{"\xef\xbb\xbf", 3, 3, NULL},       {"\xff\xfe\0\0", 4, 4, "UTF-32LE"},
                 {"\0\0\xfe\xff", 4, 4, "UTF-32BE"}, {"\xff\xfe", 2, 2, "UTF-16LE"},
                 {"\xfe\xff", 2, 2, "UTF-16BE"},     {"<\0?\0", 4, 0, "UTF-16LE"},
                 {"\0<\0?", 4, 0, "UTF-16BE"}};

    for (size_t i = 0; i < TL_COUNT(marks); i++) {
        if (t->raw_len < marks[i].len || memcmp(t->raw, marks[i].bytes, marks[i].len) != 0)
            continue;
        raw_drop(t, marks[i].drop);
        t->surely_utf8 = t->marked = marks[i].encoding == NULL;
        if (!t->surely_utf8) {
            TL_COPY(t->other, marks[i].encoding);
            t->converter = converter_open(t->other);
        }
        return;
    }
}

/* Takes the encoding that an XML, OFX or X12 header declares.  One that says UTF-8 or ASCII leaves
 * the caller's name in place, since that is needed only where such a header is wrong. */
static void header_obey(struct tl_text *t)
{
    g_autofree char *head = g_strchug(g_strndup((const char *)t->raw, MIN(t->raw_len, 512u)));
    const char *key = g_str_has_prefix(head, "<?xml")       ? "encoding="
                      : g_str_has_prefix(head, "OFXHEADER") ? "CHARSET:"
                                                            : NULL;
    const char *at = key != NULL ? strstr(head, key) : NULL;
    g_autofree char *name = NULL;

    /* X12 has one byte for each character, and senders pick rare ones as separators. */
    if (t->other[0] == '\0' && g_str_has_prefix(head, "ISA") && strlen(head) >= 106 &&
        !g_ascii_isalnum(head[3]) && head[3] == head[6])
        TL_COPY(t->other, "Windows-1252");
    if (at == NULL)
        return;
    at += strlen(key);
    at += strspn(at, "\"' ");
    name = g_strdup_printf("%s%.*s", g_ascii_isdigit(*at) ? "Windows-" : "",
                           (int)strspn(at, NAME_LETTERS), at);
    if (name[0] != '\0' && strncasecmp(name, "UTF", 3) != 0 && strcasecmp(name, "US-ASCII") != 0 &&
        tl_encoding_check(name, NULL) == TL_OK)
        TL_COPY(t->other, name);
}

/* Takes the encoding that a person gave for this file.  Its bytes may be UTF-8 by chance, as those
 * of "É’" are in Windows-1252. */
static void person_obey(struct tl_text *t, const char *given)
{
    const char *raw = (const char *)t->raw;
    const char *end = raw;
    const bool whole = g_utf8_validate_len(raw, t->raw_len, &end);
    const size_t len = (size_t)(end - raw);

    t->overruled = (whole || (!t->ended && t->raw_len - len < 4u)) &&
                   (size_t)g_utf8_strlen(raw, (gssize)len) < len &&
                   strncasecmp(given, "UTF", 3) != 0;
    TL_COPY(t->other, given);
    t->converter = converter_open(given);
}

/* ---- as UTF-8 ---- */

static size_t line_at(const struct tl_text *t, size_t place)
{
    size_t line = t->lines + 1u;

    for (size_t i = 0; i < place; i++)
        line += t->out[i] == '\n';
    return line;
}

/* Moves the bytes to `out` as far as they are UTF-8.  False: it stopped at one that is not. */
static bool utf8_take(struct tl_text *t)
{
    const char *raw = (const char *)t->raw;
    const char *end = raw;
    const bool whole = g_utf8_validate_len(raw, t->raw_len, &end);
    const size_t len = (size_t)(end - raw);
    /* The piece may end within a letter. */
    const bool fits = whole || (!t->ended && t->raw_len - len < 4u);

    t->surely_utf8 = t->surely_utf8 || (size_t)g_utf8_strlen(raw, (gssize)len) < len;
    if (!fits && !t->surely_utf8 && t->other[0] != '\0')
        return false; /* all of the piece is converted, as UTF-16 needs it */
    (void)memcpy(t->out + t->len, raw, len);
    t->len += len;
    raw_drop(t, len);
    return fits;
}

/* Converts the bytes from the other encoding.  False: it stopped at one that is not in it. */
static bool other_take(struct tl_text *t)
{
    char *from = (char *)t->raw;
    char *to = (char *)t->out + t->len;
    size_t left = t->raw_len;
    size_t room = sizeof t->out - t->len;
    const bool fits = iconv(t->converter, &from, &left, &to, &room) != SIZE_MAX || errno == E2BIG ||
                      (errno == EINVAL && !t->ended);

    t->len = sizeof t->out - room;
    raw_drop(t, t->raw_len - left);
    return fits;
}

/* Appends the bytes that were read to `out`, or names the line that is not text. */
static enum tl_status decode(struct tl_text *t)
{
    const size_t from = t->len;
    bool fits = t->converter == NULL && utf8_take(t);
    const uint8_t *zero;
    size_t stop;

    if (!fits && t->converter == NULL && !t->surely_utf8)
        t->converter = converter_open(t->other);
    if (t->converter != NULL)
        fits = other_take(t);
    zero = memchr(t->out + from, '\0', t->len - from);
    if (fits && zero == NULL)
        return TL_OK;
    stop = zero != NULL ? (size_t)(zero - t->out) : t->len;
    if (zero != NULL || (t->converter == NULL && t->raw[0] == '\0'))
        return t->lines == 0 && stop < 4u
                   ? tl_why_field(
                         t->why, TL_ERR_ENCODING, "encoding",
                         "it has NUL bytes, like UTF-16 without a byte order mark; save it "
                         "as UTF-8, or name its encoding")
                   : tl_why_set(t->why, TL_ERR_ENCODING,
                                "line %zu holds a NUL byte, so the file is not text or was damaged "
                                "in transit",
                                line_at(t, stop));
    if (t->surely_utf8)
        return tl_why_field(t->why, TL_ERR_ENCODING, t->marked ? NULL : "encoding",
                            "line %zu is not UTF-8, although the text before it is; correct that "
                            "line, or %s",
                            line_at(t, stop),
                            t->marked ? "export the file again" : "name the encoding of this file");
    return tl_why_field(t->why, TL_ERR_ENCODING, "encoding",
                        "line %zu is not %s; save the file as UTF-8, or name its encoding",
                        line_at(t, stop), tl_text_encoding(t));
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
    if (status == TL_OK)
        status = decode(t);
    if (status != TL_OK)
        return status;
    lines_settle(t, from, first);
    if (t->ended && t->raw_len == 0)
        end_settle(t);
    return TL_OK;
}

/* ---- the public part ---- */

static enum tl_status start(struct tl_text *t, const char *given)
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
    mark_obey(t);
    if (t->converter == NULL && !t->marked && given != NULL)
        person_obey(t, given);
    else if (t->converter == NULL)
        header_obey(t);
    return refill(t, true);
}

static enum tl_status text_open(struct tl_text **out, const char *path, const char *given,
                                const char *usual, struct tl_why *why)
{
    const char *named = given != NULL ? given : tl_encoding_named(usual);
    enum tl_status status = tl_encoding_check(named, why);
    struct tl_gz *gz;
    struct tl_text *t;

    *out = NULL;
    if (status != TL_OK)
        return status;
    status = tl_gz_open(&gz, path);
    if (status != TL_OK)
        return tl_why_set(why, status, "%s", strerror(errno));
    t = tl_mem_new(1, sizeof *t);
    t->gz = gz;
    t->why = why;
    TL_COPY(t->other, named != NULL ? named : "");
    status = start(t, given);
    if (status != TL_OK)
        tl_text_close(t);
    else
        *out = t;
    return status;
}

enum tl_status tl_text_open(struct tl_text **out, const char *path, const char *given,
                            const char *usual, struct tl_why *why)
{
    return text_open(out, path, tl_encoding_given(given), usual, why);
}

void tl_text_warn(const struct tl_text *text, const struct tl_listener *listener)
{
    if (text->overruled)
        tl_warn(listener, NULL,
                "the file looks like UTF-8, but is read as %s, as you asked; check its accented "
                "letters",
                text->other);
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

const char *tl_text_encoding(const struct tl_text *text)
{
    return text->converter != NULL ? text->other : "UTF-8";
}

void tl_text_close(struct tl_text *text)
{
    if (text == NULL)
        return;
    if (text->converter != NULL)
        (void)iconv_close(text->converter);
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
    /* A command also reads settings and templates, for which its --encoding is not meant. */
    enum tl_status status = text_open(&text, path, NULL, NULL, &own);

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
    return tl_why_field(why, status, own.field, "cannot read \"%s\": %s", path, own.text);
}

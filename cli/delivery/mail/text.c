/* Small tools for the text of email. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <strings.h>

void tl_mail_put(struct tl_mail_text *text, const void *bytes, size_t len)
{
    text->chars = tl_mem_grow(text->chars, &text->cap, text->len + len + 1u, 1);
    if (len > 0)
        memcpy(text->chars + text->len, bytes, len);
    text->len += len;
    text->chars[text->len] = '\0';
}

void tl_mail_add(struct tl_mail_text *text, const char *string)
{
    tl_mail_put(text, string, strlen(string));
}

static uint32_t printable(uint32_t c)
{
    static const uint16_t windows[32] = {
        0x20ac, 0xfffd, 0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
        0x2039, 0x0152, 0xfffd, 0x017d, 0xfffd, 0xfffd, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0xfffd, 0x017e, 0x0178};

    if (c >= 0x80 && c < 0xa0)
        return windows[c - 0x80];
    if (c == 0xa0 || c == 0x202f)
        return ' ';
    if (c > 0x10ffff || (c >= 0xd800 && c < 0xe000))
        return 0xfffd;
    return (c < ' ' && c != '\t' && c != '\n') || c == 0x7f || c == 0xfeff ? 0 : c;
}

void tl_mail_put_character(struct tl_mail_text *text, uint32_t character)
{
    static const uint8_t lead[] = {0, 0xc0, 0xe0, 0xf0};
    const uint32_t c = printable(character);
    const unsigned more = (c >= 0x80 ? 1u : 0u) + (c >= 0x800 ? 1u : 0u) + (c >= 0x10000 ? 1u : 0u);
    uint8_t bytes[4] = {(uint8_t)(lead[more] | c >> 6u * more)};

    for (unsigned i = 1; i <= more; i++)
        bytes[i] = (uint8_t)(0x80u | (c >> 6u * (more - i) & 0x3fu));
    tl_mail_put(text, bytes, c != 0 ? more + 1u : 0);
}

struct tl_bytes tl_mail_field(struct tl_bytes lines, const char *name)
{
    const size_t len = strlen(name);

    while (lines.len > 0) {
        struct tl_bytes line = tl_mail_line(&lines);

        if (line.len <= len || line.ptr[len] != ':' || !tl_mail_begins(line, name))
            continue;
        while (lines.len > 0 && tl_is_one_of(lines.ptr[0], " \t")) {
            const struct tl_bytes next = tl_mail_line(&lines);

            line.len = (size_t)(next.ptr - line.ptr) + next.len;
        }
        return tl_trimmed(tl_mail_after(line, len + 1u), TL_WHITESPACE, TL_WHITESPACE);
    }
    return tl_bytes("", 0);
}

struct tl_bytes tl_mail_line(struct tl_bytes *rest)
{
    const uint8_t *end = rest->len > 0 ? memchr(rest->ptr, '\n', rest->len) : NULL;
    struct tl_bytes line = tl_bytes(rest->ptr, end != NULL ? (size_t)(end - rest->ptr) : rest->len);

    *rest = tl_mail_after(*rest, line.len + 1u);
    if (line.len > 0 && line.ptr[line.len - 1u] == '\r')
        line.len--;
    return line;
}

static bool is_at(struct tl_bytes text, size_t offset, const char *word, size_t len)
{
    return len > 0 && offset + len <= text.len &&
           (text.ptr[offset] | 0x20) == ((uint8_t)word[0] | 0x20) &&
           strncasecmp((const char *)text.ptr + offset, word, len) == 0;
}

static size_t find(struct tl_bytes text, const char *word, size_t len)
{
    size_t offset = 0;

    while (offset < text.len && !is_at(text, offset, word, len))
        offset++;
    return offset;
}

size_t tl_mail_find(struct tl_bytes text, const char *word)
{
    return find(text, word, strlen(word));
}

enum place { ANYWHERE, START, END };

static bool any_at(struct tl_bytes text, const char *words, enum place place)
{
    while (*words != '\0') {
        const size_t len = strcspn(words, "|");

        if (len <= text.len &&
            (place == ANYWHERE ? find(text, words, len) < text.len
                               : is_at(text, place == START ? 0 : text.len - len, words, len)))
            return true;
        words += len + (words[len] == '|' ? 1u : 0u);
    }
    return false;
}

bool tl_mail_has(struct tl_bytes text, const char *words)
{
    return any_at(text, words, ANYWHERE);
}

bool tl_mail_begins(struct tl_bytes text, const char *words)
{
    return any_at(text, words, START);
}

bool tl_mail_ends(struct tl_bytes text, const char *words)
{
    return any_at(text, words, END);
}

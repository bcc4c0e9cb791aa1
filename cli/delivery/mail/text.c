/* Small tools for the text of email. */
#include "private.h"

#include "base/ascii.h"

#include <glib.h>
#include <strings.h>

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

void tl_mail_put_character(struct tl_draft *text, uint32_t character)
{
    const uint32_t c = printable(character);
    char bytes[6];

    tl_draft_put(text, bytes, c != 0 ? (size_t)g_unichar_to_utf8(c, bytes) : 0);
}

struct tl_bytes tl_mail_field(struct tl_bytes lines, const char *name)
{
    const size_t len = strlen(name);

    while (lines.len > 0) {
        struct tl_bytes line = tl_mail_line(&lines);

        if (line.len <= len || line.ptr[len] != ':' || !tl_text_begins(line, name))
            continue;
        while (lines.len > 0 && tl_is_one_of(lines.ptr[0], " \t")) {
            const struct tl_bytes next = tl_mail_line(&lines);

            line.len = (size_t)(next.ptr - line.ptr) + next.len;
        }
        return tl_trimmed(tl_text_after(line, len + 1u), TL_WHITESPACE, TL_WHITESPACE);
    }
    return tl_bytes("", 0);
}

struct tl_bytes tl_mail_line(struct tl_bytes *rest)
{
    const uint8_t *end = rest->len > 0 ? memchr(rest->ptr, '\n', rest->len) : NULL;
    struct tl_bytes line = tl_bytes(rest->ptr, end != NULL ? (size_t)(end - rest->ptr) : rest->len);

    *rest = tl_text_after(*rest, line.len + 1u);
    if (line.len > 0 && line.ptr[line.len - 1u] == '\r')
        line.len--;
    return line;
}

bool tl_mail_ends(struct tl_bytes text, const char *words)
{
    for (size_t len; *words != '\0'; words += len + (words[len] == '|')) {
        len = strcspn(words, "|");
        if (len > 0 && len <= text.len &&
            strncasecmp((const char *)text.ptr + text.len - len, words, len) == 0)
            return true;
    }
    return false;
}

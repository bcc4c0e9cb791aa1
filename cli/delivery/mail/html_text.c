/* Reduces HTML to lines.  What it does not understand stays in the text. */
#include "private.h"

#include "base/ascii.h"

#include "tl/basics.h"

struct page {
    struct tl_draft *out;
    uint64_t quotes; /* a bit for each open blockquote, the innermost lowest: it cites */
    bool in_line;
    bool gap;
    bool keeps_lines; /* inside <pre> */
};

static void end_line(struct page *page)
{
    tl_draft_add(page->out, "\n");
    page->in_line = false;
}

static void begin_word(struct page *page)
{
    if (!page->in_line && page->quotes != 0)
        tl_draft_add(page->out, "> ");
    else if (page->in_line && page->gap)
        tl_draft_add(page->out, " ");
    page->in_line = true;
    page->gap = false;
}

static bool is_name(struct tl_bytes name, const char *list)
{
    char word[16];

    if (name.len == 0 || name.len > 12)
        return false;
    TL_FORMAT(word, " %.*s ", (int)name.len, (const char *)name.ptr);
    return tl_text_has(tl_bytes_str(list), word);
}

/* Through the closing '>', which does not count inside a quoted value. */
static size_t tag_len(struct tl_bytes html)
{
    uint8_t quote = 0;

    for (size_t i = 1; i < html.len; i++)
        if (quote != 0)
            quote = html.ptr[i] == quote ? 0 : quote;
        else if (html.ptr[i] == '>')
            return i + 1u;
        else if (html.ptr[i - 1u] == '=' && tl_is_one_of(html.ptr[i], "\"'"))
            quote = html.ptr[i];
    return html.len;
}

/* Mail programs also indent a person's own words with a blockquote, but without these marks. */
static void note_quote(struct page *page, struct tl_bytes tag, bool closing)
{
    if (closing)
        page->quotes >>= 1;
    else
        page->quotes = page->quotes << 1 | (tl_text_has(tag, "cite|_quote|-quote") ? 1u : 0u);
}

static size_t take_tag(struct page *page, struct tl_bytes html)
{
    const struct tl_bytes tag = tl_bytes(html.ptr, tag_len(html));
    const bool closing = html.ptr[1] == '/';
    struct tl_bytes name = tl_bytes(html.ptr + (closing ? 2 : 1), 0);
    char end[16];

    while (name.ptr + name.len < tag.ptr + tag.len &&
           (tl_is_alpha(name.ptr[name.len]) || tl_is_digit(name.ptr[name.len])))
        name.len++;
    if (!closing && is_name(name, " style script title ") && !tl_mail_ends(tag, "/>")) {
        TL_FORMAT(end, "</%.*s", (int)name.len, (const char *)name.ptr);
        return tl_text_find(html, end);
    }
    if (is_name(name, " br ") ||
        (page->in_line && is_name(name, " p div tr li hr h1 h2 h3 h4 table pre blockquote ")))
        end_line(page);
    if (is_name(name, " blockquote "))
        note_quote(page, tag, closing);
    if (is_name(name, " pre "))
        page->keeps_lines = !closing;
    page->gap = page->gap || is_name(name, " td th ");
    return tag.len;
}

static uint32_t character_of(const char *name)
{
    static const struct {
        const char *name;
        uint32_t character;
    } known[] = {{"amp", '&'},      {"lt", '<'},       {"gt", '>'},       {"quot", '"'},
                 {"apos", '\''},    {"nbsp", ' '},     {"aacute", 0xe1},  {"eacute", 0xe9},
                 {"iacute", 0xed},  {"oacute", 0xf3},  {"uacute", 0xfa},  {"ntilde", 0xf1},
                 {"Aacute", 0xc1},  {"Eacute", 0xc9},  {"Iacute", 0xcd},  {"Oacute", 0xd3},
                 {"Uacute", 0xda},  {"Ntilde", 0xd1},  {"uuml", 0xfc},    {"iexcl", 0xa1},
                 {"iquest", 0xbf},  {"lsquo", 0x2018}, {"rsquo", 0x2019}, {"ldquo", 0x201c},
                 {"rdquo", 0x201d}, {"ndash", 0x2013}, {"mdash", 0x2014}, {"hellip", 0x2026},
                 {"euro", 0x20ac},  {"pound", 0xa3},   {"cent", 0xa2}};

    if (name[0] == '#') {
        const bool hex = (name[1] | 0x20) == 'x';
        char *end;
        const unsigned long number = strtoul(name + (hex ? 2 : 1), &end, hex ? 16 : 10);

        return *end == '\0' && number <= 0x10ffff ? (uint32_t)number : 0;
    }
    for (size_t i = 0; i < TL_COUNT(known); i++)
        if (strcmp(name, known[i].name) == 0)
            return known[i].character;
    return 0;
}

static size_t take_entity(struct page *page, struct tl_bytes html)
{
    char name[12];
    const uint8_t *end = memchr(html.ptr, ';', html.len < sizeof name ? html.len : sizeof name);
    const size_t len = end != NULL ? (size_t)(end - html.ptr) - 1u : 0;
    uint32_t character;

    memcpy(name, html.ptr + 1, len);
    name[len] = '\0';
    character = character_of(name);
    begin_word(page);
    tl_mail_put_character(page->out, character != 0 ? character : '&');
    return character != 0 ? len + 2u : 1u;
}

static size_t take(struct page *page, struct tl_bytes html)
{
    const uint8_t c = html.ptr[0];

    if (c == '<' && tl_text_begins(html, "<!--"))
        return tl_text_find(html, "-->") + 3u;
    if (c == '<' && html.len > 1 && (tl_is_alpha(html.ptr[1]) || tl_is_one_of(html.ptr[1], "/!?")))
        return take_tag(page, html);
    if (c == '&')
        return take_entity(page, html);
    if (c == '\n' && page->keeps_lines) {
        end_line(page);
    } else if (c <= ' ') {
        page->gap = true;
    } else {
        begin_word(page);
        tl_draft_put(page->out, &c, 1);
    }
    return 1;
}

void tl_html_text(struct tl_draft *out, struct tl_bytes html)
{
    struct page page = {.out = out};

    while (html.len > 0)
        html = tl_text_after(html, take(&page, html));
    end_line(&page);
}

/* Rewords a page while it is rendered, and then marks its amounts. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <glib.h>

/* In bytes: $12,700.00 and $1,270,000.00.  Headline figures make room for these. */
#define BIG_AMOUNT  10u
#define HUGE_AMOUNT 12u

/* ---- words ---- */

struct markup_renderer {
    enum tl_page_reader reader;
    struct tl_draft html;
    enum { IN_TEXT, IN_TAG, IN_LABEL } place; /* a label is an attribute that people read */
    bool in_code;
    bool marked;           /* the value that follows is a sentence of ours */
    struct tl_draft value; /* which comes in pieces */
};

static bool ends_with(const struct tl_draft *html, const char *end)
{
    return html->len >= strlen(end) &&
           memcmp(html->text + html->len - strlen(end), end, strlen(end)) == 0;
}

static void put_sign(struct markup_renderer *r, char sign)
{
    tl_draft_put(&r->html, &sign, 1);
    if (r->place != IN_TAG)
        r->place = IN_TAG;
    else if (sign == '>')
        r->place = IN_TEXT;
    else if (sign == '"' && ends_with(&r->html, "label=\""))
        r->place = IN_LABEL;
    else if (sign == 'e' && (ends_with(&r->html, "<code") || ends_with(&r->html, "</code")))
        r->in_code = ends_with(&r->html, "<code");
}

static void put_words(struct markup_renderer *r, const char *at, const char *end)
{
    while (at < end) {
        const char *stop = r->place == IN_TAG
                               ? at
                               : memchr(at, r->place == IN_TEXT ? '<' : '"', (size_t)(end - at));
        const size_t len = (size_t)((stop != NULL ? stop : end) - at);

        if (r->in_code)
            tl_draft_put(&r->html, at, len);
        else
            tl_vocabulary_put(&r->html, tl_bytes(at, len), r->reader, TL_WORDING_OURS);
        at += len;
        if (at < end)
            put_sign(r, *at++);
    }
}

static void end_value(struct markup_renderer *r)
{
    char *text = r->value.len > 0 ? tl_draft_take(&r->value) : NULL;

    if (text != NULL)
        tl_vocabulary_put(&r->html, tl_bytes_str(text), r->reader, TL_WORDING_MIXED);
    tl_mem_free(text);
}

static void write_piece(void *host, struct tl_bytes piece, bool is_data)
{
    struct markup_renderer *r = host;
    const char *text = (const char *)piece.ptr;

    if (piece.len == 0)
        return;
    if (is_data) {
        tl_draft_put(r->marked && r->reader != TL_AS_WRITTEN ? &r->value : &r->html, text,
                     piece.len);
        return;
    }
    end_value(r);
    r->marked = text[piece.len - 1u] == '~';
    if (r->reader != TL_AS_WRITTEN)
        put_words(r, text, text + piece.len - r->marked);
    else
        tl_draft_put(&r->html, text, piece.len - r->marked);
}

/* ---- amounts ---- */

static const char *after_sign(const char *at)
{
    static const char *const signs[] = {"− ", "+ ", "−", "-"};

    for (size_t i = 0; i < TL_COUNT(signs); i++)
        if (*at == signs[i][0] && strncmp(at, signs[i], strlen(signs[i])) == 0)
            return at + strlen(signs[i]);
    return at;
}

/* The length of $1,248.00 or 1,248.00 EUR with its sign, or 0.  A long row of digits is none. */
static size_t amount_at(const char *text)
{
    const char *at = after_sign(text);
    const bool dollars = *at == '$';
    const char *digits = at + dollars;

    at = digits;
    while (at - digits < 26 &&
           (tl_is_digit((uint8_t)*at) ||
            (at > digits && (*at == ',' || *at == '.') && tl_is_digit((uint8_t)at[1]))))
        at++;
    if (at == digits || tl_is_digit((uint8_t)*at))
        return 0;
    if (dollars)
        return (size_t)(at - text);
    return *at == ' ' && strspn(at + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == 3 &&
                   !g_ascii_isalnum(at[4])
               ? (size_t)(at + 4 - text)
               : 0;
}

/* Past the tag, or past all of an element that may not hold another.  Values are escaped, so every
 * < and > is the template's. */
static const char *after_tag(const char *at)
{
    static const char *const closed[][2] = {{"<title", "</title"},
                                            {"<textarea", "</textarea"},
                                            {"<select", "</select"},
                                            {"<datalist", "</datalist"},
                                            {"<text ", "</text"}};

    for (size_t i = 0; at != NULL && i < TL_COUNT(closed); i++)
        if (strncmp(at, closed[i][0], strlen(closed[i][0])) == 0)
            at = strstr(at, closed[i][1]);
    at = at != NULL ? strchr(at, '>') : NULL;
    return at != NULL ? at + 1 : NULL;
}

static char *with_amounts_marked(const char *html)
{
    struct tl_draft out = {0};
    const char *done = html;

    for (const char *at = html; at != NULL && *at != '\0';) {
        const size_t len = at > html && g_ascii_isalnum(at[-1]) ? 0 : amount_at(at);

        if (len == 0) {
            at = *at == '<' ? after_tag(at) : at + 1;
            continue;
        }
        tl_draft_put(&out, done, (size_t)(at - done));
        tl_draft_add(&out, len >= HUGE_AMOUNT  ? "<bdi class=\"huge\">"
                           : len >= BIG_AMOUNT ? "<bdi class=\"big\">"
                                               : "<bdi>");
        tl_draft_put(&out, at, len);
        tl_draft_add(&out, "</bdi>");
        done = at += len;
    }
    tl_draft_add(&out, done);
    return tl_draft_take(&out);
}

enum tl_status tl_page_render(const struct tl_template *template, const struct tl_json *data,
                              enum tl_page_reader reader, char **out, struct tl_why *why)
{
    struct markup_renderer r = {.reader = reader};
    const enum tl_status status =
        tl_template_stream(template, data, &(struct tl_template_writer){write_piece, &r}, why);
    char *html;

    end_value(&r);
    html = tl_draft_take(&r.html);
    if (status == TL_OK)
        *out = with_amounts_marked(html);
    tl_mem_free(html);
    return status;
}

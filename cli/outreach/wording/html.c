#include "private.h"

#include "base/mem.h"
#include "brand/brand.h"
#include "tl/check.h"

#include <strings.h>

#define BODY_POINTS 12 /* 16 pixels */
#define SPANS       "\"spans\": [{\"text\": \"\", \"bold\": true, \"link\": true, \"break\": true}]"
#define CELLS       "\"cells\": [{\"first\": true, \"last\": true, " SPANS "}]"

struct tl_json *tl_html_shape(void)
{
    static const char text[] =
        "{\"language\": \"\", \"subject\": \"\", \"sender\": \"\","
        "\"logo\": {\"width\": 1, \"height\": 1}, \"blocks\": [{"
        "\"heading\": true, \"paragraph\": true, \"small\": true, \"note\": true, \"list\": true,"
        "\"button\": true, \"table\": true, \"url\": \"\", \"large\": true, " SPANS
        ", \"items\": [{" SPANS "}],"
        "\"header\": {" CELLS "}, \"rows\": [{" CELLS "}], \"total\": {" CELLS "}}]}";
    struct tl_json *shape = tl_json_try(tl_bytes_str(text));

    TL_CHECK(shape != NULL);
    return shape;
}

static void add_span(struct tl_json *spans, struct tl_bytes text, const char *style)
{
    struct tl_json *span = TL_OBJECT(TL_BYTES("text", text));

    tl_json_set_flag(span, style, style != NULL);
    tl_json_add(spans, span);
}

/* Only the sender's own link becomes one: a customer's name never does. */
static void add_words(struct tl_json *spans, const char *text, const char *style, const char *link)
{
    const char *found = link != NULL && link[0] != '\0' ? strstr(text, link) : NULL;

    while (*text != '\0') {
        size_t len = strcspn(text, "\n");

        if (text == found) {
            len = strlen(link);
            add_span(spans, tl_bytes(text, len), "link");
        } else if (len == 0) {
            len = 1;
            add_span(spans, tl_bytes("", 0), "break");
        } else {
            len =
                found != NULL && found > text && found < text + len ? (size_t)(found - text) : len;
            add_span(spans, tl_bytes(text, len), style);
        }
        text += len;
    }
}

static struct tl_json *with_spans(const struct tl_json *text, const char *link)
{
    struct tl_json *holder = tl_json_object();
    struct tl_json *spans = tl_json_array();

    TL_EACH_ITEM (span, text) {
        const struct tl_json *bold = tl_json_get(span, "bold");

        add_words(spans, tl_json_chars(bold != NULL ? bold : span), bold != NULL ? "bold" : NULL,
                  link);
    }
    tl_json_set(holder, "spans", spans);
    return holder;
}

static struct tl_json *row_view(const struct tl_json *row)
{
    struct tl_json *view;
    struct tl_json *cells;

    if (row == NULL)
        return NULL;
    view = tl_json_object();
    cells = tl_json_array();
    for (size_t i = 0; i < tl_json_count(row); i++) {
        struct tl_json *cell = with_spans(tl_json_at(row, i), NULL);

        tl_json_set_flag(cell, "first", i == 0);
        tl_json_set_flag(cell, "last", i + 1u == tl_json_count(row));
        tl_json_add(cells, cell);
    }
    tl_json_set(view, "cells", cells);
    return view;
}

static struct tl_json *block_view(const struct tl_json *block, const char *link)
{
    const struct tl_json *parts = tl_json_get(block, tl_block_is(block, "list") ? "items" : "rows");
    struct tl_json *view = with_spans(tl_json_get(block, "text"), link);
    struct tl_json *list;

    tl_json_set_bool(view, tl_json_get_chars(block, "type"), true);
    if (tl_block_is(block, "button"))
        tl_json_set(view, "url", tl_json_keep(tl_json_get(block, "url")));
    tl_json_set_flag(view, "large", tl_json_get_int(block, "points") > BODY_POINTS);
    if (parts == NULL)
        return view;
    list = tl_json_array();
    TL_EACH_ITEM (part, parts)
        tl_json_add(list, tl_block_is(block, "list") ? with_spans(part, link) : row_view(part));
    tl_json_set(view, tl_block_is(block, "list") ? "items" : "rows", list);
    tl_json_set(view, "header", row_view(tl_json_get(block, "header")));
    tl_json_set(view, "total", row_view(tl_json_get(block, "total")));
    return view;
}

static struct tl_json *logo_view(const struct tl_logo *logo)
{
    const struct tl_logo_size size = tl_logo_fit(logo, (struct tl_logo_size){220, 60});

    return TL_OBJECT(TL_INT("width", size.width < 1 ? 1 : (int64_t)size.width),
                     TL_INT("height", size.height < 1 ? 1 : (int64_t)size.height));
}

static struct tl_json *view_of(const struct tl_html_email *email)
{
    struct tl_json *view = tl_json_object();
    struct tl_json *blocks = tl_json_array();

    TL_EACH_ITEM (block, email->blocks)
        tl_json_add(blocks, block_view(block, email->link));
    TL_SET(view, TL_STR("language", email->language), TL_STR("subject", email->subject),
           TL_STR("sender", email->sender));
    if (email->brand != NULL && email->brand->logo.png.len > 0)
        tl_json_set(view, "logo", logo_view(&email->brand->logo));
    tl_json_set(view, "blocks", blocks);
    return view;
}

struct html_painter {
    const struct tl_palette *palette;
    struct tl_draft html;
};

/* Gives how many bytes it has replaced. */
static size_t paint(struct html_painter *p, struct tl_bytes rest)
{
    const struct {
        const char *before;
        const char *standard;
        uint32_t color;
    } places[] = {{";color:", "#ffffff;font-weight:bold;text-decoration:none", p->palette->on_fill},
                  {"color:", "#2563c9", p->palette->ink},
                  {"", "#2563c9", p->palette->fill},
                  {"", "#8ab4f8", p->palette->dark_ink}};
    char code[8];

    for (size_t i = 0; i < TL_COUNT(places); i++) {
        const size_t before = strlen(places[i].before);
        const size_t len = strlen(places[i].standard);

        if (rest.len < before + len || memcmp(rest.ptr, places[i].before, before) != 0 ||
            memcmp(rest.ptr + before, places[i].standard, len) != 0)
            continue;
        TL_FORMAT(code, "#%06x", places[i].color & 0xffffffu);
        tl_draft_add(&p->html, places[i].before);
        tl_draft_add(&p->html, code);
        return before + strlen(code);
    }
    tl_draft_put(&p->html, rest.ptr, 1);
    return 1;
}

/* No value may stand in a style, and a member's copy of the template may be older than its color.
 */
static void write_piece(void *host, struct tl_bytes piece, bool is_data)
{
    struct html_painter *p = host;

    if (is_data)
        tl_draft_put(&p->html, piece.ptr, piece.len);
    else
        for (size_t at = 0; at < piece.len;)
            at += paint(p, tl_bytes(piece.ptr + at, piece.len - at));
}

enum tl_status tl_html_render(const struct tl_template *template, const struct tl_html_email *email,
                              char **out, struct tl_why *why)
{
    struct html_painter p = {
        .palette = email->brand != NULL && email->brand->has_color ? &email->brand->palette : NULL};
    struct tl_json *view = view_of(email);
    const enum tl_status status =
        p.palette == NULL ? tl_template_render(template, view, out, why)
                          : tl_template_stream(template, view,
                                               &(struct tl_template_writer){write_piece, &p}, why);

    tl_json_free(view);
    if (status == TL_OK && p.palette != NULL)
        *out = tl_draft_take(&p.html);
    tl_mem_free(p.html.text);
    return status;
}

static const char *past(const char *text, const char *end)
{
    const char *found = strstr(text, end);

    return found != NULL ? found + strlen(end) : text + strlen(text);
}

static const char *pass_tag(struct tl_draft *words, const char *tag)
{
    if (strncmp(tag, "<!--", 4) == 0)
        return past(tag, "-->");
    if (strncasecmp(tag, "<body", 5) == 0)
        words->len = 0;
    if (strncasecmp(tag, "<br", 3) == 0 || strncasecmp(tag, "<body", 5) == 0)
        tl_draft_add(words, " ");
    return past(tag, ">");
}

static const char *pass_entity(struct tl_draft *words, const char *at)
{
    static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};

    for (size_t i = 0; i < TL_COUNT(entities); i++)
        if (strncmp(at, entities[i], strlen(entities[i])) == 0) {
            tl_draft_put(words, &"&<>\"'"[i], 1);
            return at + strlen(entities[i]);
        }
    tl_draft_add(words, "&");
    return at + 1;
}

char *tl_html_words(const char *html)
{
    struct tl_draft words = {0};

    while (*html != '\0') {
        const size_t len = strcspn(html, "<&");

        tl_draft_put(&words, html, len);
        html += len;
        if (*html != '\0')
            html = *html == '<' ? pass_tag(&words, html) : pass_entity(&words, html);
    }
    return tl_draft_take(&words);
}


#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

struct markup_reader {
    const struct tl_markup_request *request;
    struct tl_markup *out;
    struct tl_bytes rest;
    struct tl_json *into;    /* the blocks of the page, or of a column */
    struct tl_json *columns; /* that are open */
    const char *fault;
};

/* ---- lines ---- */

static size_t length_until(struct tl_bytes text, uint8_t end)
{
    const uint8_t *found = text.len > 0 ? memchr(text.ptr, end, text.len) : NULL;

    return found != NULL ? (size_t)(found - text.ptr) : text.len;
}

/* Takes what stands before `end` off the text, and gives it without blanks around it. */
static struct tl_bytes take_until(struct tl_bytes *text, uint8_t end)
{
    const size_t len = length_until(*text, end);
    const size_t taken = len + (len < text->len);
    const struct tl_bytes part = tl_trimmed(tl_bytes(text->ptr, len), " ", " ");

    *text = tl_bytes(text->ptr + taken, text->len - taken);
    return part;
}

static struct tl_bytes after(struct tl_bytes line, size_t count)
{
    return tl_bytes(line.ptr + count, line.len - count);
}

/* The sign that begins the next line: ' ' for plain words, and 0 for an empty line. */
static uint8_t next_sign(const struct markup_reader *r)
{
    struct tl_bytes rest = r->rest;
    const struct tl_bytes line = take_until(&rest, '\n');

    if (line.len == 0)
        return 0;
    if (tl_is_one_of(line.ptr[0], "@|") ||
        (tl_is_one_of(line.ptr[0], "#->~=") && (line.len == 1 || line.ptr[1] == ' ')))
        return line.ptr[0];
    return ' ';
}

static struct tl_json *spans(struct markup_reader *r, struct tl_bytes marked)
{
    struct tl_json *text = tl_spans_read(marked);

    if (text == NULL)
        r->fault = "** begins bold type that does not end in the same paragraph";
    return text != NULL ? text : tl_json_array();
}

static struct tl_json *plain(struct markup_reader *r, struct tl_bytes marked)
{
    struct tl_json *text = spans(r, marked);
    struct tl_draft words = {0};

    tl_spans_plain(&words, text);
    tl_json_free(text);
    text = tl_json_str(tl_one_line(words.text));
    tl_mem_free(words.text);
    return text;
}

/* ---- blocks ---- */

static struct tl_json *add_block(struct markup_reader *r, const char *type)
{
    struct tl_json *block = TL_OBJECT(TL_STR("type", type));

    tl_json_add(r->into, block);
    return block;
}

/* A line and those that continue it, with its sign or without one. */
static struct tl_json *take_text(struct markup_reader *r, uint8_t sign)
{
    struct tl_draft joined = {0};
    struct tl_json *text;
    uint8_t next = sign;

    do {
        const struct tl_bytes line = after(take_until(&r->rest, '\n'), next != ' ');

        tl_draft_put(&joined, line.ptr, line.len);
        tl_draft_add(&joined, " ");
        next = next_sign(r);
    } while (sign != '#' && (next == ' ' || (next == sign && sign != '-')));
    text = spans(r, tl_bytes(joined.text, joined.len));
    tl_mem_free(joined.text);
    return text;
}

static void add_text(struct markup_reader *r, const char *type, uint8_t sign)
{
    struct tl_json *text = take_text(r, sign);

    if (tl_json_count(text) > 0)
        tl_json_set(add_block(r, type), "text", text);
    else
        tl_json_free(text);
}

static void add_list(struct markup_reader *r)
{
    struct tl_json *items = tl_json_array();

    while (next_sign(r) == '-')
        tl_json_add(items, take_text(r, '-'));
    tl_json_set(add_block(r, "list"), "items", items);
}

static struct tl_json *take_row(struct markup_reader *r, size_t *width)
{
    struct tl_bytes line = after(take_until(&r->rest, '\n'), 1);
    struct tl_json *cells = tl_json_array();

    while (line.len > 0)
        tl_json_add(cells, spans(r, take_until(&line, '|')));
    if (*width == 0)
        *width = tl_json_count(cells);
    if (tl_json_count(cells) != *width || *width == 0 || *width > TL_MARKUP_COLUMNS_MAX)
        r->fault = "the rows of a table must all have the same number of cells, from 1 to 8";
    return cells;
}

static bool next_is_header(const struct markup_reader *r)
{
    const struct tl_bytes line = tl_trimmed(r->rest, " ", "");

    return line.len > 1 && line.ptr[0] == '|' && line.ptr[1] == '|';
}

static void add_table(struct markup_reader *r)
{
    struct tl_json *table = add_block(r, "table");
    struct tl_json *rows = tl_json_array();
    size_t width = 0;

    if (next_is_header(r)) {
        (void)take_until(&r->rest, '|');
        tl_json_set(table, "header", take_row(r, &width));
    }
    while (next_sign(r) == '|' && !next_is_header(r))
        tl_json_add(rows, take_row(r, &width));
    tl_json_set(table, "rows", rows);
    if (next_sign(r) == '=')
        tl_json_set(table, "total", take_row(r, &width));
}

/* ---- directives ---- */

static void set_subject(struct markup_reader *r, struct tl_bytes words)
{
    struct tl_json *subject = plain(r, words);

    if (r->out->subject != NULL)
        r->fault = "@subject occurs twice";
    else
        r->out->subject = tl_mem_copy(tl_json_chars(subject), strlen(tl_json_chars(subject)));
    tl_json_free(subject);
}

static void add_contact(struct markup_reader *r, struct tl_bytes words)
{
    tl_json_add(r->out->contact, plain(r, words));
}

static void add_reference(struct markup_reader *r, struct tl_bytes words)
{
    struct tl_json *reference = TL_OBJECT(TL_TREE("label", plain(r, take_until(&words, '|'))));

    tl_json_set(reference, "value", plain(r, words));
    tl_json_add(r->out->references, reference);
}

static void add_button(struct markup_reader *r, struct tl_bytes words)
{
    struct tl_json *text = spans(r, take_until(&words, '|'));
    struct tl_json *url = plain(r, words);
    struct tl_json *block = add_block(r, r->request->buttons ? "button" : "paragraph");

    if (strncmp(tl_json_chars(url), "https://", 8) != 0 &&
        strncmp(tl_json_chars(url), "http://", 7) != 0)
        r->fault = "@button needs a label, a vertical bar and a link that begins with https://";
    tl_json_set(block, "text", text);
    if (r->request->buttons) {
        tl_json_set(block, "url", url);
        return;
    }
    tl_json_add(text, tl_json_str(": "));
    tl_json_add(text, url);
}

/* The lines below it continue its words. */
static void add_qr(struct markup_reader *r, struct tl_bytes words)
{
    struct tl_draft joined = {0};
    struct tl_json *block = add_block(r, r->request->qr != NULL ? "qr" : "paragraph");

    tl_draft_put(&joined, words.ptr, words.len);
    while (next_sign(r) == ' ') {
        words = take_until(&r->rest, '\n');
        tl_draft_add(&joined, " ");
        tl_draft_put(&joined, words.ptr, words.len);
    }
    tl_json_set(block, "text", spans(r, tl_bytes(joined.text, joined.len)));
    tl_json_set_given(block, "url", r->request->qr);
    tl_mem_free(joined.text);
}

static void begin_left(struct markup_reader *r, struct tl_bytes words)
{
    if (r->columns != NULL || words.len > 0 || r->request->buttons) {
        r->fault = "@left stands alone on its line, outside other columns, and not in an email";
        return;
    }
    r->columns = add_block(r, "columns");
    r->into = tl_json_array();
    tl_json_set(r->columns, "left", r->into);
}

static void begin_right(struct markup_reader *r, struct tl_bytes words)
{
    if (r->columns == NULL || tl_json_get(r->columns, "right") != NULL || words.len > 0) {
        r->fault = "@right stands alone on its line, once after @left";
        return;
    }
    r->into = tl_json_array();
    tl_json_set(r->columns, "right", r->into);
}

static void end_columns(struct markup_reader *r, struct tl_bytes words)
{
    if (tl_json_get(r->columns, "right") == NULL || words.len > 0)
        r->fault = "@end stands alone on its line, after @left and @right";
    r->columns = NULL;
    r->into = r->out->blocks;
}

static void add_form(struct markup_reader *r, struct tl_bytes words)
{
    if (r->request->form == NULL || r->columns != NULL || words.len > 0)
        r->fault = "@form stands alone on its line, outside columns, in a validation notice";
    else
        tl_json_add(r->into, tl_json_keep(r->request->form));
}

static void obey(struct markup_reader *r)
{
    static const struct {
        const char *name;
        void (*obey)(struct markup_reader *r, struct tl_bytes words);
    } directives[] = {
        {"@subject", set_subject}, {"@contact", add_contact}, {"@reference", add_reference},
        {"@button", add_button},   {"@left", begin_left},     {"@right", begin_right},
        {"@end", end_columns},     {"@form", add_form},       {"@qr", add_qr}};
    struct tl_bytes words = take_until(&r->rest, '\n');
    const struct tl_bytes name = take_until(&words, ' ');

    for (size_t i = 0; i < TL_COUNT(directives); i++)
        if (tl_bytes_eq(name, tl_bytes_str(directives[i].name))) {
            directives[i].obey(r, words);
            return;
        }
    r->fault = "a line begins with @, but not with @subject, @contact, @reference, @button, @left,"
               " @right, @end, @form or @qr";
}

static void read_block(struct markup_reader *r)
{
    const uint8_t sign = next_sign(r);

    if (sign == 0)
        (void)take_until(&r->rest, '\n');
    else if (sign == '@')
        obey(r);
    else if (sign == '|' || sign == '=')
        add_table(r);
    else if (sign == '-')
        add_list(r);
    else if (sign == '#' || sign == '>')
        add_text(r, sign == '#' ? "heading" : "note", sign);
    else
        add_text(r, sign == '~' ? "small" : "paragraph", sign);
}

enum tl_status tl_markup_render(struct tl_markup *out, const struct tl_markup_request *request,
                                struct tl_why *why)
{
    struct tl_draft marked = {0};
    const enum tl_status status =
        tl_template_stream(request->template, request->view,
                           &(struct tl_template_writer){tl_spans_write, &marked}, why);
    struct markup_reader r = {
        .request = request, .out = out, .rest = tl_bytes(marked.text, marked.len)};

    *out = (struct tl_markup){NULL, tl_json_array(), tl_json_array(), tl_json_array()};
    r.into = out->blocks;
    while (status == TL_OK && r.rest.len > 0 && r.fault == NULL)
        read_block(&r);
    tl_mem_free(marked.text);
    if (status != TL_OK)
        return TL_ERR_ENCODING;
    if (r.fault == NULL && r.columns != NULL)
        r.fault = "@left has no @end";
    if (r.fault == NULL)
        return TL_OK;
    return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" or a part that it includes: %s", request->file,
                      r.fault);
}

void tl_markup_free(struct tl_markup *markup)
{
    tl_mem_free(markup->subject);
    tl_json_free(markup->contact);
    tl_json_free(markup->references);
    tl_json_free(markup->blocks);
    *markup = (struct tl_markup){0};
}

#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

/* Control characters never pass, so they are free to stand for others. */
#define VALUE_MARK '\x01' /* before a value, so that it never begins a line */
#define DISGUISE   '\x02' /* and the following codes: a value's `disguised` characters */
#define VALUE_END  '\x06'
static const char disguised[] = "\n*|\\";

void tl_spans_write(void *host, struct tl_bytes piece, bool is_data)
{
    struct tl_draft *draft = host;
    size_t at;

    if (is_data && piece.len > 0)
        tl_draft_put(draft, &(char){VALUE_MARK}, 1);
    at = draft->len;
    tl_draft_put(draft, piece.ptr, piece.len);
    for (char *c = draft->text + at; c < draft->text + draft->len; c++) {
        if (is_data && (*c == '\n' || *c == '*' || *c == '|' || *c == '\\'))
            *c = (char)(DISGUISE + (strchr(disguised, *c) - disguised));
        else if (((uint8_t)*c < ' ' && *c != '\n') || *c == '\x7f')
            *c = ' ';
        else if ((uint8_t)c[0] == 0xc2 && (uint8_t)c[1] >= 0x80 && (uint8_t)c[1] < 0xa0)
            c[0] = c[1] = ' ';
    }
    if (is_data && piece.len > 0)
        tl_draft_put(draft, &(char){VALUE_END}, 1);
}

struct span_reader {
    struct tl_json *spans;
    char *text; /* of the span that is being read */
    size_t len;
    char last; /* of all spans */
    bool bold;
    bool space; /* one is owed before the next word */
};

static void end_span(struct span_reader *r)
{
    struct tl_json *span;

    if (r->len == 0)
        return;
    span = tl_json_text(tl_bytes(r->text, r->len));
    if (r->bold) {
        struct tl_json *words = span;

        span = TL_OBJECT(TL_TREE("bold", words));
    }
    tl_json_add(r->spans, span);
    r->len = 0;
}

static void put(struct span_reader *r, char c)
{
    if (r->space && c != '\n' && r->last != '\n')
        r->text[r->len++] = ' ';
    r->space = false;
    if (c != '\0')
        r->text[r->len++] = r->last = c;
}

/* As in "Acme Inc." at the end of a sentence.  An ellipsis stays. */
static bool doubles_period(const struct span_reader *r, struct tl_bytes marked, size_t i)
{
    return marked.ptr[i] == '.' && r->last == '.' && i > 0 && marked.ptr[i - 1u] == VALUE_END &&
           (i + 1u == marked.len || marked.ptr[i + 1u] != '.');
}

static void read_byte(struct span_reader *r, struct tl_bytes marked, size_t i)
{
    const char c = (char)marked.ptr[i];

    if (c == VALUE_MARK || c == VALUE_END)
        return;
    if (c == ' ')
        r->space = true;
    else if (c == '\\')
        put(r, '\n');
    else if (c >= DISGUISE && c < DISGUISE + 4)
        put(r, disguised[c - DISGUISE]);
    else if (!doubles_period(r, marked, i))
        put(r, c);
}

struct tl_json *tl_spans_read(struct tl_bytes marked)
{
    struct span_reader r = {
        .spans = tl_json_array(), .text = tl_mem_new(marked.len + 1u, 1), .last = '\n'};

    marked = tl_trimmed(marked, " ", " \\");
    for (size_t i = 0; i < marked.len; i++) {
        if (marked.ptr[i] != '*' || i + 1u == marked.len || marked.ptr[i + 1u] != '*') {
            read_byte(&r, marked, i);
            continue;
        }
        if (!r.bold)
            put(&r, '\0');
        end_span(&r);
        r.bold = !r.bold;
        i++;
    }
    end_span(&r);
    tl_mem_free(r.text);
    if (!r.bold)
        return r.spans;
    tl_json_free(r.spans);
    return NULL;
}

void tl_spans_plain(struct tl_draft *to, const struct tl_json *text)
{
    tl_draft_add(to, tl_json_chars(text) != NULL ? tl_json_chars(text) : "");
    TL_EACH_ITEM (span, text)
        tl_draft_add(to, tl_json_chars(tl_json_is_object(span) ? tl_json_get(span, "bold") : span));
}

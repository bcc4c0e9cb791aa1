/* Runs a loaded template over data. */
#include "private.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"

#include <strings.h>

struct run {
    const struct tl_template *t;
    const struct tl_template_writer *writer;
    struct tl_why *why;
    const struct tl_json *scope[TL_TEMPLATE_DEPTH_MAX + 1u];
    size_t bytes;
    size_t steps;
};

static void put(struct run *r, const char *text, size_t len, bool is_data)
{
    r->bytes += len;
    if (r->bytes <= TL_TEMPLATE_OUTPUT_MAX)
        r->writer->write(r->writer->host, tl_bytes(text, len), is_data);
}

static void put_html(struct run *r, const char *text)
{
    static const char signs[] = "&<>\"'";
    static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};

    for (;;) {
        const size_t plain = strcspn(text, signs);
        const char *entity;

        put(r, text, plain, true);
        if (text[plain] == '\0')
            return;
        entity = entities[strchr(signs, text[plain]) - signs];
        put(r, entity, strlen(entity), true);
        text += plain + 1u;
    }
}

/* RFC 3986, 2.3. */
static void put_url_part(struct run *r, const char *text)
{
    for (; *text != '\0'; text++) {
        const uint8_t c = (uint8_t)*text;
        const char code[3] = {'%', "0123456789ABCDEF"[c >> 4], "0123456789ABCDEF"[c & 15]};

        if (tl_is_digit(c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || tl_is_one_of(c, "-._~"))
            put(r, text, 1, true);
        else
            put(r, code, sizeof code, true);
    }
}

/* Browsers drop tabs and line ends from a URL, and read a backslash as a slash. */
static bool is_safe_url(const char *url)
{
    static const char *const starts[] = {"https://", "http://", "mailto:", "tel:", "#"};

    for (size_t i = 0; i < TL_COUNT(starts); i++)
        if (strncasecmp(url, starts[i], strlen(starts[i])) == 0)
            return true;
    return url[0] == '/' && !tl_is_one_of((uint8_t)url[1], "/\\\t\r\n");
}

static const struct tl_json *look_up(const struct run *r, const struct tl_template_op *op)
{
    const struct tl_json *value = r->scope[op->scope];
    const char *key = r->t->pool + op->keys;

    for (size_t i = 0; i < op->key_count; i++, key += strlen(key) + 1u)
        value = tl_json_get(value, key);
    return value;
}

static enum tl_status refuse(const struct run *r, const struct tl_template_op *op, const char *what)
{
    return tl_why_set(r->why, TL_ERR_USAGE, "\"%s\", line %zu: \"%s\" %s", r->t->pool + op->file,
                      op->line, r->t->pool + op->text, what);
}

static enum tl_status put_value(struct run *r, const struct tl_template_op *op)
{
    const struct tl_json *value = look_up(r, op);
    const char *text = tl_json_chars(value);
    char digits[24];
    int64_t number;

    if (tl_json_number(value, &number)) {
        TL_FORMAT(digits, "%" PRId64, number);
        text = digits;
    }
    if (text == NULL)
        return refuse(r, op, "has no value here; if it is optional, put it inside its own section");
    if (op->escape == TL_ESCAPE_URL_START && !is_safe_url(text))
        return refuse(r, op, "is not a web, email or phone link");
    if (op->escape == TL_ESCAPE_NONE)
        put(r, text, strlen(text), true);
    else if (op->escape == TL_ESCAPE_URL_PART)
        put_url_part(r, text);
    else
        put_html(r, text);
    return TL_OK;
}

/* How often a section shows. */
static size_t times(const struct tl_json *value)
{
    int64_t number;
    bool truth;

    if (tl_json_truth(value, &truth))
        return truth;
    if (tl_json_chars(value) != NULL)
        return tl_json_chars(value)[0] != '\0';
    if (tl_json_number(value, &number))
        return number != 0;
    return tl_json_is_object(value) ? 1 : tl_json_count(value);
}

static enum tl_status step(struct run *r, const struct tl_template_op *op)
{
    if (++r->steps <= TL_TEMPLATE_STEPS_MAX && r->bytes <= TL_TEMPLATE_OUTPUT_MAX)
        return TL_OK;
    return tl_why_set(
        r->why, TL_ERR_LIMIT, "\"%s\", line %zu: the result takes more than %u bytes or %u steps",
        r->t->pool + op->file, op->line, TL_TEMPLATE_OUTPUT_MAX, TL_TEMPLATE_STEPS_MAX);
}

static enum tl_status run_ops(struct run *r, size_t at, size_t end, size_t depth);

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static enum tl_status run_section(struct run *r, size_t at, size_t depth)
{
    const struct tl_template_op *op = &r->t->op[at];
    const struct tl_json *value = look_up(r, op);
    const size_t count = op->kind == TL_TEMPLATE_INVERTED ? times(value) == 0 : times(value);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++) {
        r->scope[depth + 1u] = tl_json_is_array(value) ? tl_json_at(value, i) : value;
        status = run_ops(r, at + 1u, op->end, depth + 1u);
        if (status == TL_OK)
            status = step(r, op);
    }
    return status;
}

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static enum tl_status run_ops(struct run *r, size_t at, size_t end, size_t depth)
{
    enum tl_status status = TL_OK;

    while (at < end && status == TL_OK) {
        const struct tl_template_op *op = &r->t->op[at];

        if (op->kind == TL_TEMPLATE_WORDS || op->kind == TL_TEMPLATE_SIGN)
            put(r, r->t->pool + op->text, op->len, op->kind == TL_TEMPLATE_SIGN);
        else if (op->kind == TL_TEMPLATE_VALUE)
            status = put_value(r, op);
        else
            status = run_section(r, at, depth);
        if (status == TL_OK)
            status = step(r, op);
        at = op->end != 0 ? op->end : at + 1u;
    }
    return status;
}

enum tl_status tl_template_stream(const struct tl_template *template, const struct tl_json *data,
                                  const struct tl_template_writer *writer, struct tl_why *why)
{
    struct run r = {.t = template, .writer = writer, .why = why, .scope = {data}};

    return run_ops(&r, 0, template->count, 0);
}

static void gather(void *host, struct tl_bytes piece, bool is_data)
{
    (void)is_data;
    tl_draft_put(host, piece.ptr, piece.len);
}

enum tl_status tl_template_render(const struct tl_template *template, const struct tl_json *data,
                                  char **out, struct tl_why *why)
{
    struct tl_draft g = {0};
    const enum tl_status status =
        tl_template_stream(template, data, &(struct tl_template_writer){gather, &g}, why);

    if (status == TL_OK)
        *out = tl_draft_take(&g);
    else
        tl_mem_free(g.text);
    return status;
}

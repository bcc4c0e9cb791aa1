/* Turns a template and its partials into operations, and binds every name to the data's shape. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <glib.h>
#include <stdarg.h>

#define NAME_BYTES 100u

struct section {
    size_t op;
    struct tl_html_place place;
};

struct template_loader {
    struct tl_template *t;
    const struct tl_template_config *config;
    struct tl_why *why;
    struct tl_html_place place;
    struct section open[TL_TEMPLATE_DEPTH_MAX];
    /* The shape of the data and of each open section's value; NULL for an inverted section. */
    const struct tl_json *scope[TL_TEMPLATE_DEPTH_MAX + 1u];
    size_t depth;
    size_t partials;
    size_t bytes;
    bool in_words; /* the last operation can take more words */
    size_t file;
    size_t line;
};

static enum tl_status fail(const struct template_loader *l, enum tl_status status,
                           const char *format, ...) TL_PRINTF(3, 4);

static enum tl_status fail(const struct template_loader *l, enum tl_status status,
                           const char *format, ...)
{
    char text[TL_WHY_MAX];
    va_list values;

    va_start(values, format);
    tl_shorten_list(text, sizeof text, format, values);
    va_end(values);
    return tl_why_set(l->why, status, "\"%s\", line %zu: %s", l->t->pool + l->file, l->line, text);
}

static size_t keep(struct tl_template *t, const void *text, size_t len)
{
    t->pool = tl_mem_grow(t->pool, &t->pool_cap, t->pool_len + len, 1);
    (void)memcpy(t->pool + t->pool_len, text, len);
    t->pool_len += len;
    return t->pool_len - len;
}

static struct tl_template_op *add_op(struct template_loader *l, enum tl_template_op_kind kind)
{
    struct tl_template *t = l->t;

    t->op = tl_mem_grow(t->op, &t->cap, t->count + 1u, sizeof *t->op);
    t->op[t->count] = (struct tl_template_op){
        .kind = kind, .text = t->pool_len, .file = l->file, .line = l->line};
    return &t->op[t->count++];
}

static void add_words(struct template_loader *l, struct tl_bytes words)
{
    if (!l->in_words)
        (void)add_op(l, TL_TEMPLATE_WORDS);
    l->t->op[l->t->count - 1u].len += words.len;
    (void)keep(l->t, words.ptr, words.len);
    tl_html_place_pass(&l->place, words);
    l->in_words = true;
}

static size_t scope_of(const struct template_loader *l, const char *key)
{
    size_t scope = l->depth;

    while (scope > 0 &&
           (key == NULL ? l->scope[scope] == NULL : tl_json_get(l->scope[scope], key) == NULL))
        scope--;
    return scope;
}

/* Gives the shape of the name's value, or NULL. */
static const struct tl_json *bind(struct template_loader *l, struct tl_template_op *op,
                                  const char *name)
{
    const size_t size = strlen(name) + 1u;
    const struct tl_json *shape;
    char *key;

    op->text = keep(l->t, name, size);
    op->keys = keep(l->t, name, size);
    key = l->t->pool + op->keys;
    for (size_t i = 0; i < size && strcmp(name, ".") != 0; i++)
        if (key[i] == '.' || key[i] == '\0') {
            key[i] = '\0';
            op->key_count++;
        }
    op->scope = scope_of(l, op->key_count > 0 ? key : NULL);
    shape = l->scope[op->scope];
    for (size_t i = 0; i < op->key_count; i++, key += strlen(key) + 1u)
        shape = tl_json_get(shape, key);
    return shape;
}

static enum tl_status add_value(struct template_loader *l, const char *name)
{
    struct tl_template_op *op = add_op(l, TL_TEMPLATE_VALUE);
    const struct tl_json *shape = bind(l, op, name);
    const char *where = NULL;
    int64_t number;

    if (shape == NULL)
        return fail(l, TL_ERR_ENCODING, "unknown name \"%s\"", name);
    if (tl_json_chars(shape) == NULL && !tl_json_number(shape, &number))
        return fail(l, TL_ERR_ENCODING, "\"%s\" is not text; use it as a section, {{#%s}}", name,
                    name);
    if (l->config->kind == TL_TEMPLATE_HTML)
        where = tl_html_place_value(&l->place, &op->escape);
    return where == NULL ? TL_OK : fail(l, TL_ERR_ENCODING, "\"%s\" cannot stand %s", name, where);
}

static enum tl_status open_section(struct template_loader *l, const char *name, bool inverted)
{
    const struct tl_json *shape =
        bind(l, add_op(l, inverted ? TL_TEMPLATE_INVERTED : TL_TEMPLATE_SECTION), name);

    if (shape == NULL)
        return fail(l, TL_ERR_ENCODING, "unknown name \"%s\"", name);
    if (l->depth == TL_TEMPLATE_DEPTH_MAX)
        return fail(l, TL_ERR_LIMIT, "sections are nested more than %u deep",
                    TL_TEMPLATE_DEPTH_MAX);
    if (tl_json_count(shape) > 0)
        shape = tl_json_at(shape, 0);
    l->open[l->depth++] = (struct section){l->t->count - 1u, l->place};
    l->scope[l->depth] = inverted ? NULL : shape;
    return TL_OK;
}

/* `floor` is the number of sections that other files opened. */
static enum tl_status close_section(struct template_loader *l, const char *name, size_t floor)
{
    struct tl_template_op *op;

    if (l->depth == floor)
        return fail(l, TL_ERR_ENCODING, "{{/%s}} closes no section", name);
    op = &l->t->op[l->open[--l->depth].op];
    op->end = l->t->count;
    if (strcmp(l->t->pool + op->text, name) != 0)
        return fail(l, TL_ERR_ENCODING, "{{/%s}} stands where {{/%s}} must close line %zu", name,
                    l->t->pool + op->text, op->line);
    if (l->config->kind == TL_TEMPLATE_HTML &&
        !tl_html_place_join(&l->place, &l->open[l->depth].place))
        return fail(l, TL_ERR_ENCODING,
                    "section \"%s\" must end in the tag or attribute where it begins", name);
    return TL_OK;
}

static enum tl_status load_source(struct template_loader *l,
                                  const struct tl_template_source *source);

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static enum tl_status add_partial(struct template_loader *l, const char *name, bool in_line)
{
    struct tl_template_source source = {0};
    const size_t file = l->file;
    enum tl_status status;

    if (l->config->partial == NULL || !l->config->partial(l->config->host, name, &source))
        return fail(l, TL_ERR_ENCODING, "there is no partial \"%s\"", name);
    if (l->partials == TL_TEMPLATE_DEPTH_MAX)
        return fail(l, TL_ERR_LIMIT, "partial \"%s\" includes itself, or is more than %u deep",
                    name, TL_TEMPLATE_DEPTH_MAX);
    l->bytes++;  /* an empty one takes time too */
    if (in_line) /* editors end every file with a line end */
        source.text = tl_trimmed(source.text, "", "\r\n");
    l->partials++;
    status = load_source(l, &source);
    l->partials--;
    l->file = file;
    l->in_words = false;
    return status;
}

static bool read_name(char name[NAME_BYTES + 1u], const struct tl_tag *tag)
{
    if (tag->text.len == 0 || tag->text.len > NAME_BYTES)
        return false;
    for (size_t i = 0; i < tag->text.len; i++) {
        const uint8_t c = tag->text.ptr[i];

        if (!tl_is_digit(c) && ((c | 0x20) < 'a' || (c | 0x20) > 'z') && !tl_is_one_of(c, "_-./"))
            return false;
        name[i] = (char)c;
    }
    name[tag->text.len] = '\0';
    return true;
}

/* {{"#"}} prints a sign as a value, so that it is never markup.  HTML has its entities. */
static bool add_sign(struct template_loader *l, const struct tl_tag *tag)
{
    const uint8_t *text = tag->text.ptr;

    if (l->config->kind != TL_TEMPLATE_TEXT || tag->sign != 0 || tag->text.len != 3 ||
        text[0] != '"' || text[2] != '"' || text[1] <= ' ' || text[1] >= 0x7f)
        return false;
    add_op(l, TL_TEMPLATE_SIGN)->len = 1;
    (void)keep(l->t, text + 1, 1);
    return true;
}

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static enum tl_status add_tag(struct template_loader *l, const struct tl_tag *tag, size_t floor)
{
    char name[NAME_BYTES + 1u];

    l->in_words = false;
    if (tag->kind == TL_TAG_UNCLOSED)
        return fail(l, TL_ERR_ENCODING, "{{ has no }}");
    if (tag->sign == '!' || add_sign(l, tag))
        return TL_OK;
    if (tl_is_one_of(tag->sign, "{&="))
        return fail(l, TL_ERR_ENCODING, "{{%c is not supported; write {{name}}", tag->sign);
    if (!read_name(name, tag))
        return fail(l, TL_ERR_ENCODING,
                    "a tag needs one name of at most %u letters, digits and underscores, then }}",
                    NAME_BYTES);
    if (tag->sign == '>')
        return add_partial(l, name, tag->in_line);
    if (tag->sign == '/')
        return close_section(l, name, floor);
    return tag->sign == 0 ? add_value(l, name) : open_section(l, name, tag->sign == '^');
}

static bool is_text(struct tl_bytes words)
{
    return g_utf8_validate_len((const char *)words.ptr, words.len, NULL);
}

/* NOLINTNEXTLINE(misc-no-recursion): at most TL_TEMPLATE_DEPTH_MAX deep */
static enum tl_status load_source(struct template_loader *l,
                                  const struct tl_template_source *source)
{
    struct tl_tags tags = {.source = source->text};
    const size_t floor = l->depth;
    enum tl_status status = TL_OK;

    l->file = keep(l->t, source->file, strlen(source->file) + 1u);
    l->line = 1;
    l->bytes += source->text.len;
    if (l->bytes > TL_TEMPLATE_BYTES_MAX)
        return fail(l, TL_ERR_LIMIT, "the template and its partials have more than %u bytes",
                    TL_TEMPLATE_BYTES_MAX);
    for (struct tl_tag tag = tl_tags_next(&tags); tag.kind != TL_TAG_END && status == TL_OK;
         tag = tl_tags_next(&tags)) {
        l->line = tag.line;
        if (tag.kind != TL_TAG_WORDS)
            status = add_tag(l, &tag, floor);
        else if (is_text(tag.text))
            add_words(l, tag.text);
        else
            status = fail(l, TL_ERR_ENCODING, "this is not text; save the file as UTF-8");
    }
    if (status != TL_OK || l->depth == floor)
        return status;
    l->line = l->t->op[l->open[l->depth - 1u].op].line;
    return fail(l, TL_ERR_ENCODING, "section \"%s\" is never closed",
                l->t->pool + l->t->op[l->open[l->depth - 1u].op].text);
}

enum tl_status tl_template_open(struct tl_template **out, const struct tl_template_source *source,
                                const struct tl_template_config *config, struct tl_why *why)
{
    struct template_loader l = {
        .t = tl_mem_new(1, sizeof *l.t), .config = config, .why = why, .scope = {config->shape}};
    const enum tl_status status = load_source(&l, source);

    if (status == TL_OK)
        *out = l.t;
    else
        tl_template_close(l.t);
    return status;
}

void tl_template_close(struct tl_template *template)
{
    if (template == NULL)
        return;
    tl_mem_free(template->op);
    tl_mem_free(template->pool);
    tl_mem_free(template);
}

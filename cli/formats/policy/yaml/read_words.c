/* Words, texts, lists and keys, as every part of a policy reads them. */
#include "compile.h"

#include "tl/codec.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void tl_compile_fail(struct compile *c, const struct tl_yaml_node *node, enum tl_status status,
                     const char *format, ...)
{
    char text[TL_WHY_MAX];
    va_list arguments;

    if (c->status != TL_OK)
        return;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    c->status = tl_yaml_fail(c->doc, node, status, c->why, "%s", text);
}

static bool can_read(const struct compile *c, const struct tl_yaml_node *node)
{
    return c->status == TL_OK && node != NULL;
}

bool tl_compile_is(struct compile *c, const struct tl_yaml_node *node, enum tl_yaml_kind kind)
{
    if (can_read(c, node))
        c->status = tl_yaml_kind_is(c->doc, node, kind, c->why);
    return can_read(c, node);
}

const struct tl_yaml_node *tl_compile_first(struct compile *c, const struct tl_yaml_node *node,
                                            enum tl_yaml_kind kind)
{
    return tl_compile_is(c, node, kind) ? node->first : NULL;
}

bool tl_compile_map(struct compile *c, const struct tl_yaml_node *map, const char *const keys[])
{
    if (can_read(c, map))
        c->status = tl_yaml_only(c->doc, map, keys, c->why);
    return can_read(c, map);
}

const struct tl_yaml_node *tl_compile_need(struct compile *c, const struct tl_yaml_node *map,
                                           const char *key)
{
    const struct tl_yaml_node *node = NULL;

    if (can_read(c, map))
        c->status = tl_yaml_need(c->doc, map, key, &node, c->why);
    return node;
}

bool tl_compile_has_room(struct compile *c, const struct tl_yaml_node *node, uint32_t count,
                         uint32_t most, const char *things)
{
    if (count == most)
        tl_compile_fail(c, node, TL_ERR_LIMIT, "a policy has at most %u %s", most, things);
    return count < most;
}

int64_t tl_compile_int(struct compile *c, const struct tl_yaml_node *node, int64_t least,
                       int64_t most, int64_t usual)
{
    int64_t value = 0;

    if (can_read(c, node))
        c->status = tl_yaml_int(c->doc, node, least, most, &value, c->why);
    return can_read(c, node) ? value : usual;
}

bool tl_compile_bool(struct compile *c, const struct tl_yaml_node *node, bool usual)
{
    bool value = false;

    if (can_read(c, node))
        c->status = tl_yaml_bool(c->doc, node, &value, c->why);
    return can_read(c, node) ? value : usual;
}

struct tl_bytes tl_compile_bytes(struct compile *c, const struct tl_yaml_node *node, size_t most)
{
    struct tl_bytes text = TL_BYTES_NONE;

    if (can_read(c, node))
        c->status = tl_yaml_str(c->doc, node, most, &text, c->why);
    return text;
}

int32_t tl_compile_date(struct compile *c, const struct tl_yaml_node *node, int32_t usual)
{
    const struct tl_bytes text = tl_compile_bytes(c, node, 10);
    int32_t day = usual;

    if (text.len > 0 && !tl_date_parse(text, &day))
        tl_compile_fail(c, node, TL_ERR_ENCODING, "\"%s\" is not a date; write it like 2021-11-30",
                        (const char *)text.ptr);
    return day;
}

/* Finds a word in a table.  `kind` begins the message that lists the table. */
static uint8_t find_word(struct compile *c, const struct tl_yaml_node *node, const char *kind,
                         struct tl_bytes word, const struct tl_names *names)
{
    char known[TL_WHY_MAX / 2] = "";
    uint8_t found = 0;
    size_t len = 0;

    if (tl_name_find(names, word, &found))
        return found;
    for (size_t i = 0; i < names->count && len < sizeof known; i++)
        if (names->at[i] != NULL)
            len += (size_t)snprintf(known + len, sizeof known - len, "%s%s", len == 0 ? "" : ", ",
                                    names->at[i]);
    tl_compile_fail(c, node, TL_ERR_ENCODING, "%s\"%.40s\" is not one of %s", kind,
                    (const char *)word.ptr, known);
    return 0;
}

uint8_t tl_compile_word(struct compile *c, const struct tl_yaml_node *node,
                        const struct tl_names *names, uint8_t usual)
{
    const struct tl_bytes word = tl_compile_bytes(c, node, TL_WHY_MAX);
    const uint8_t found = word.len > 0 ? find_word(c, node, "", word, names) : 0;

    return can_read(c, node) ? found : usual;
}

uint8_t tl_compile_key_word(struct compile *c, const struct tl_yaml_node *child,
                            const struct tl_names *names)
{
    return find_word(c, child, "key ", child->key, names);
}

void tl_compile_text(struct compile *c, const struct tl_yaml_node *node, char *out, size_t cap)
{
    const struct tl_bytes text = tl_compile_bytes(c, node, cap - 1);

    if (text.len == 0)
        return;
    if (!tl_utf8_ok(text))
        tl_compile_fail(c, node, TL_ERR_ENCODING, "\"%s\" must be one line of plain text",
                        (const char *)node->key.ptr);
    memset(out, 0, cap); /* it may have had a longer default */
    memcpy(out, text.ptr, text.len);
}

uint32_t tl_compile_head(struct compile *c, const char *key, char *name, size_t name_cap,
                         char *title, size_t title_cap)
{
    const struct tl_yaml_node *named = tl_compile_need(c, c->doc->root, key);
    const struct tl_yaml_node *titled = tl_compile_need(c, c->doc->root, "title");
    const struct tl_yaml_node *version = tl_compile_need(c, c->doc->root, "version");

    tl_compile_text(c, named, name, name_cap);
    tl_compile_text(c, titled, title, title_cap);
    return (uint32_t)tl_compile_int(c, version, 1, UINT32_MAX, 0);
}

bool tl_compile_hundredths(const char **at, int64_t *out)
{
    enum { DIGITS_MAX = 10 };
    const char *text = *at;
    size_t whole = strspn(text, "0123456789");
    size_t part = text[whole] == '.' ? strspn(text + whole + 1, "0123456789") : 0;

    if (whole == 0 || whole > DIGITS_MAX || part > 2)
        return false;
    *out = 0;
    for (size_t i = 0; i < whole; i++)
        *out = *out * 10 + (text[i] - '0');
    for (size_t i = 0; i < 2; i++)
        *out = *out * 10 + (i < part ? text[whole + 1 + i] - '0' : 0);
    *at = text + whole + (part == 0 ? 0 : 1 + part);
    return true;
}

/* A key is a text to YAML; read as a number it needs a node of its own. */
int64_t tl_compile_key_int(struct compile *c, const struct tl_yaml_node *child)
{
    struct tl_yaml_node key = {.kind = TL_YAML_SCALAR,
                               .line = child->key_line,
                               .column = child->key_column,
                               .key = child->key,
                               .text = child->key};

    return tl_compile_int(c, &key, 0, INT64_MAX, 0);
}

/* Whatever refers to a name finds the first element that has it. */
void tl_compile_new_name(struct compile *c, const struct tl_yaml_node *list,
                         const struct tl_yaml_node *element)
{
    const struct tl_yaml_node *name = tl_yaml_get(element, "name");

    for (const struct tl_yaml_node *at = list->first; name != NULL && at != element;
         at = at->next) {
        const struct tl_yaml_node *other = tl_yaml_get(at, "name");

        if (other != NULL && tl_bytes_eq(other->text, name->text))
            tl_compile_fail(c, name, TL_ERR_ENCODING,
                            "the name \"%s\" is used twice, first on line %u; rename one",
                            (const char *)name->text.ptr, (unsigned)other->line);
    }
}

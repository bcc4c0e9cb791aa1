/* Words, texts, lists and keys, as every part of a policy reads them. */
#include "compile.h"

#include "tl/codec.h"

#include <stdio.h>
#include <string.h>

void tl_words_list(const struct tl_names *names, char *out, size_t cap)
{
    size_t len = 0;

    out[0] = '\0';
    for (size_t i = 0; i < names->count && len < cap; i++) {
        int wrote;
        if (names->at[i] == NULL)
            continue;
        wrote = snprintf(out + len, cap - len, "%s%s", len == 0 ? "" : ", ", names->at[i]);
        len += wrote < 0 ? 0 : (size_t)wrote;
    }
}

enum tl_status tl_compile_word(const struct compile *c, const struct tl_yaml_node *node,
                               const struct tl_names *names, uint8_t *out)
{
    char known[TL_WHY_MAX / 2];
    struct tl_bytes word;
    const enum tl_status status = tl_yaml_str(c->doc, node, TL_WHY_MAX, &word, c->why);

    *out = 0;
    if (status != TL_OK || tl_name_find(names, word, out))
        return status;
    tl_words_list(names, known, sizeof known);
    return tl_yaml_fail(c->doc, node, TL_ERR_ENCODING, c->why, "\"%.40s\" is not one of %s",
                        (const char *)word.ptr, known);
}

enum tl_status tl_compile_text(const struct compile *c, const struct tl_yaml_node *node, char *out,
                               size_t cap)
{
    struct tl_bytes text;
    const enum tl_status status = tl_yaml_str(c->doc, node, cap - 1, &text, c->why);

    memset(out, 0, cap); /* it may have had a longer default */
    if (status != TL_OK)
        return status;
    if (!tl_utf8_ok(text))
        return tl_yaml_fail(c->doc, node, TL_ERR_ENCODING, c->why,
                            "\"%s\" must be one line of plain text", (const char *)node->key.ptr);
    memcpy(out, text.ptr, text.len);
    return TL_OK;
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
enum tl_status tl_compile_key_int(const struct compile *c, const struct tl_yaml_node *child,
                                  int64_t *out)
{
    struct tl_yaml_node key = {.kind = TL_YAML_SCALAR,
                               .line = child->key_line,
                               .column = child->key_column,
                               .key = child->key,
                               .text = child->key};

    return tl_yaml_int(c->doc, &key, 0, INT64_MAX, out, c->why);
}

/* Whatever refers to a name finds the first element that has it. */
static enum tl_status name_is_new(const struct compile *c, const struct tl_yaml_node *list,
                                  const struct tl_yaml_node *element)
{
    const struct tl_yaml_node *name = tl_yaml_get(element, "name");

    for (const struct tl_yaml_node *at = list->first; name != NULL && at != element;
         at = at->next) {
        const struct tl_yaml_node *other = tl_yaml_get(at, "name");

        if (other != NULL && tl_bytes_eq(other->text, name->text))
            return tl_yaml_fail(c->doc, name, TL_ERR_ENCODING, c->why,
                                "the name \"%s\" is used twice, first on line %u; rename one",
                                (const char *)name->text.ptr, (unsigned)other->line);
    }
    return TL_OK;
}

enum tl_status tl_compile_list(const struct compile *c, const struct tl_yaml_node *node,
                               const struct compile_list *list, uint8_t *count)
{
    const struct tl_yaml_node *element;
    enum tl_status status;

    if (node == NULL)
        return TL_OK;
    status = tl_yaml_kind_is(c->doc, node, TL_YAML_LIST, c->why);
    for (element = node->first; status == TL_OK && element != NULL; element = element->next) {
        if (*count == list->most)
            return tl_yaml_fail(c->doc, element, TL_ERR_LIMIT, c->why, "a policy has at most %u %s",
                                list->most, list->what);
        status = list->read(c, element, (*count)++);
        if (status == TL_OK)
            status = name_is_new(c, node, element);
    }
    return status;
}

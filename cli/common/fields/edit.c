/* Edits by lines, where the parser says that a key stands. */
#include "edit.h"

#include "base/mem.h"
#include "base/words.h"

#include "tl/yaml.h"

#include <stdlib.h>
#include <string.h>

void tl_fields_quote(FILE *to, const char *text)
{
    (void)fputc('"', to);
    for (struct tl_bytes rest = tl_bytes_str(text); rest.len > 0;) {
        const uint8_t *at = rest.ptr;
        const uint32_t letter = tl_word_next(&rest);

        if (letter == '"' || letter == '\\')
            (void)fprintf(to, "\\%c", (int)letter);
        else if (letter < ' ' || (letter >= 0x7f && letter < 0xa0) || letter == 0x2028 ||
                 letter == 0x2029)
            (void)fprintf(to, "\\u%04x", letter);
        else
            (void)fwrite(at, 1, (size_t)(rest.ptr - at), to);
    }
    (void)fputc('"', to);
}

/* ---- lines ---- */

static const char *line_after(const char *at)
{
    at += strcspn(at, "\n");
    return at + (*at == '\n');
}

static const char *line_at(const char *text, uint32_t number)
{
    while (number-- > 1)
        text = line_after(text);
    return text;
}

/* The parser also ends lines at characters other than \n, so its place can lie outside the line. */
static const char *value_at(const char *text, const struct tl_yaml_node *node)
{
    const char *line = line_at(text, node->line);
    const size_t len = strcspn(line, "\n");

    return line + (node->column - 1u < len ? node->column - 1u : len);
}

/* Where an entry ends.  Comments after it are not its own, but a block of text has no comments. */
static const char *entry_end(const char *text, const struct tl_yaml_node *node)
{
    const char *start = value_at(text, node);
    const bool block = node->quoted && (*start == '|' || *start == '>');
    const char *end = line_after(line_at(text, node->key_line));

    for (const char *at = end; *at != '\0'; at = line_after(at)) {
        const size_t in = strspn(at, " ");
        const bool inside = in >= node->key_column;

        if (at[in] == '\n' || at[in] == '\0' || (at[in] == '#' && !(block && inside)))
            continue;
        if (!inside && at[in] != '-')
            break;
        end = line_after(at);
    }
    return end;
}

/* The comment after a scalar on one line, with the spaces before it. */
static struct tl_bytes remark_of(const char *text, const struct tl_yaml_node *node)
{
    const char *end = entry_end(text, node);
    const char *at = value_at(text, node);
    const char quote = *at;

    if (end != line_after(line_at(text, node->key_line)) || node->kind != TL_YAML_SCALAR ||
        at >= end || node->text.len > (size_t)(end - at))
        return TL_BYTES_NONE;
    if (!node->quoted)
        at += node->text.len;
    for (bool open = node->quoted; open && ++at < end;) {
        const bool escaped = quote == '"' ? *at == '\\' : at[0] == '\'' && at[1] == '\'';

        open = escaped || *at != quote;
        at += (escaped || !open) && at + 1 < end;
    }
    if (at >= end || at[strspn(at, " \t")] != '#')
        return TL_BYTES_NONE;
    return tl_bytes(at, strcspn(at, "\n"));
}

/* A line "#  key: ...", from `at` on.  In a section, the search ends with its paragraph. */
static const char *example_of(const char *at, const char *key, size_t indent)
{
    for (; *at != '\0' && (indent == 0 || *at == '#' || *at == ' '); at = line_after(at)) {
        if (*at == '#' && strspn(at + 1, " ") == indent &&
            strncmp(at + 1 + indent, key, strlen(key)) == 0 && at[1 + indent + strlen(key)] == ':')
            return at;
    }
    return NULL;
}

/* ---- one edit ---- */

struct editing {
    const struct tl_fields_edit *edit;
    const char *text;
    const char *kept; /* the text before this is written */
    FILE *to;
};

/* Copies up to `from`, and leaves out the text from there to `end`. */
static void cut(struct editing *e, const char *from, const char *end)
{
    (void)fwrite(e->kept, 1, (size_t)(from - e->kept), e->to);
    if (from > e->kept && from[-1] != '\n')
        (void)fputc('\n', e->to);
    e->kept = end;
}

static void entry_write(FILE *to, size_t indent, const struct tl_fields_edit *entry,
                        struct tl_bytes remark)
{
    if (entry->value == NULL)
        return;
    (void)fprintf(to, "%*s%s: ", (int)indent, "", entry->key);
    if (entry->bare)
        (void)fputs(entry->value, to);
    else
        tl_fields_quote(to, entry->value);
    (void)fprintf(to, "%.*s\n", (int)remark.len, remark.len > 0 ? (const char *)remark.ptr : "");
}

static void replace(struct editing *e, const struct tl_yaml_node *node)
{
    const char *from = line_at(e->text, node->key_line);
    const char *end = entry_end(e->text, node);

    cut(e, from, end);
    entry_write(e->to, node->key_column - 1u, e->edit, remark_of(e->text, node));
}

static void insert(struct editing *e, const char *search_from, const char *otherwise, size_t indent)
{
    const char *example = example_of(search_from, e->edit->key, indent);

    cut(e, example != NULL ? example : otherwise,
        example != NULL ? line_after(example) : otherwise);
    entry_write(e->to, indent, e->edit, TL_BYTES_NONE);
}

static void section_add(struct editing *e)
{
    const char *example = example_of(e->text, e->edit->section, 0);
    const char *end = example != NULL ? line_after(example) : e->text + strlen(e->text);

    cut(e, example != NULL ? example : end, end);
    (void)fprintf(e->to, "%s:\n", e->edit->section);
    insert(e, end, end, 2);
}

/* A section in braces becomes one with a line for each key. */
static void section_unfold(struct editing *e, const struct tl_yaml_node *map)
{
    cut(e, line_at(e->text, map->key_line), entry_end(e->text, map));
    (void)fprintf(e->to, "%s:\n", e->edit->section);
    for (const struct tl_yaml_node *at = map->first; at != NULL; at = at->next) {
        char *key = tl_mem_copy((const char *)at->key.ptr, at->key.len);

        if (strcmp(key, e->edit->key) != 0 && at->kind == TL_YAML_SCALAR)
            entry_write(
                e->to, 2,
                &(struct tl_fields_edit){NULL, key, (const char *)at->text.ptr, !at->quoted},
                TL_BYTES_NONE);
        tl_mem_free(key);
    }
    entry_write(e->to, 2, e->edit, TL_BYTES_NONE);
}

static const struct tl_yaml_node *map_of(const struct tl_yaml_node *root,
                                         const struct tl_fields_edit *edit)
{
    return edit->section != NULL ? tl_yaml_get(root, edit->section) : root;
}

static void change(struct editing *e, const struct tl_yaml_node *root)
{
    const struct tl_yaml_node *map = map_of(root, e->edit);
    const struct tl_yaml_node *node = map != NULL ? tl_yaml_get(map, e->edit->key) : NULL;

    if (node == NULL && e->edit->value == NULL)
        return;
    if (map == NULL)
        section_add(e);
    else if (map != root && e->edit->value == NULL && map->count == 1)
        cut(e, line_at(e->text, map->key_line), entry_end(e->text, map));
    else if (map != root && (map->first == NULL || map->line == map->key_line))
        section_unfold(e, map);
    else if (node != NULL)
        replace(e, node);
    else if (map == root)
        insert(e, e->text, e->text + strlen(e->text), 0);
    else
        insert(e, line_after(line_at(e->text, map->key_line)), entry_end(e->text, map),
               map->first->key_column - 1u);
}

/* ---- reading it back ---- */

static const struct tl_yaml_node *past(const struct tl_yaml_node *node, const char *key)
{
    return node != NULL && key != NULL && tl_bytes_eq(node->key, tl_bytes_str(key)) ? node->next
                                                                                    : node;
}

/* Of two runs of siblings, without the key `but`. */
/* NOLINTNEXTLINE(misc-no-recursion): as deep as the parser allows */
static bool are_same(const struct tl_yaml_node *a, const struct tl_yaml_node *b, const char *but)
{
    for (a = past(a, but), b = past(b, but); a != NULL && b != NULL;
         a = past(a->next, but), b = past(b->next, but))
        if (a->kind != b->kind || !tl_bytes_eq(a->key, b->key) || !tl_bytes_eq(a->text, b->text) ||
            !are_same(a->first, b->first, NULL))
            return false;
    return a == b;
}

static bool only_that_differs(const struct tl_yaml_node *old, const struct tl_yaml_node *new,
                              const struct tl_fields_edit *edit)
{
    const struct tl_yaml_node *was = map_of(old, edit);
    const struct tl_yaml_node *is = map_of(new, edit);
    const struct tl_yaml_node *node = is != NULL ? tl_yaml_get(is, edit->key) : NULL;

    if (edit->value == NULL ? node != NULL
                            : node == NULL || !tl_bytes_eq(node->text, tl_bytes_str(edit->value)))
        return false;
    return (edit->section == NULL || are_same(old->first, new->first, edit->section)) &&
           are_same(was != NULL ? was->first : NULL, is != NULL ? is->first : NULL, edit->key);
}

static bool is_sound(const char *text, const struct tl_yaml_node *old,
                     const struct tl_fields_edit *edit)
{
    struct tl_yaml doc;
    struct tl_why ignored = {0};
    bool sound;

    if (tl_yaml_parse(&doc, "settings", tl_bytes_str(text), &ignored) != TL_OK)
        return false;
    sound = doc.root != NULL && only_that_differs(old, doc.root, edit);
    tl_yaml_free(&doc);
    return sound;
}

/* YAML counts more characters as line ends than the edit does, which would then miss its line. */
static bool has_plain_line_ends(const char *text)
{
    for (const char *at = strchr(text, '\r'); at != NULL; at = strchr(at + 1, '\r'))
        if (at[1] != '\n')
            return false;
    return strstr(text, "\xc2\x85") == NULL && strstr(text, "\xe2\x80\xa8") == NULL &&
           strstr(text, "\xe2\x80\xa9") == NULL;
}

enum tl_status tl_fields_edit(char **text, const struct tl_fields_edit *edit, struct tl_why *why)
{
    struct editing e = {edit, *text, *text, NULL};
    const struct tl_yaml_node *map;
    struct tl_yaml doc;
    char *out = NULL;
    size_t len = 0;
    bool sound;
    const enum tl_status status = tl_yaml_parse(&doc, "settings", tl_bytes_str(*text), why);

    if (status != TL_OK)
        return status;
    e.to = open_memstream(&out, &len);
    if (e.to == NULL)
        tl_mem_out();
    sound = doc.root != NULL && doc.root->kind == TL_YAML_MAP && has_plain_line_ends(*text);
    map = sound ? map_of(doc.root, edit) : NULL;
    sound = sound && (map == NULL || map->kind == TL_YAML_MAP);
    if (sound)
        change(&e, doc.root);
    (void)fputs(e.kept, e.to);
    if (fclose(e.to) != 0)
        tl_mem_out();
    sound = sound && is_sound(out, doc.root, edit);
    tl_yaml_free(&doc);
    if (sound) {
        tl_mem_free(*text);
        *text = tl_mem_copy(out, len);
    }
    free(out);
    return sound ? TL_OK
                 : tl_why_set(why, TL_ERR_ENCODING,
                              "cannot write '%s' into the settings: it must be UTF-8 text, and the "
                              "file must have one key on each line",
                              edit->key);
}

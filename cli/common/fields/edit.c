/* Edits by lines, where the parser says that a key stands. */
#include "edit.h"

#include "fields.h"

#include "base/mem.h"
#include "base/words.h"

#include "tl/yaml.h"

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

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the parser allows */
static void flow_write(FILE *to, const struct tl_yaml_node *node)
{
    const bool map = node->kind == TL_YAML_MAP;

    if (node->kind == TL_YAML_SCALAR) {
        const char *text = node->text.len > 0 ? (const char *)node->text.ptr : "";

        if (node->quoted || strpbrk(text, ",[]{}\n") != NULL)
            tl_fields_quote(to, text);
        else
            (void)fputs(text, to);
        return;
    }
    (void)fputc(map ? '{' : '[', to);
    for (const struct tl_yaml_node *at = node->first; at != NULL; at = at->next) {
        if (map)
            (void)fprintf(to, "%.*s: ", (int)at->key.len, (const char *)at->key.ptr);
        flow_write(to, at);
        (void)fputs(at->next != NULL ? ", " : "", to);
    }
    (void)fputc(map ? '}' : ']', to);
}

/* ---- lines ---- */

static const char *line_at(const char *text, uint32_t number)
{
    while (number-- > 1)
        text = tl_line_after(text);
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
    const char *end = tl_line_after(line_at(text, node->key_line));

    for (const char *at = end; *at != '\0'; at = tl_line_after(at)) {
        const size_t in = strspn(at, " ");
        const bool inside = in >= node->key_column;

        if (at[in] == '\n' || at[in] == '\0' || (at[in] == '#' && !(block && inside)))
            continue;
        if (!inside && at[in] != '-')
            break;
        end = tl_line_after(at);
    }
    return end;
}

/* The comment after a scalar on one line, with the spaces before it. */
static struct tl_bytes remark_of(const char *text, const struct tl_yaml_node *node)
{
    const char *end = entry_end(text, node);
    const char *at = value_at(text, node);
    const char quote = *at;

    if (end != tl_line_after(line_at(text, node->key_line)) || node->kind != TL_YAML_SCALAR ||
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
    for (; *at != '\0' && (indent == 0 || *at == '#' || *at == ' '); at = tl_line_after(at)) {
        if (*at == '#' && strspn(at + 1, " ") == indent &&
            strncmp(at + 1 + indent, key, strlen(key)) == 0 && at[1 + indent + strlen(key)] == ':')
            return at;
    }
    return NULL;
}

/* ---- one edit ---- */

struct field_edit {
    const struct tl_fields_edit *edit;
    const char *text;
    const char *kept; /* the text before this is written */
    FILE *to;
};

/* Copies up to `from`, and leaves out the text from there to `end`. */
static void cut(struct field_edit *e, const char *from, const char *end)
{
    (void)fwrite(e->kept, 1, (size_t)(from - e->kept), e->to);
    if (from > e->kept && from[-1] != '\n')
        (void)fputc('\n', e->to);
    e->kept = end;
}

static void value_write(FILE *to, const struct tl_fields_edit *entry)
{
    if (entry->bare)
        (void)fputs(entry->value, to);
    else
        tl_fields_quote(to, entry->value);
}

static void entry_write(FILE *to, size_t indent, const struct tl_fields_edit *entry,
                        struct tl_bytes remark)
{
    if (entry->value == NULL)
        return;
    (void)fprintf(to, "%*s%s: ", (int)indent, "", entry->key);
    value_write(to, entry);
    (void)fprintf(to, "%.*s\n", (int)remark.len, remark.len > 0 ? (const char *)remark.ptr : "");
}

static void replace(struct field_edit *e, const struct tl_yaml_node *node)
{
    const char *from = line_at(e->text, node->key_line);
    const char *end = entry_end(e->text, node);

    cut(e, from, end);
    entry_write(e->to, node->key_column - 1u, e->edit, remark_of(e->text, node));
}

static void insert(struct field_edit *e, const char *search_from, const char *otherwise,
                   size_t indent)
{
    const char *example = example_of(search_from, e->edit->key, indent);

    cut(e, example != NULL ? example : otherwise,
        example != NULL ? tl_line_after(example) : otherwise);
    entry_write(e->to, indent, e->edit, TL_BYTES_NONE);
}

static void section_add(struct field_edit *e)
{
    const char *example = example_of(e->text, e->edit->section, 0);
    const char *end = example != NULL ? tl_line_after(example) : e->text + strlen(e->text);

    cut(e, example != NULL ? example : end, end);
    (void)fprintf(e->to, "%s:\n", e->edit->section);
    insert(e, end, end, 2);
}

/* A section in braces becomes one with a line for each key. */
static void section_unfold(struct field_edit *e, const struct tl_yaml_node *map)
{
    cut(e, line_at(e->text, map->key_line), entry_end(e->text, map));
    (void)fprintf(e->to, "%s:\n", e->edit->section);
    for (const struct tl_yaml_node *at = map->first; at != NULL; at = at->next) {
        if (tl_bytes_eq(at->key, tl_bytes_str(e->edit->key)))
            continue;
        (void)fprintf(e->to, "  %.*s: ", (int)at->key.len, (const char *)at->key.ptr);
        flow_write(e->to, at);
        (void)fputc('\n', e->to);
    }
    entry_write(e->to, 2, e->edit, TL_BYTES_NONE);
}

/* The section may be there with nothing under it. */
static const struct tl_yaml_node *map_of(const struct tl_yaml_node *root,
                                         const struct tl_fields_edit *edit)
{
    const struct tl_yaml_node *map =
        edit->section != NULL ? tl_fields_at(root, edit->section) : root;

    return map != NULL ? map : tl_yaml_get(root, edit->section);
}

static void change(struct field_edit *e, const struct tl_yaml_node *root)
{
    const struct tl_yaml_node *map = map_of(root, e->edit);
    const struct tl_yaml_node *node = map != NULL ? tl_yaml_get(map, e->edit->key) : NULL;

    if (node == NULL && e->edit->value == NULL)
        return;
    if (map == NULL)
        section_add(e);
    else if (map != root && e->edit->value == NULL && node != NULL && map->count == 1)
        cut(e, line_at(e->text, map->key_line), entry_end(e->text, map));
    else if (map != root && (map->first == NULL || map->line == map->key_line))
        section_unfold(e, map);
    else if (node != NULL)
        replace(e, node);
    else if (map == root)
        insert(e, e->text, e->text + strlen(e->text), 0);
    else
        insert(e, tl_line_after(line_at(e->text, map->key_line)), entry_end(e->text, map),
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

static bool says(const struct tl_yaml_node *node, const struct tl_fields_edit *edit)
{
    struct tl_why ignored = {0};
    struct tl_yaml doc;
    bool same;

    if (node == NULL || edit->value == NULL)
        return node == NULL && edit->value == NULL;
    if (!edit->bare || node->kind == TL_YAML_SCALAR)
        return tl_bytes_eq(node->text, tl_bytes_str(edit->value));
    if (tl_yaml_parse(&doc, "value", tl_bytes_str(edit->value), &ignored) != TL_OK)
        return false;
    same = doc.root != NULL && are_same(doc.root->first, node->first, NULL);
    tl_yaml_free(&doc);
    return same;
}

static const struct tl_yaml_node *first_of(const struct tl_yaml_node *node)
{
    return node != NULL ? node->first : NULL;
}

static bool only_that_differs(const struct tl_yaml_node *was, const struct tl_yaml_node *is,
                              const struct tl_fields_edit *edit)
{
    bool same = true;

    for (const char *at = edit->section != NULL ? edit->section : ""; *at != '\0' && same;) {
        char *name = tl_mem_copy(at, strcspn(at, "."));

        same = are_same(first_of(was), first_of(is), name);
        was = tl_fields_at(was, name);
        is = tl_fields_at(is, name);
        at += strlen(name) + (at[strlen(name)] == '.');
        tl_mem_free(name);
    }
    return same && says(tl_fields_at(is, edit->key), edit) &&
           are_same(first_of(was), first_of(is), edit->key);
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

static enum tl_status lines_edit(char **text, const struct tl_fields_edit *edit, struct tl_why *why)
{
    struct field_edit e = {edit, *text, *text, NULL};
    const struct tl_yaml_node *map;
    struct tl_yaml doc;
    char *out = NULL;
    size_t len = 0;
    bool sound;
    const enum tl_status status = tl_yaml_parse(&doc, "settings", tl_bytes_str(*text), why);

    if (status != TL_OK)
        return status;
    e.to = tl_mem_stream(&out, &len);
    sound = doc.root != NULL && doc.root->kind == TL_YAML_MAP && has_plain_line_ends(*text);
    map = sound ? map_of(doc.root, edit) : NULL;
    sound = sound && (map == NULL || map->kind == TL_YAML_MAP || tl_fields_at(map, "") == NULL);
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

/* ---- a section within a section ---- */

/* The caller's text (free) of the map in braces, after the edit.  NULL: it has no key left. */
static char *braces_of(const struct tl_yaml_node *map, const struct tl_fields_edit *edit)
{
    const char *before = "{";
    char *text = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&text, &len);

    for (const struct tl_yaml_node *at = first_of(map); at != NULL; at = at->next) {
        if (tl_bytes_eq(at->key, tl_bytes_str(edit->key)))
            continue;
        (void)fprintf(to, "%s%.*s: ", before, (int)at->key.len, (const char *)at->key.ptr);
        flow_write(to, at);
        before = ", ";
    }
    if (edit->value != NULL) {
        (void)fprintf(to, "%s%s: ", before, edit->key);
        value_write(to, edit);
    }
    if (fputc('}', to) < 0 || fclose(to) != 0)
        tl_mem_out();
    if (len > 1)
        return text;
    free(text);
    return NULL;
}

/* One that is new or in braces is written whole, as a value of the section around it. */
/* NOLINTNEXTLINE(misc-no-recursion): once for each dot of the section */
enum tl_status tl_fields_edit(char **text, const struct tl_fields_edit *edit, struct tl_why *why)
{
    const char *dot = edit->section != NULL ? strrchr(edit->section, '.') : NULL;
    const struct tl_yaml_node *map;
    struct tl_yaml doc;
    char *outer;
    char *braces;
    bool whole;
    enum tl_status status;

    if (dot == NULL)
        return lines_edit(text, edit, why);
    status = tl_yaml_parse(&doc, "settings", tl_bytes_str(*text), why);
    if (status != TL_OK)
        return status;
    map = tl_fields_at(doc.root, edit->section);
    whole = map == NULL || (map->kind == TL_YAML_MAP && map->line == map->key_line);
    braces = whole ? braces_of(map, edit) : NULL;
    tl_yaml_free(&doc);
    outer = tl_mem_copy(edit->section, (size_t)(dot - edit->section));
    status = whole
                 ? tl_fields_edit(text, &(struct tl_fields_edit){outer, dot + 1, braces, true}, why)
                 : lines_edit(text, edit, why);
    tl_mem_free(outer);
    free(braces);
    return status;
}

/* Reads typed values from the sender's YAML file. */
#include "fields.h"

#include "intake/yaml_file.h"

#include <errno.h>
#include <stdarg.h>
#include <unistd.h>

#define TEXT_BYTES_MAX   2000u
#define SECRET_BYTES_MAX 4096u
#define BOM              "\xef\xbb\xbf"

static enum tl_status begin(struct tl_fields *fields, enum tl_status status, struct tl_why *why)
{
    if (status != TL_OK)
        return status;
    fields->kept = tl_json_array();
    status = tl_yaml_kind_is(&fields->doc, fields->doc.root, TL_YAML_MAP, why);
    if (status != TL_OK)
        tl_fields_close(fields);
    return status;
}

enum tl_status tl_fields_open(struct tl_fields *fields, const char *path, struct tl_why *why)
{
    const char *slash = strrchr(path, '/');
    char here[TL_PATH_MAX] = "";
    int len;

    *fields = (struct tl_fields){.status = TL_OK};
    if (path[0] != '/' && getcwd(here, sizeof here) == NULL)
        return tl_why_set(why, TL_ERR_IO, "cannot find the current folder: %s", strerror(errno));
    len = snprintf(fields->folder, sizeof fields->folder, "%s%s%.*s", here,
                   path[0] != '/' && slash != NULL ? "/" : "",
                   slash != NULL ? (int)(slash - path) : 0, path);
    if (len < 0 || (size_t)len >= sizeof fields->folder)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", path);
    return begin(fields, tl_yaml_file(&fields->doc, path, why), why);
}

enum tl_status tl_fields_parse(struct tl_fields *fields, struct tl_bytes text, const char *folder,
                               struct tl_why *why)
{
    *fields = (struct tl_fields){.status = TL_OK};
    TL_COPY(fields->folder, folder);
    return begin(fields, tl_yaml_parse(&fields->doc, "send.yaml", text, why), why);
}

void tl_fields_close(struct tl_fields *fields)
{
    if (fields->kept != NULL)
        tl_yaml_free(&fields->doc);
    tl_json_free(fields->kept);
    fields->kept = NULL;
}

void tl_fields_fail(struct tl_fields *fields, const struct tl_yaml_node *node, const char *format,
                    ...)
{
    char text[TL_WHY_MAX];
    va_list args;

    if (fields->status != TL_OK)
        return;
    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    fields->status = tl_yaml_fail(&fields->doc, node, TL_ERR_ENCODING, &fields->why, "%s", text);
}

/* A single value that is blank stays an error: without its test address, the sender would write to
 * the debtors. */
static const struct tl_yaml_node *value_of(const struct tl_fields *fields,
                                           const struct tl_yaml_node *map, const char *key)
{
    return fields->status == TL_OK ? tl_yaml_get(map, key) : NULL;
}

/* A section or a list with nothing under it counts as left out. */
static const struct tl_yaml_node *unless_blank(const struct tl_yaml_node *node)
{
    return node != NULL && node->kind == TL_YAML_SCALAR && !node->quoted && node->text.len == 0
               ? NULL
               : node;
}

const struct tl_yaml_node *tl_fields_node(const struct tl_fields *fields,
                                          const struct tl_yaml_node *map, const char *key)
{
    return unless_blank(value_of(fields, map, key));
}

const struct tl_yaml_node *tl_fields_at(const struct tl_yaml_node *root, const char *path)
{
    while (root != NULL && *path != '\0') {
        const struct tl_bytes key = tl_bytes(path, strcspn(path, "."));

        root = root->kind == TL_YAML_MAP ? root->first : NULL;
        while (root != NULL && !tl_bytes_eq(root->key, key))
            root = root->next;
        path += key.len + (path[key.len] == '.');
    }
    return unless_blank(root);
}

void tl_fields_need(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key)
{
    const struct tl_yaml_node *node;

    if (fields->status != TL_OK || map == NULL)
        return;
    fields->status = tl_yaml_need(&fields->doc, map, key, &node, &fields->why);
    if (unless_blank(node) == NULL)
        tl_fields_fail(fields, node, "\"%s\" is empty; give it a value", key);
}

const struct tl_yaml_node *tl_fields_map(struct tl_fields *fields, const struct tl_yaml_node *map,
                                         const char *key, const char *const keys[])
{
    const struct tl_yaml_node *node = tl_fields_node(fields, map, key);

    if (node == NULL)
        return NULL;
    fields->status = tl_yaml_kind_is(&fields->doc, node, TL_YAML_MAP, &fields->why);
    if (fields->status == TL_OK)
        fields->status = tl_yaml_only(&fields->doc, node, keys, &fields->why);
    return fields->status == TL_OK ? node : NULL;
}

static const char *keep(struct tl_fields *fields, struct tl_bytes text)
{
    struct tl_json *copy = tl_json_text(text);

    tl_json_add(fields->kept, copy);
    return tl_json_chars(copy);
}

static void read_text(struct tl_fields *fields, const struct tl_yaml_node *node, bool lines,
                      const char **out)
{
    struct tl_bytes text;

    if (node == NULL)
        return;
    fields->status = tl_yaml_str(&fields->doc, node, TEXT_BYTES_MAX, &text, &fields->why);
    if (fields->status != TL_OK)
        return;
    while (text.len > 1 && text.ptr[text.len - 1u] == '\n')
        text.len--;
    for (size_t i = 0; i < text.len; i++)
        if ((text.ptr[i] < ' ' || text.ptr[i] == 0x7f) && !(lines && text.ptr[i] == '\n'))
            tl_fields_fail(fields, node, "'%.*s' must be %s without control characters",
                           (int)node->key.len, (const char *)node->key.ptr,
                           lines ? "text" : "one line");
    if (fields->status == TL_OK)
        *out = keep(fields, text);
}

void tl_fields_text(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char **out)
{
    read_text(fields, value_of(fields, map, key), false, out);
}

void tl_fields_lines(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                     const char **out)
{
    read_text(fields, value_of(fields, map, key), true, out);
}

void tl_fields_path(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char **out)
{
    char path[TL_PATH_MAX];

    tl_fields_text(fields, map, key, out);
    if (fields->status != TL_OK || *out == NULL || (*out)[0] == '/')
        return;
    if (tl_path_join(path, sizeof path, fields->folder, *out))
        *out = keep(fields, tl_bytes_str(path));
    else
        tl_fields_fail(fields, fields->doc.root, "the path of '%s' is too long", key);
}

void tl_fields_flag(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    bool *out)
{
    const struct tl_yaml_node *node = value_of(fields, map, key);

    if (node != NULL)
        fields->status = tl_yaml_bool(&fields->doc, node, out, &fields->why);
}

void tl_fields_number(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                      struct tl_field_range range, uint32_t *out)
{
    const struct tl_yaml_node *node = value_of(fields, map, key);
    int64_t value = 0;

    if (node == NULL)
        return;
    fields->status = tl_yaml_int(&fields->doc, node, range.min, range.max, &value, &fields->why);
    if (fields->status == TL_OK)
        *out = (uint32_t)value;
}

void tl_fields_word(struct tl_fields *fields, const struct tl_yaml_node *map, const char *key,
                    const char *const words[], uint32_t *out)
{
    const char *word = NULL;
    char all[200] = "";

    tl_fields_text(fields, map, key, &word);
    if (word == NULL)
        return;
    for (uint32_t i = 0; words[i] != NULL; i++) {
        if (strcmp(word, words[i]) == 0) {
            *out = i;
            return;
        }
        tl_shorten_more(all, sizeof all, "%s%s", i > 0 ? ", " : "", words[i]);
    }
    tl_fields_fail(fields, tl_yaml_get(map, key), "'%s' must be one of: %s", key, all);
}

enum tl_status tl_secret_read(const char *path, struct tl_file_bytes *out, struct tl_why *why)
{
    const enum tl_status status = tl_file_read_secret(path, SECRET_BYTES_MAX, out, why);

    if (status != TL_OK)
        return status;
    if (strncmp(out->text, BOM, strlen(BOM)) == 0) {
        out->len -= strlen(BOM);
        (void)memmove(out->text, out->text + strlen(BOM), out->len + 1u);
        tl_wipe(out->text + out->len, strlen(BOM));
    }
    while (out->len > 0 && (out->text[out->len - 1u] == '\n' || out->text[out->len - 1u] == '\r'))
        out->text[--out->len] = '\0';
    if (out->len > 0 && strcspn(out->text, "\r\n") == out->len)
        return TL_OK;
    tl_file_bytes_free(out);
    return tl_why_set(why, TL_ERR_ENCODING, "'%s' must hold the secret alone, on one line", path);
}

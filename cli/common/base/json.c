/* Wraps jansson: values are made, read, parsed and printed here and nowhere else. */
#include "tl/json.h"

#include "json_raw.h"
#include "mem.h"

#include "tl/base64.h"
#include "tl/entry.h"
#include "tl/input_limits.h"

#include <jansson.h>

/* struct tl_json is jansson's json_t under a name of ours. */
static struct tl_json *ours(json_t *value)
{
    if (value == NULL)
        tl_mem_out();
    return (struct tl_json *)(void *)value;
}

static json_t *theirs(struct tl_json *value)
{
    return (json_t *)(void *)value;
}

static const json_t *peek(const struct tl_json *value)
{
    return (const json_t *)(const void *)value;
}

struct tl_json *tl_json_object(void)
{
    return ours(json_object());
}

struct tl_json *tl_json_array(void)
{
    return ours(json_array());
}

struct tl_json *tl_json_str(const char *text)
{
    return tl_json_text(tl_bytes(text, strlen(text)));
}

struct tl_json *tl_json_text(struct tl_bytes text)
{
    json_t *value = json_stringn(text.len > 0 ? (const char *)text.ptr : "", text.len);

    /* Bytes from a foreign file need not be UTF-8; show them as hex then. */
    return value != NULL ? ours(value) : tl_json_hex(text);
}

struct tl_json *tl_json_raw(const char *text)
{
    return ours(json_string_nocheck(text));
}

struct tl_json *tl_json_int(int64_t value)
{
    return ours(json_integer(value));
}

struct tl_json *tl_json_bool(bool value)
{
    return ours(json_boolean(value));
}

struct tl_json *tl_json_null(void)
{
    return ours(json_null());
}

struct tl_json *tl_json_hex(struct tl_bytes bytes)
{
    char *text = tl_mem_new(2u * bytes.len + 1u, 1);
    struct tl_json *value;

    tl_hex(text, bytes);
    value = ours(json_string(text));
    tl_mem_free(text);
    return value;
}

void tl_json_free(struct tl_json *value)
{
    json_decref(theirs(value));
}

struct tl_json *tl_json_keep(const struct tl_json *value)
{
    return value != NULL ? ours(json_incref(theirs((struct tl_json *)(uintptr_t)value))) : NULL;
}

void tl_json_set(struct tl_json *object, const char *key, struct tl_json *take)
{
    if (take != NULL && json_object_set_new(theirs(object), key, theirs(take)) != 0)
        tl_mem_out();
}

void tl_json_set_str(struct tl_json *object, const char *key, const char *text)
{
    tl_json_set(object, key, tl_json_str(text));
}

void tl_json_set_int(struct tl_json *object, const char *key, int64_t value)
{
    tl_json_set(object, key, tl_json_int(value));
}

void tl_json_set_bool(struct tl_json *object, const char *key, bool value)
{
    tl_json_set(object, key, tl_json_bool(value));
}

struct tl_json *tl_json_filled(const char *text)
{
    return text != NULL && text[0] != '\0' ? tl_json_str(text) : NULL;
}

void tl_json_set_filled(struct tl_json *object, const char *key, const char *text)
{
    tl_json_set(object, key, tl_json_filled(text));
}

void tl_json_set_flag(struct tl_json *object, const char *key, bool value)
{
    tl_json_set(object, key, value ? tl_json_bool(true) : NULL);
}

struct tl_json *tl_json_day(int32_t day)
{
    return day != TL_DATE_NONE ? tl_json_str(TL_DATE(day)) : NULL;
}

void tl_json_set_day(struct tl_json *object, const char *key, int32_t day)
{
    tl_json_set(object, key, tl_json_day(day));
}

struct tl_json *tl_json_fill(struct tl_json *object, const struct tl_json_member *members)
{
    for (; members->key != NULL; members++)
        tl_json_set(object, members->key, members->take);
    return object;
}

void tl_json_merge(struct tl_json *to, const struct tl_json *from)
{
    TL_EACH_MEMBER (member, from)
        tl_json_set(to, member.key, tl_json_keep(member.value));
}

void tl_json_add(struct tl_json *array, struct tl_json *take)
{
    if (json_array_append_new(theirs(array), theirs(take)) != 0)
        tl_mem_out();
}

const struct tl_json *tl_json_get(const struct tl_json *object, const char *key)
{
    return (const struct tl_json *)(const void *)json_object_get(peek(object), key);
}

const char *tl_json_chars(const struct tl_json *value)
{
    return json_string_value(peek(value));
}

bool tl_json_number(const struct tl_json *value, int64_t *out)
{
    if (!json_is_integer(peek(value)))
        return false;
    *out = json_integer_value(peek(value));
    return true;
}

bool tl_json_truth(const struct tl_json *value, bool *out)
{
    if (!json_is_boolean(peek(value)))
        return false;
    *out = json_is_true(peek(value));
    return true;
}

bool tl_json_is_null(const struct tl_json *value)
{
    return value == NULL || json_is_null(peek(value));
}

bool tl_json_is_object(const struct tl_json *value)
{
    return json_is_object(peek(value));
}

bool tl_json_is_array(const struct tl_json *value)
{
    return json_is_array(peek(value));
}

bool tl_json_equal(const struct tl_json *a, const struct tl_json *b)
{
    return json_equal(peek(a), peek(b)) != 0;
}

size_t tl_json_count(const struct tl_json *array)
{
    return json_array_size(peek(array));
}

const struct tl_json *tl_json_at(const struct tl_json *array, size_t index)
{
    return (const struct tl_json *)(const void *)json_array_get(peek(array), index);
}

const char *tl_json_get_chars(const struct tl_json *object, const char *key)
{
    return tl_json_chars(tl_json_get(object, key));
}

const char *tl_json_get_str(const struct tl_json *object, const char *key)
{
    const char *text = tl_json_get_chars(object, key);

    return text != NULL ? text : "";
}

int64_t tl_json_get_int(const struct tl_json *object, const char *key)
{
    return tl_json_get_int_or(object, key, 0);
}

bool tl_json_get_bool(const struct tl_json *object, const char *key)
{
    return json_is_true(peek(tl_json_get(object, key)));
}

int64_t tl_json_get_int_or(const struct tl_json *object, const char *key, int64_t fallback)
{
    int64_t number;

    return tl_json_number(tl_json_get(object, key), &number) ? number : fallback;
}

bool tl_json_has_str(const struct tl_json *object, const char *key, const char *text)
{
    return strcmp(tl_json_get_str(object, key), text) == 0;
}

static struct tl_json_pair member_at(const struct tl_json *object, void *at)
{
    if (at == NULL)
        return (struct tl_json_pair){.key = NULL};
    return (struct tl_json_pair){json_object_iter_key(at), ours(json_object_iter_value(at)),
                                 object};
}

struct tl_json_pair tl_json_pair_first(const struct tl_json *object)
{
    return member_at(object, json_object_iter(theirs((struct tl_json *)(uintptr_t)object)));
}

void tl_json_pair_next(struct tl_json_pair *member)
{
    json_t *all = theirs((struct tl_json *)(uintptr_t)member->object);

    *member =
        member_at(member->object, json_object_iter_next(all, json_object_key_to_iter(member->key)));
}

struct tl_json *tl_json_parse(struct tl_bytes text, char *why, size_t why_len)
{
    json_error_t error;
    json_t *value = json_loadb((const char *)text.ptr, text.len, JSON_REJECT_DUPLICATES, &error);

    if (value == NULL && json_error_code(&error) == json_error_stack_overflow) {
        tl_shorten(why, why_len,
                   "line %d, column %d: nested too deeply: the limit is %u; check the brackets",
                   error.line, error.column, TL_JSON_DEPTH_MAX);
        return NULL;
    }
    if (value == NULL) {
        const bool nul = json_error_code(&error) == json_error_null_character ||
                         json_error_code(&error) == json_error_null_byte_in_key;

        tl_shorten(why, why_len, "line %d, column %d: %s", error.line, error.column,
                   nul ? TL_JSON_HAS_NUL : error.text);
        return NULL;
    }
    return ours(value);
}

void tl_json_print(const struct tl_json *value, FILE *to)
{
    /* Where writing did not fail, memory did: half an answer must not end as a whole one. */
    if (json_dumpf(peek(value), to, JSON_INDENT(2) | JSON_ENCODE_ANY) != 0 && ferror(to) == 0)
        tl_mem_out();
    (void)fputc('\n', to);
}

void tl_json_print_line(const struct tl_json *value, FILE *to)
{
    if (json_dumpf(peek(value), to, JSON_COMPACT | JSON_ENCODE_ANY) != 0 && ferror(to) == 0)
        tl_mem_out();
    (void)fputc('\n', to);
}

static char *dump(const struct tl_json *value, size_t flags)
{
    char *text = json_dumps(peek(value), JSON_COMPACT | JSON_ENCODE_ANY | flags);

    if (text == NULL)
        tl_mem_out();
    return text;
}

/* False: it needs an escape. */
static bool put_plain_text(struct tl_buf *out, const char *text, size_t len)
{
    for (size_t i = 0; i < len; i++)
        if ((unsigned char)text[i] < ' ' || text[i] == '"' || text[i] == '\\')
            return false;
    tl_buf_put(out, "\"", 1);
    tl_buf_put(out, text, len);
    tl_buf_put(out, "\"", 1);
    return true;
}

static bool put_plain_value(struct tl_buf *out, const json_t *value)
{
    char number[24];

    if (json_is_string(value))
        return put_plain_text(out, json_string_value(value), json_string_length(value));
    if (json_is_integer(value))
        tl_buf_put(out, number,
                   (size_t)snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT,
                                    json_integer_value(value)));
    else if (json_is_boolean(value))
        tl_buf_put(out, json_is_true(value) ? "true" : "false", json_is_true(value) ? 4 : 5);
    return json_is_integer(value) || json_is_boolean(value);
}

/* The body of nearly every record is a short object of plain values.  This gives jansson's text
 * for one several times faster, as it need not look for cycles; NULL: it is something else. */
static char *dump_plain(json_t *object)
{
    uint8_t room[1024];
    struct tl_buf out = tl_buf(room, sizeof room);

    if (json_object_size(object) == 0)
        return NULL;
    for (void *at = json_object_iter(object); at != NULL; at = json_object_iter_next(object, at)) {
        const char *key = json_object_iter_key(at);

        tl_buf_put(&out, out.len == 0 ? "{" : ",", 1);
        if (!put_plain_text(&out, key, strlen(key)))
            return NULL;
        tl_buf_put(&out, ":", 1);
        if (!put_plain_value(&out, json_object_iter_value(at)))
            return NULL;
    }
    tl_buf_put(&out, "}", 1);
    return out.full ? NULL : tl_mem_copy((const char *)room, out.len);
}

char *tl_json_dump(const struct tl_json *value)
{
    char *text = dump_plain((json_t *)peek(value));

    return text != NULL ? text : dump(value, 0);
}

char *tl_json_dump_sorted(const struct tl_json *value)
{
    return dump(value, JSON_SORT_KEYS);
}

void tl_json_print_inner(const struct tl_json *value, FILE *to)
{
    char *text = json_dumps(peek(value), JSON_INDENT(2) | JSON_ENCODE_ANY);

    if (text == NULL)
        tl_mem_out();
    for (const char *line = text; line != NULL;) {
        size_t len = strcspn(line, "\n"); /* inside of strings they are escaped */

        (void)fprintf(to, "  %.*s%s", (int)len, line, line[len] != '\0' ? "\n" : "");
        line = line[len] != '\0' ? line + len + 1 : NULL;
    }
    free(text);
}

void tl_json_set_given(struct tl_json *object, const char *key, const char *text)
{
    if (text != NULL)
        tl_json_set_str(object, key, text);
}

void tl_json_set_nonzero(struct tl_json *object, const char *key, int64_t value)
{
    if (value != 0)
        tl_json_set_int(object, key, value);
}

void tl_json_raise(struct tl_json *object, const char *key, int64_t more)
{
    tl_json_set_int(object, key, tl_json_get_int(object, key) + more);
}

void tl_json_share(struct tl_json *to, const struct tl_json *from, const char *keys)
{
    for (const char *at = keys; *at != '\0'; at += strspn(at, " ")) {
        const size_t len = strcspn(at, " ");
        char key[64];

        TL_FORMAT(key, "%.*s", (int)len, at);
        tl_json_set(to, key, tl_json_keep(tl_json_get(from, key)));
        at += len;
    }
}

struct tl_json *tl_json_try(struct tl_bytes text)
{
    return tl_json_parse(text, NULL, 0);
}

int64_t tl_json_sum(const struct tl_json *rows, const char *key)
{
    int64_t total = 0;

    TL_EACH_ITEM (row, rows)
        total += tl_json_get_int(row, key);
    return total;
}

struct tl_json *tl_json_list_of(struct tl_json *take)
{
    struct tl_json *list = tl_json_array();

    tl_json_add(list, take);
    return list;
}

void tl_json_add_range(struct tl_json *to, const struct tl_json *from, size_t first, size_t end)
{
    for (size_t i = first; i < end; i++)
        tl_json_add(to, tl_json_keep(tl_json_at(from, i)));
}

void tl_json_set_positive(struct tl_json *row, const char *key, int64_t minor)
{
    if (minor > 0)
        tl_json_set_int(row, key, minor);
}

int32_t tl_json_get_day(const struct tl_json *license, const char *key)
{
    int32_t day;

    return tl_date_parse(tl_bytes_str(tl_json_get_str(license, key)), &day) ? day : TL_DATE_NONE;
}

void tl_json_share_given(struct tl_json *to, const struct tl_json *from, const char *key)
{
    if (!tl_json_is_null(tl_json_get(from, key)))
        tl_json_set(to, key, tl_json_keep(tl_json_get(from, key)));
}

struct tl_json *tl_json_base64(struct tl_bytes bytes)
{
    const size_t cap = bytes.len / 3u * 4u + 4u;
    struct tl_buf text = tl_buf(tl_mem_new(cap, 1), cap);
    struct tl_json *value;

    tl_base64_write(&text, bytes);
    value = tl_json_text(tl_buf_bytes(&text));
    tl_mem_free(text.ptr);
    return value;
}

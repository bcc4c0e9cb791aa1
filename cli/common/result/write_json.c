/* A result as one JSON value: kept in memory, or written to a stream. */
#include "currency_codes.h"
#include "emit.h"

#include "base/mem.h"

struct json {
    struct tl_sink sink;
    FILE *to; /* NULL: the value is only kept */
    struct tl_json *value;
    size_t streamed; /* rows */
    bool ended;
};

/* The list that is the whole value, or NULL: the value is an object. */
static const struct tl_section *bare_list(const struct tl_shape *shape)
{
    for (const struct tl_section *s = shape->section; s->columns != NULL; s++)
        if (tl_section_in(s, TL_IN_JSON) && s->list && s->key == NULL)
            return s;
    return NULL;
}

struct json_copier {
    const struct tl_column *columns;
    struct tl_json *to;
};

static void copy_member(const struct json_copier *copying, const char *key,
                        const struct tl_json *value)
{
    const struct tl_column *column = copying->columns;

    while (column->key != NULL && strcmp(column->key, key) != 0)
        column++;
    if (column->key == NULL || tl_column_in(column, TL_IN_JSON))
        tl_json_set(copying->to, key, tl_json_keep(value));
}

struct tl_json *tl_section_json(const struct tl_section *section, const struct tl_json *row)
{
    struct json_copier copying = {section->columns, NULL};
    const struct tl_column *c = section->columns;

    while (c->key != NULL && tl_column_in(c, TL_IN_JSON))
        c++;
    if (c->key == NULL)
        return tl_json_keep(row);
    copying.to = tl_json_object();
    TL_EACH_MEMBER (member, row)
        copy_member(&copying, member.key, member.value);
    return copying.to;
}

static void append(const struct tl_json *list, struct tl_json *take)
{
    struct tl_json *shared = tl_json_keep(list);

    tl_json_add(shared, take);
    tl_json_free(shared);
}

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    struct json *json = (struct json *)sink;

    (void)why;
    tl_json_free(json->value);
    json->value = bare_list(sink->shape) != NULL ? tl_json_array() : tl_json_object();
    json->streamed = 0;
    json->ended = false;
    for (const struct tl_section *s = sink->shape->section; s->columns != NULL; s++)
        if (tl_section_in(s, TL_IN_JSON) && s->list && s->key != NULL)
            tl_json_set(json->value, s->key, tl_json_array());
    return TL_OK;
}

/* A bare list can be of any length, so it is not kept. */
static enum tl_status stream_row(struct json *json, struct tl_json *take, struct tl_why *why)
{
    struct tl_json *shown = tl_json_with_codes(take);

    (void)fputs(json->streamed++ == 0 ? "[\n" : ",\n", json->to);
    tl_json_print_inner(shown, json->to);
    tl_json_free(shown);
    tl_json_free(take);
    return ferror(json->to) == 0 ? TL_OK : tl_emit_flush(json->to, why);
}

static enum tl_status put_row(struct tl_sink *sink, size_t index, const struct tl_json *row,
                              struct tl_why *why)
{
    struct json *json = (struct json *)sink;
    const struct tl_section *section = &sink->shape->section[index];

    if (!tl_section_in(section, TL_IN_JSON))
        return TL_OK;
    if (section->list && section->key == NULL && json->to != NULL)
        return stream_row(json, tl_section_json(section, row), why);
    if (section->list)
        append(section->key != NULL ? tl_json_get(json->value, section->key) : json->value,
               tl_section_json(section, row));
    else if (section->key != NULL)
        tl_json_set(json->value, section->key, tl_section_json(section, row));
    else
        TL_EACH_MEMBER (member, row)
            copy_member(&(struct json_copier){section->columns, json->value}, member.key,
                        member.value);
    return TL_OK;
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    struct json *json = (struct json *)sink;

    json->ended = true;
    if (json->to == NULL)
        return TL_OK;
    if (json->streamed > 0) {
        (void)fputs("\n]\n", json->to);
    } else {
        struct tl_json *shown = tl_json_with_codes(json->value);

        tl_json_print(shown, json->to);
        tl_json_free(shown);
    }
    return tl_emit_flush(json->to, why);
}

static void release(struct tl_sink *sink)
{
    tl_json_free(((struct json *)sink)->value);
    tl_mem_free(sink);
}

struct tl_sink *tl_sink_json(FILE *to)
{
    struct json *json = tl_mem_new(1, sizeof *json);

    *json = (struct json){.sink = {begin, put_row, end, release, NULL}, .to = to};
    return &json->sink;
}

struct tl_sink *tl_sink_tree(void)
{
    return tl_sink_json(NULL);
}

const struct tl_json *tl_sink_tree_value(const struct tl_sink *tree)
{
    const struct json *json = (const struct json *)tree;

    return json->ended ? json->value : NULL;
}

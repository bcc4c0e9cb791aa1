/* Sends a result to a sink, and answers questions about shapes. */
#include "emit.h"

#include "tl/check.h"
#include "tl/file_stream.h"
#include "tl/record.h"

#include <errno.h>
#include <unistd.h>

size_t tl_shape_sections(const struct tl_shape *shape)
{
    size_t count = 0;

    /* The compiler accepts a shape that fills the place of the end mark. */
    TL_CHECK(shape->section[TL_SHAPE_SECTIONS_MAX].columns == NULL);
    while (shape->section[count].columns != NULL)
        count++;
    return count;
}

bool tl_section_in(const struct tl_section *section, unsigned format)
{
    return section->in == 0 || (section->in & format) != 0;
}

bool tl_column_in(const struct tl_column *column, unsigned format)
{
    if (column->kind == TL_COLUMN_TREE)
        return format == TL_IN_JSON;
    return column->in == 0 || (column->in & format) != 0;
}

bool tl_column_is_figure(const struct tl_column *column)
{
    return column->kind == TL_COLUMN_NUMBER || column->kind == TL_COLUMN_MONEY ||
           column->kind == TL_COLUMN_RATE || column->kind == TL_COLUMN_LEAF;
}

const char *tl_section_lacks(const struct tl_section *section, const struct tl_json *row)
{
    const char *key = NULL;

    TL_EACH_MEMBER (member, row) {
        const struct tl_column *column = section->columns;
        const struct tl_record *record = section->record;

        while (column->key != NULL && strcmp(column->key, member.key) != 0)
            column++;
        if (column->key == NULL &&
            (record == NULL || tl_record_field(record, tl_bytes_str(member.key)) == NULL))
            key = member.key;
    }
    return key;
}

void tl_sink_free(struct tl_sink *sink)
{
    if (sink != NULL && sink->free != NULL)
        sink->free(sink);
}

enum tl_status tl_sink_drop_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                                struct tl_why *why)
{
    (void)sink;
    (void)section;
    (void)row;
    (void)why;
    return TL_OK;
}

enum tl_status tl_emit_begin(struct tl_sink *sink, const struct tl_shape *shape, struct tl_why *why)
{
    sink->shape = shape;
    return sink->begin != NULL ? sink->begin(sink, why) : TL_OK;
}

enum tl_status tl_emit_row(struct tl_sink *sink, size_t section, struct tl_json *take,
                           struct tl_why *why)
{
    enum tl_status status;

    TL_CHECK(section < tl_shape_sections(sink->shape));
    status = sink->row(sink, section, take, why);
    tl_json_free(take);
    return status;
}

enum tl_status tl_emit_end(struct tl_sink *sink, struct tl_why *why)
{
    return sink->end != NULL ? sink->end(sink, why) : TL_OK;
}

static enum tl_status emit_section(struct tl_sink *sink, size_t section,
                                   const struct tl_json *value, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (value != NULL && !sink->shape->section[section].list)
        return sink->row(sink, section, value, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(value); i++)
        status = sink->row(sink, section, tl_json_at(value, i), why);
    return status;
}

enum tl_status tl_emit(struct tl_sink *sink, const struct tl_shape *shape,
                       struct tl_json *const take[], struct tl_why *why)
{
    enum tl_status status = tl_emit_begin(sink, shape, why);

    for (size_t i = 0; i < tl_shape_sections(shape); i++) {
        if (status == TL_OK)
            status = emit_section(sink, i, take[i], why);
        tl_json_free(take[i]);
    }
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

enum tl_status tl_emit_flush(FILE *to, struct tl_why *why)
{
    int fd = fileno(to);

    errno = tl_stream_flush(to);
    if (errno == 0)
        return TL_OK;
    return tl_fd_failed(fd, fd == STDOUT_FILENO ? "write standard output to" : "write", why);
}

enum tl_status tl_emit_if_ok(enum tl_status status, struct tl_sink *sink,
                             const struct tl_shape *shape, struct tl_json *const take[],
                             struct tl_why *why)
{
    if (status == TL_OK)
        return tl_emit(sink, shape, take, why);
    for (size_t i = 0; i < tl_shape_sections(shape); i++)
        tl_json_free(take[i]);
    return status;
}

enum tl_status tl_give_if_ok(enum tl_status status, struct tl_json *take, struct tl_json **out)
{
    *out = status == TL_OK ? take : NULL;
    if (status != TL_OK)
        tl_json_free(take);
    return status;
}

/* The CSV writer: one section of a result, row by row. */
#include "emit.h"

#include "base/csv_rows.h"
#include "base/mem.h"
#include "base/shown.h"

struct csv {
    struct tl_sink sink;
    FILE *to;
    bool verbatim;
    bool decimal;
    size_t section;
    uint8_t *room; /* for one quoted cell */
    size_t cap;
};

static void put_cell(struct csv *csv, const char *text, bool guard)
{
    struct tl_bytes cell = tl_bytes_str(text);
    struct tl_buf buf;

    csv->room = tl_mem_grow(csv->room, &csv->cap, 2u * cell.len + 4u, 1);
    buf = tl_buf(csv->room, csv->cap);
    if (guard && tl_is_formula(cell))
        tl_csv_quote_text(&buf, cell);
    else
        tl_csv_quote(&buf, cell);
    (void)fwrite(buf.ptr, 1, buf.len, csv->to);
}

static const char *text_of(char room[TL_CELL_WORDS], const struct csv *csv,
                           const struct tl_column *column, const struct tl_json *row)
{
    const char *unit = strstr(column->key, "_minor");

    if (row != NULL)
        return csv->decimal || column->kind == TL_COLUMN_CURRENCY
                   ? tl_cell_decimal(room, column, row)
                   : tl_cell_raw(room, tl_json_get(row, column->key));
    if (!csv->decimal || column->kind != TL_COLUMN_MONEY || unit == NULL)
        return column->key;
    TL_FORMAT_INTO(room, TL_CELL_WORDS, "%.*s", (int)(unit - column->key), column->key);
    return room;
}

/* Without a row, the heading. */
static void put_line(struct csv *csv, const struct tl_json *row)
{
    const char *separator = "";
    char room[TL_CELL_WORDS];

    for (const struct tl_column *c = csv->sink.shape->section[csv->section].columns; c->key != NULL;
         c++) {
        if (!tl_column_in(c, TL_IN_CSV))
            continue;
        (void)fputs(separator, csv->to);
        put_cell(csv, text_of(room, csv, c, row), !csv->verbatim && !tl_column_is_figure(c));
        separator = ",";
    }
    (void)fputs("\r\n", csv->to);
}

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    struct csv *csv = (struct csv *)sink;
    size_t count = tl_shape_sections(sink->shape);

    csv->section = 0;
    while (csv->section < count && !tl_section_in(&sink->shape->section[csv->section], TL_IN_CSV))
        csv->section++;
    if (csv->section == count)
        return tl_why_set(why, TL_ERR_USAGE, "this result has no form as CSV");
    put_line(csv, NULL);
    return TL_OK;
}

static enum tl_status put_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                              struct tl_why *why)
{
    struct csv *csv = (struct csv *)sink;

    if (section == csv->section)
        put_line(csv, row);
    return ferror(csv->to) == 0 ? TL_OK : tl_emit_flush(csv->to, why);
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    return tl_emit_flush(((struct csv *)sink)->to, why);
}

static void release(struct tl_sink *sink)
{
    tl_mem_free(((struct csv *)sink)->room);
    tl_mem_free(sink);
}

struct tl_sink *tl_sink_csv(FILE *to, bool verbatim)
{
    struct csv *csv = tl_mem_new(1, sizeof *csv);

    *csv =
        (struct csv){.sink = {begin, put_row, end, release, NULL}, .to = to, .verbatim = verbatim};
    return &csv->sink;
}

struct tl_sink *tl_sink_csv_decimal(FILE *to)
{
    struct tl_sink *sink = tl_sink_csv(to, false);

    ((struct csv *)sink)->decimal = true;
    return sink;
}

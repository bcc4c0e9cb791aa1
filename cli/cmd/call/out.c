/* Prints an answer as a table, CSV or JSON. */
#include "out.h"

#include "base/csv_rows.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "base/shown.h"
#include "base/spool.h"
#include "grid.h"

#include "tl/check.h"
#include "tl/file_stream.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define CELL_MAX 4096u

/* Text that others wrote. */
static void text_cell(const struct tl_out *out, const char *chars, char text[CELL_MAX])
{
    char *shown = out->format == TL_OUT_TABLE ? tl_shown(chars, false) : NULL;

    (void)snprintf(text, CELL_MAX, "%s", shown != NULL ? shown : chars);
    tl_mem_free(shown);
}

/* The text of one cell, for a table or for CSV. */
static void cell_text(const struct tl_out *out, const struct tl_column *column,
                      const struct tl_json *row, char text[CELL_MAX])
{
    const struct tl_json *value = tl_json_get(row, column->key);
    const char *chars = tl_json_chars(value);
    int64_t number;
    bool truth;

    text[0] = '\0';
    if (chars != NULL && column->kind == TL_COLUMN_MONEY && out->format == TL_OUT_TABLE)
        tl_decimal_point(text, chars, out->money_exponent);
    else if (chars != NULL)
        text_cell(out, chars, text);
    else if (tl_json_number(value, &number)) {
        if (column->kind == TL_COLUMN_MONEY && out->format == TL_OUT_TABLE)
            tl_decimal_print(text, number, out->money_exponent);
        else
            (void)snprintf(text, CELL_MAX, "%" PRId64, number);
    } else if (tl_json_truth(value, &truth)) {
        (void)snprintf(text, CELL_MAX, "%s", truth ? "yes" : "no");
    }
}

static size_t column_count(const struct tl_column *columns)
{
    size_t n = 0;

    while (columns[n].key != NULL)
        n++;
    return n;
}

/* Which of the words it is, from 1; 0: none. */
static size_t place_among(const char *key, const char *words)
{
    for (size_t place = 1; words != NULL && *words != '\0'; place++) {
        size_t len = strcspn(words, " ");

        if (len == strlen(key) && memcmp(words, key, len) == 0)
            return place;
        words += len + strspn(words + len, " ");
    }
    return 0;
}

static void table_begin(struct tl_grid *grid, const struct tl_column *columns)
{
    size_t n = column_count(columns);

    *grid = (struct tl_grid){.columns = 0};
    for (size_t c = 0; c < n; c++) {
        tl_grid_column(grid, columns[c].title, columns[c].kind != TL_COLUMN_TEXT);
        grid->column[c].rank = place_among(columns[c].key, columns[n].title);
        grid->column[c].unit = strcmp(columns[c].key, "currency") == 0;
        grid->column[c].cases = place_among(columns[c].key, "case case_id number") > 0;
    }
}

static void table_rows(const struct tl_out *out, const struct tl_column *columns,
                       const struct tl_json *rows)
{
    size_t n = column_count(columns);
    size_t count = tl_json_count(rows);
    struct tl_grid grid;
    const char *cells[TL_GRID_COLUMNS_MAX];
    char *text = tl_mem_new(n, CELL_MAX);

    table_begin(&grid, columns);
    for (size_t r = 0; r < count; r++)
        for (size_t c = 0; c < n; c++) {
            cell_text(out, &columns[c], tl_json_at(rows, r), text);
            tl_grid_measure(&grid, c, text);
        }
    tl_grid_heading(&grid);
    for (size_t r = 0; r < count; r++) {
        for (size_t c = 0; c < n; c++) {
            cells[c] = text + c * CELL_MAX;
            cell_text(out, &columns[c], tl_json_at(rows, r), text + c * CELL_MAX);
        }
        tl_grid_row(&grid, cells);
    }
    tl_mem_free(text);
}

/* A spreadsheet takes a leading apostrophe for "this is text". */
static void csv_cell(const char *text, bool guard, bool last)
{
    uint8_t bytes[2u * CELL_MAX + 3u];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_bytes cell = tl_bytes(text, strlen(text));

    if (guard && tl_is_formula(cell))
        tl_csv_quote_text(&buf, cell);
    else
        tl_csv_quote(&buf, cell);
    (void)fwrite(buf.ptr, 1, buf.len, stdout);
    (void)fputs(last ? "\r\n" : ",", stdout);
}

static void csv_heading(const struct tl_column *columns)
{
    size_t n = column_count(columns);

    for (size_t c = 0; c < n; c++)
        csv_cell(columns[c].key, false, c + 1 == n);
}

static void csv_row(const struct tl_out *out, const struct tl_column *columns,
                    const struct tl_json *row)
{
    size_t n = column_count(columns);
    char text[CELL_MAX];

    for (size_t c = 0; c < n; c++) {
        cell_text(out, &columns[c], row, text);
        csv_cell(text, !out->verbatim && columns[c].kind == TL_COLUMN_TEXT, c + 1 == n);
    }
}

static void csv_rows(const struct tl_out *out, const struct tl_column *columns,
                     const struct tl_json *rows)
{
    csv_heading(columns);
    for (size_t r = 0; r < tl_json_count(rows); r++)
        csv_row(out, columns, tl_json_at(rows, r));
}

void tl_out_rows(const struct tl_out *out, const struct tl_column *columns,
                 const struct tl_json *rows)
{
    switch (out->format) {
    case TL_OUT_TABLE:
        table_rows(out, columns, rows);
        break;
    case TL_OUT_CSV:
        csv_rows(out, columns, rows);
        break;
    case TL_OUT_JSON:
        tl_json_print(rows, stdout);
        break;
    }
}

static void table_one(const struct tl_out *out, const struct tl_column *columns,
                      const struct tl_json *object)
{
    char *text = tl_mem_new(CELL_MAX, 1);
    size_t width = 0;

    for (const struct tl_column *c = columns; c->key != NULL; c++)
        if (tl_grid_width(c->title) > width)
            width = tl_grid_width(c->title);
    for (const struct tl_column *c = columns; c->key != NULL; c++) {
        cell_text(out, c, object, text);
        if (text[0] != '\0')
            tl_grid_pair(c->title, width, text);
    }
    tl_mem_free(text);
}

void tl_out_one(const struct tl_out *out, const struct tl_column *columns,
                const struct tl_json *object)
{
    switch (out->format) {
    case TL_OUT_TABLE:
        table_one(out, columns, object);
        break;
    case TL_OUT_CSV: {
        struct tl_json *rows = tl_json_array();

        tl_json_add(rows, tl_json_keep(object));
        csv_rows(out, columns, rows);
        tl_json_free(rows);
        break;
    }
    case TL_OUT_JSON:
        tl_json_print(object, stdout);
        break;
    }
}

/* ---- as they come ---- */

bool tl_out_begin(struct tl_out_stream *stream, const struct tl_out *out,
                  const struct tl_column *columns)
{
    size_t n = column_count(columns);

    TL_CHECK(n <= TL_OUT_COLUMNS_MAX);
    *stream = (struct tl_out_stream){.out = out, .columns = columns};
    if (out->format == TL_OUT_CSV)
        csv_heading(columns);
    table_begin(&stream->grid, columns);
    if (out->format == TL_OUT_TABLE)
        stream->cells = tl_spool_file();
    return out->format != TL_OUT_TABLE || stream->cells != NULL;
}

static void keep_cells(struct tl_out_stream *stream, const struct tl_json *row)
{
    char text[CELL_MAX];

    for (size_t c = 0; c < column_count(stream->columns); c++) {
        cell_text(stream->out, &stream->columns[c], row, text);
        tl_grid_measure(&stream->grid, c, text);
        (void)fwrite(text, 1, strlen(text) + 1, stream->cells);
    }
}

void tl_out_row(struct tl_out_stream *stream, const struct tl_json *row)
{
    switch (stream->out->format) {
    case TL_OUT_TABLE:
        keep_cells(stream, row);
        break;
    case TL_OUT_CSV:
        csv_row(stream->out, stream->columns, row);
        break;
    case TL_OUT_JSON:
        (void)fputs(stream->rows == 0 ? "[\n" : ",\n", stdout);
        tl_json_print_inner(row, stdout);
        break;
    }
    stream->rows++;
}

/* Cell after cell, each with its end. */
static bool read_row(FILE *cells, char *text, size_t n, const char *cell[])
{
    for (size_t c = 0; c < n; c++) {
        int byte;

        cell[c] = text;
        while ((byte = getc(cells)) != '\0') {
            if (byte == EOF)
                return false;
            *text++ = (char)byte;
        }
        *text++ = '\0';
    }
    return true;
}

/* False: not all that was kept can be read again. */
static bool print_kept(struct tl_out_stream *stream)
{
    size_t n = column_count(stream->columns);
    const char *cell[TL_OUT_COLUMNS_MAX];
    char *text = tl_mem_new(n, CELL_MAX);
    bool good;

    errno = tl_stream_flush(stream->cells);
    good = errno == 0 && fseek(stream->cells, 0, SEEK_SET) == 0;
    if (good)
        tl_grid_heading(&stream->grid);
    for (size_t i = 0; good && i < stream->rows; i++) {
        good = read_row(stream->cells, text, n, cell);
        if (good)
            tl_grid_row(&stream->grid, cell);
    }
    tl_mem_free(text);
    return good;
}

bool tl_out_end(struct tl_out_stream *stream)
{
    bool good;
    int error;

    if (stream->out->format == TL_OUT_JSON)
        (void)fputs(stream->rows == 0 ? "[]\n" : "\n]\n", stdout);
    if (stream->cells == NULL)
        return true;
    good = print_kept(stream);
    error = errno;
    (void)fclose(stream->cells);
    errno = error;
    stream->cells = NULL;
    return good;
}

bool tl_out_flush(void)
{
    return tl_out_finish(NULL) == TL_OK;
}

enum tl_status tl_out_finish(struct tl_why *why)
{
    errno = tl_stream_flush(stdout);
    return errno == 0 ? TL_OK : tl_fd_failed(fileno(stdout), "write standard output to", why);
}

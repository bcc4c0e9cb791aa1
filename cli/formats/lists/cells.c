/* Loads a table with its titles and totals, and samples what its columns hold. */
#include "reader.h"

#include "base/mem.h"
#include "base/words.h"
#include "intake/column.h"
#include "intake/table.h"

#define SAMPLE_ROWS 2000u
/* A line break in a cell becomes two bytes, and a composed letter may be three times as long. */
#define GROWTH 3u

struct cell_loader {
    struct tl_cells *cells;
    struct tl_why *why;
    size_t count;
    size_t cap;
    uint64_t bytes;
    uint8_t *scratch;
    size_t scratch_cap;
};

const char *tl_cell(const struct tl_cells_row *row, size_t column)
{
    return column < row->count ? row->text + row->start[column] : "";
}

bool tl_columns_unused(const struct tl_cells *cells, size_t column)
{
    for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++)
        if (cells->of[role] == column)
            return false;
    return !tl_name_columns_have(&cells->name, column);
}

static bool is_filled(const struct tl_cells *cells, size_t column)
{
    for (size_t i = 0; i < cells->count; i++)
        if (tl_cell(&cells->rows[i], column)[0] != '\0')
            return true;
    return false;
}

const char *tl_columns_left(const struct tl_cells *cells, const bool *used)
{
    char names[1024] = "";
    size_t len = 0;
    size_t more = 0;

    for (size_t c = 0; c < cells->columns; c++) {
        const char *name = cells->column[c].name;

        if (used[c] || name[0] == '\0' || !is_filled(cells, c))
            continue;
        if (len + strlen(name) + sizeof ", " > sizeof names)
            more++;
        else
            len += (size_t)snprintf(names + len, sizeof names - len, "%s%s", len > 0 ? ", " : "",
                                    name);
    }
    return more > 0 ? tl_texts_print(cells->texts, "%s and %zu more", names, more)
                    : tl_texts_copy(cells->texts, names, len);
}

static bool is_heading(struct tl_bytes name, size_t roles, uint32_t least)
{
    for (size_t role = 0; role < roles && name.len > 0; role++)
        if (tl_role_by_name((enum tl_list_role)role, name) >= least)
            return true;
    return false;
}

/* For a mapping, a header has no number.  Of rows with equally many known names, the wider wins. */
static size_t mapping_names(void *context, const struct tl_csv_row *row)
{
    size_t known = 0;
    size_t filled = 0;

    (void)context;
    for (size_t i = 0; i < row->count; i++) {
        if (tl_value_plain(row->field[i]))
            return 0;
        filled += row->field[i].len > 0;
        known += is_heading(row->field[i], TL_LIST_ROLES, 40);
    }
    return known < 2 ? known : known * TL_CSV_FIELDS_MAX + filled;
}

/* A list's aging bands may be headed by bare numbers, so only a date rules a row out. */
static size_t header_names(void *context, const struct tl_csv_row *row)
{
    size_t known = 0;

    (void)context;
    for (size_t i = 0; i < row->count; i++)
        if (tl_is_date(row->field[i]))
            return 0;
    for (size_t i = 0; i < row->count; i++) {
        char name[64] = {0};

        if (row->field[i].len == 0 || row->field[i].len >= sizeof name)
            continue;
        (void)memcpy(name, row->field[i].ptr, row->field[i].len);
        known += is_heading(row->field[i], TL_LIST_ALL_ROLES, 50) ||
                 (!tl_value_plain(row->field[i]) && tl_says_band(name));
    }
    return known;
}

static struct tl_cells_row row_pack(struct cell_loader *l, const struct tl_csv_row *row)
{
    struct tl_cells_row packed = {.line = (uint32_t)row->line, .width = (uint16_t)row->count};
    uint32_t start[TL_CSV_FIELDS_MAX];
    size_t need = 1;
    size_t filled = 0;
    struct tl_buf text;

    for (size_t i = 0; i < row->count; i++)
        need += row->field[i].len * GROWTH + 1u;
    l->scratch = tl_mem_grow(l->scratch, &l->scratch_cap, need, 1);
    text = tl_buf(l->scratch, need);
    for (size_t i = 0; i < row->count; i++) {
        struct tl_bytes cell;

        start[i] = (uint32_t)text.len;
        cell = tl_word_clean(&text, row->field[i]);
        tl_buf_byte(&text, 0);
        if (cell.len == 0)
            continue;
        filled++;
        packed.count = (uint16_t)(i + 1u);
        packed.dated = packed.dated || tl_is_date(cell);
    }
    packed.dated = l->cells->for_mapping || (packed.dated && filled > 1);
    packed.text = tl_texts_copy(l->cells->texts, (const char *)text.ptr, text.len);
    packed.start = (const void *)tl_texts_copy(l->cells->texts, (const char *)start,
                                               packed.count * sizeof *start);
    l->bytes += text.len + packed.count * sizeof *start;
    return packed;
}

/* Makes the columns from the first row that is no title. */
static void columns_begin(struct tl_cells *cells, const struct tl_csv_row *raw,
                          const struct tl_cells_row *header)
{
    cells->columns = header->width;
    cells->column = tl_mem_new(cells->columns + 1u, sizeof *cells->column);
    for (size_t c = 0; c < cells->columns && cells->for_mapping; c++)
        cells->headless = cells->headless || tl_value_plain(raw->field[c]);
    for (size_t c = 0; c < cells->columns; c++) {
        struct tl_cells_column *column = &cells->column[c];

        if (cells->headless)
            column->name = tl_texts_print(cells->texts, "column_%zu", c + 1u);
        else if (cells->for_mapping && raw->field[c].len > 0)
            column->name =
                tl_texts_copy(cells->texts, (const char *)raw->field[c].ptr, raw->field[c].len);
        else
            column->name = tl_cell(header, c);
        column->example = "";
        column->band = tl_says_band(column->name);
        column->named = column->name[0] != '\0';
        for (size_t other = 0; other < c; other++)
            if (strcmp(cells->column[other].name, column->name) == 0)
                cells->column[other].named = column->named = false;
    }
    for (size_t role = 0; role < TL_LIST_ALL_ROLES; role++)
        cells->of[role] = TL_NO_COLUMN;
    cells->name.whole = cells->other_due = TL_NO_COLUMN;
}

static enum tl_status on_row(void *context, const struct tl_csv_row *row)
{
    struct cell_loader *l = context;
    struct tl_cells *cells = l->cells;

    if (l->count > TL_OPEN_LIST_ROWS_MAX) {
        cells->later_rows++;
        return TL_OK;
    }
    TL_APPEND(cells->all, l->count, l->cap, row_pack(l, row));
    if (row->line < cells->found.header_line)
        cells->titles++;
    else if (cells->column == NULL)
        columns_begin(cells, row, &cells->all[cells->titles]);
    if (l->bytes > TL_OPEN_LIST_BYTES_MAX)
        return tl_why_set(l->why, TL_ERR_LIMIT,
                          "its cells take more than 2 GiB; export fewer columns");
    return TL_OK;
}

static enum tl_status on_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct cell_loader *l = context;

    return tl_why_set(l->why, TL_ERR_ENCODING, "line %zu: %s", row->line, reason);
}

static void sample_row(struct tl_cells *cells, const struct tl_cells_row *row)
{
    cells->sampled++;
    for (size_t c = 0; c < cells->columns; c++) {
        struct tl_cells_column *column = &cells->column[c];
        const char *text = tl_cell(row, c);

        tl_values_add(&column->values, tl_bytes_str(text));
        if (column->example[0] == '\0')
            column->example = text;
    }
}

/* Totals and headings would blur the picture, so only dated rows count, where there are any. */
static void sample(struct tl_cells *cells)
{
    size_t seen = 0;
    size_t step;

    for (size_t i = 0; i < cells->count; i++)
        cells->dated += cells->rows[i].dated;
    step = cells->for_mapping ? 1u
                              : (cells->dated > 0 ? cells->dated : cells->count) / SAMPLE_ROWS + 1u;
    for (size_t i = 0; i < cells->count; i++)
        if ((cells->dated == 0 || cells->rows[i].dated) && seen++ % step == 0)
            sample_row(cells, &cells->rows[i]);
}

bool tl_column_holds_days(const struct tl_cells_column *column)
{
    return column->values.day.count * 2u > column->values.filled;
}

bool tl_column_holds_money(const struct tl_cells_column *column)
{
    return column->values.numbers * 2u > column->values.filled && column->values.decimals > 0;
}

/* "Current Balance" is an aging band only beside a band of another age. */
static void bands_confirm(struct tl_cells *cells)
{
    size_t bands = 0;
    size_t aged = 0;

    for (size_t c = 0; c < cells->columns; c++) {
        struct tl_cells_column *column = &cells->column[c];

        column->band = column->band && !tl_column_holds_days(column);
        bands += column->band;
        aged += column->band && !tl_says(column->name, "current");
    }
    for (size_t c = 0; c < cells->columns && (bands == 1 || aged == 0); c++)
        if (tl_says(cells->column[c].name, aged == 0 ? "balance|amount|due" : "balance"))
            cells->column[c].band = false;
}

/* The texts are this file's own, so they can be shortened where they are. */
static void codes_mend(struct tl_cells *cells)
{
    for (size_t c = 0; c < cells->columns; c++) {
        const struct tl_bytes name = tl_bytes_str(cells->column[c].name);

        if (tl_role_by_name(TL_LIST_POSTCODE, name) < TL_SCORE_FAIR &&
            tl_role_by_name(TL_LIST_PHONE, name) < TL_SCORE_FAIR)
            continue;
        for (size_t i = 0; i < cells->count; i++) {
            char *text = (char *)tl_cell(&cells->rows[i], c);

            if (text[0] != '\0')
                text[tl_cell_code(tl_bytes_str(text)).len] = '\0';
        }
    }
}

enum tl_status tl_cells_read(struct tl_cells *cells, const char *path, struct tl_table_wants given,
                             struct tl_why *why)
{
    const struct tl_table_wants wants = {
        .sheet = given.sheet,
        .encoding = given.encoding,
        .usual_encoding = given.usual_encoding,
        .listener = given.listener,
        .lines_max = cells->for_mapping ? 0 : TL_OPEN_LIST_ROWS_MAX,
        .whole = !cells->for_mapping,
        .quiet = true,
        .names = cells->for_mapping ? mapping_names : header_names};
    struct cell_loader l = {.cells = cells, .why = why};
    const struct tl_csv_sink sink = {on_row, cells->for_mapping ? tl_csv_pass_over : on_bad, &l};
    enum tl_status status = tl_table_read(path, &wants, &sink, &cells->found, why);
    size_t first;

    tl_mem_free(l.scratch);
    if (status != TL_OK)
        return status;
    first = cells->titles + !cells->headless;
    if (cells->for_mapping && l.count <= first)
        return tl_why_set(why, TL_ERR_ENCODING, "it has no rows");
    if (!cells->for_mapping && (cells->found.header_line == 0 || l.count < first))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "no row names its columns; export it with the column headings");
    cells->rows = cells->all + first;
    cells->count = l.count - first;
    codes_mend(cells);
    sample(cells);
    bands_confirm(cells);
    cells->heading = tl_texts_room(cells->texts, cells->columns * sizeof *cells->heading);
    for (size_t c = 0; c < cells->columns; c++) {
        const struct tl_cells_column *column = &cells->column[c];

        cells->heading[c] =
            !cells->for_mapping || (column->named && column->values.filled > 0) ? column->name : "";
    }
    return TL_OK;
}

void tl_cells_free(struct tl_cells *cells)
{
    tl_mem_free(cells->all);
    tl_mem_free(cells->column);
}

/* Prints the sections of a result as tables and pairs. */
#include "private.h"

#include "grid.h"

#include "base/ascii.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/shown.h"
#include "base/spool.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include "tl/file_stream.h"

#include <errno.h>

#define IN_MEMORY_BYTES (1u << 20)

struct table {
    struct tl_sink sink;
    const char *temp_dir;
    struct tl_workspace *const *ws; /* or NULL */
    size_t section;                 /* the one being filled; those before it are printed */
    bool printed;                   /* anything at all */
    struct tl_grid grid;
    size_t rows;
    bool has_prose; /* of this section, which is printed at once */
    /* The cells of a list, each with its terminator: first those in the file, then those here. */
    FILE *file;
    struct tl_draft cells;
};

static const struct tl_section *current(const struct table *table)
{
    return &table->sink.shape->section[table->section];
}

static bool names_parties(const struct tl_column *column)
{
    return column->kind == TL_COLUMN_MEMBER ||
           tl_has_word("agency creditor holder owner", column->key);
}

/* The caller frees it. */
static char *cell_of(const struct table *table, const struct tl_column *column,
                     const struct tl_json *row)
{
    char room[TL_CELL_WORDS];
    const char *words = tl_cell_words(room, current(table), column, row);
    struct tl_guest_row guest;
    char whole[sizeof guest.name + TL_CELL_WORDS];

    /* Two clients can use one number.  Commands take it in this form too. */
    if (table->ws != NULL && column->kind == TL_COLUMN_CASE && tl_json_get(row, "number") != NULL &&
        tl_client_of_case(*table->ws, tl_json_get_str(row, column->key), &guest) &&
        snprintf(whole, sizeof whole, "%s:%s", guest.name, words) < (int)sizeof whole)
        words = whole;
    if (table->ws != NULL && names_parties(column) && tl_guest_with_id(*table->ws, words, &guest))
        words = guest.name;
    return tl_shown(words, false);
}

static void print_title(struct table *table)
{
    if (table->printed)
        (void)putchar('\n');
    if (current(table)->title != NULL)
        tl_grid_flow(current(table)->title);
    table->printed = true;
}

static void print_record(struct table *table, const struct tl_json *row)
{
    const struct tl_section *section = current(table);
    size_t width = 0;

    print_title(table);
    for (const struct tl_column *c = section->columns; c->key != NULL; c++)
        if (tl_column_in(c, TL_IN_TABLE) && tl_grid_width(c->title) > width)
            width = tl_grid_width(c->title);
    for (const struct tl_column *c = section->columns; c->key != NULL; c++) {
        char *text = tl_column_in(c, TL_IN_TABLE) ? cell_of(table, c, row) : NULL;

        if (text != NULL && text[0] != '\0')
            tl_grid_pair(c->title, width, text);
        tl_mem_free(text);
    }
}

static void print_prose(struct table *table, const struct tl_json *row)
{
    const char *text = tl_json_get_chars(row, current(table)->columns[0].key);
    char *shown = tl_shown(text != NULL ? text : "", true);

    print_title(table);
    tl_grid_lines(shown);
    table->has_prose = true;
    tl_mem_free(shown);
}

/* ---- a list ---- */

static bool names_cases(const struct tl_column *column)
{
    return column->kind == TL_COLUMN_CASE || strcmp(column->key, "case") == 0 ||
           strcmp(column->key, "case_id") == 0 || strcmp(column->key, "number") == 0;
}

static void list_begin(struct table *table)
{
    struct tl_grid *grid = &table->grid;

    *grid = (struct tl_grid){.columns = 0};
    for (const struct tl_column *c = current(table)->columns; c->key != NULL; c++) {
        size_t at = grid->columns;

        if (!tl_column_in(c, TL_IN_TABLE))
            continue;
        tl_grid_column(grid, c->title, tl_column_is_figure(c));
        grid->column[at].rank = c->rank;
        grid->column[at].sparse = c->sparse;
        grid->column[at].unit = c->kind == TL_COLUMN_CURRENCY;
        grid->column[at].money = c->kind == TL_COLUMN_MONEY;
        grid->column[at].cases = names_cases(c);
    }
}

static enum tl_status no_room(const struct table *table, struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_IO, "temp_dir", "cannot keep the table in \"%s\": %s",
                        table->temp_dir, strerror(errno));
}

static enum tl_status spill(struct table *table, struct tl_why *why)
{
    if (table->file == NULL)
        table->file = tl_spool_file(table->temp_dir);
    if (table->file == NULL ||
        fwrite(table->cells.text, 1, table->cells.len, table->file) != table->cells.len)
        return no_room(table, why);
    table->cells.len = 0;
    return TL_OK;
}

static enum tl_status list_add(struct table *table, const struct tl_json *row, struct tl_why *why)
{
    const struct tl_section *section = current(table);
    size_t at = 0;

    if (table->rows++ == 0)
        list_begin(table);
    for (const struct tl_column *c = section->columns; c->key != NULL; c++) {
        char *text;

        if (!tl_column_in(c, TL_IN_TABLE))
            continue;
        text = cell_of(table, c, row);
        tl_grid_measure(&table->grid, at++, text);
        tl_draft_put(&table->cells, text, strlen(text) + 1u);
        tl_mem_free(text);
    }
    return table->cells.len > IN_MEMORY_BYTES && table->temp_dir != NULL ? spill(table, why)
                                                                         : TL_OK;
}

/* A result that is only a list shows its headings, so that no rows does not look like a fault. */
static void print_empty(struct table *table)
{
    if (current(table)->empty != NULL) {
        print_title(table);
        tl_grid_flow(current(table)->empty);
    } else if (tl_shape_sections(table->sink.shape) == 1) {
        list_begin(table);
        tl_grid_heading(&table->grid);
    }
}

static enum tl_status print_list(struct table *table, struct tl_why *why)
{
    char *cell[TL_GRID_COLUMNS_MAX] = {0};
    size_t cap[TL_GRID_COLUMNS_MAX] = {0};
    bool whole = true;

    if (table->rows == 0) {
        print_empty(table);
        return TL_OK;
    }
    /* A short list is read from its memory as a long one is from its file. */
    if (table->file == NULL) {
        table->file = fmemopen(table->cells.text, table->cells.len + 1u, "r");
    } else {
        if (spill(table, why) != TL_OK)
            return TL_ERR_IO;
        errno = tl_stream_flush(table->file);
        whole = errno == 0 && fseek(table->file, 0, SEEK_SET) == 0;
    }
    if (table->file == NULL)
        tl_mem_out();
    if (!whole)
        return no_room(table, why);
    print_title(table);
    tl_grid_heading(&table->grid);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Malloc): the cells are freed after the loop */
    for (size_t i = 0; i < table->rows && whole; i++) {
        for (size_t c = 0; c < table->grid.columns; c++)
            whole = whole && getdelim(&cell[c], &cap[c], '\0', table->file) > 0;
        if (whole)
            tl_grid_row(&table->grid, (const char *const *)cell);
    }
    for (size_t c = 0; c < table->grid.columns; c++)
        tl_mem_free(cell[c]);
    return whole ? TL_OK : no_room(table, why);
}

static void list_clear(struct table *table)
{
    if (table->file != NULL)
        (void)fclose(table->file);
    table->file = NULL;
    table->rows = 0;
    table->has_prose = false;
    table->cells.len = 0;
}

/* ---- the sink ---- */

static enum tl_status advance(struct table *table, size_t section, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (; status == TL_OK && table->section < section; table->section++) {
        if (current(table)->list && !table->has_prose && tl_section_in(current(table), TL_IN_TABLE))
            status = print_list(table, why);
        list_clear(table);
    }
    return status;
}

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    struct table *table = (struct table *)sink;

    (void)why;
    list_clear(table);
    table->section = 0;
    return TL_OK;
}

static enum tl_status put_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                              struct tl_why *why)
{
    struct table *table = (struct table *)sink;
    enum tl_status status = advance(table, section, why);

    if (status != TL_OK || !tl_section_in(current(table), TL_IN_TABLE))
        return status;
    if (current(table)->columns[0].kind == TL_COLUMN_PROSE)
        print_prose(table, row);
    else if (current(table)->list)
        return list_add(table, row, why);
    else
        print_record(table, row);
    return TL_OK;
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = advance((struct table *)sink, tl_shape_sections(sink->shape), why);

    return status == TL_OK ? tl_emit_flush(stdout, why) : status;
}

static void release(struct tl_sink *sink)
{
    struct table *table = (struct table *)sink;

    list_clear(table);
    tl_mem_free(table->cells.text);
    tl_mem_free(table);
}

struct tl_sink *tl_sink_table(const char *temp_dir)
{
    struct table *table = tl_mem_new(1, sizeof *table);

    table->sink = (struct tl_sink){begin, put_row, end, release, NULL};
    table->temp_dir = temp_dir;
    return &table->sink;
}

void tl_sink_table_names(struct tl_sink *table, struct tl_workspace *const *ws)
{
    ((struct table *)table)->ws = ws;
}

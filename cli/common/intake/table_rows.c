/* Rows on their way to the reader: which of them is the header, and which are none. */
#include "base/fnv.h"
#include "column.h"
#include "private.h"

#include "tl/codec.h"

/* ---- looking for the row that names the columns ---- */

#define SEARCH_LINES 200u

/* A sheet numbers its own rows, and may give them all one number. */
static enum tl_status search_on(struct tl_table_search *s, const struct tl_csv_row *row)
{
    return ++s->rows < SEARCH_LINES && row->line < SEARCH_LINES ? TL_OK : TL_ERR_EARLY;
}

enum tl_status tl_table_search_row(void *search, const struct tl_csv_row *row)
{
    struct tl_table_search *s = search;
    size_t names = s->wants->names(s->wants->context, row);

    if (names > s->most) {
        s->most = names;
        s->line = row->line;
    }
    return search_on(s, row);
}

enum tl_status tl_table_search_bad(void *search, const struct tl_csv_row *row, const char *why)
{
    (void)why;
    return search_on(search, row);
}

/* ---- the rows from there on ---- */

/* Some banks end each row with a delimiter, and not the one that names the columns. */
static size_t cells_of(const struct tl_csv_row *row, size_t columns)
{
    size_t count = row->count;

    while (columns > 0 && count > columns && row->field[count - 1u].len == 0)
        count--;
    return count > columns ? row->count : count;
}

/* A sheet has no cells where nothing stands; a CSV of it would. */
static enum tl_status give(const struct tl_table_rows *r, const struct tl_csv_row *row)
{
    struct tl_bytes field[TL_CSV_FIELDS_MAX];
    struct tl_csv_row wide = *row;

    if (r->text != NULL) {
        wide.count = cells_of(row, r->table.columns);
        return r->sink->row(r->sink->context, &wide);
    }
    for (size_t i = 0; i < r->table.columns; i++)
        field[i] = i < row->count ? row->field[i] : TL_BYTES_NONE;
    wide.count = r->table.columns;
    wide.field = field;
    return r->sink->row(r->sink->context, &wide);
}

/* A column is wanted when it counts as a row of its own. */
static void header_take(struct tl_table_rows *r, const struct tl_csv_row *row)
{
    r->table.columns = row->count;
    r->header = tl_fnv(TL_FNV_START, row->raw);
    for (size_t i = 0; i < row->count; i++) {
        const struct tl_csv_row alone = {row->line, 1, &row->field[i], row->field[i], false};

        r->table.wanted[i] = r->wants->names(r->wants->context, &alone) > 0;
    }
}

static bool is_none(const struct tl_table_rows *r, const struct tl_csv_row *row)
{
    return !r->wants->headless && !r->wants->whole &&
           (tl_fnv(TL_FNV_START, row->raw) == r->header || tl_total_row(row, &r->table));
}

enum tl_status tl_table_lines_check(const struct tl_table_wants *wants, size_t lines,
                                    struct tl_why *why)
{
    size_t max = wants->lines_max != 0 ? wants->lines_max : TL_TABLE_LINES_MAX;

    return lines <= max
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT,
                            "it has more than %zu rows, the limit for this kind of file; split it",
                            max);
}

static enum tl_status count_row(struct tl_table_rows *r, const struct tl_csv_row *row)
{
    r->rows++;
    return tl_table_lines_check(r->wants, r->rows > row->line ? r->rows : row->line, r->why);
}

enum tl_status tl_table_rows_row(void *rows, const struct tl_csv_row *row)
{
    struct tl_table_rows *r = rows;
    enum tl_status status = count_row(r, row);

    if (status != TL_OK || (tl_total_blank(row) && !(r->wants->wordless && r->table.columns > 0)))
        return status;
    if (row->line < r->found->header_line)
        return r->wants->whole ? r->sink->row(r->sink->context, row) : TL_OK;
    if (r->table.columns == 0) {
        header_take(r, row);
    } else if (is_none(r, row)) {
        if (r->found->passed++ == 0)
            r->found->passed_line = row->line;
        return TL_OK;
    } else if (r->text != NULL && tl_cut_see(&r->cut, row, r->table.columns)) {
        r->found->cut = true;
        if (!r->wants->whole)
            return r->sink->bad(r->sink->context, row,
                                "the file may be cut off in this row; if it is whole, add a line "
                                "break at its end");
    }
    return give(r, row);
}

enum tl_status tl_table_rows_bad(void *rows, const struct tl_csv_row *row, const char *why)
{
    struct tl_table_rows *r = rows;
    enum tl_status status = count_row(r, row);

    if (status != TL_OK || row->line < r->found->header_line)
        return status;
    /* No header was found, and this may be why: later rows would only be refused one by one. */
    if (r->found->header_line == 0 && r->table.columns == 0 &&
        (why == tl_csv_too_long || why == tl_csv_too_wide))
        return tl_why_set(r->why, TL_ERR_LIMIT, "line %zu: %s", row->line, why);
    return r->sink->bad(r->sink->context, row, why);
}

size_t tl_table_names_any(void *context, const struct tl_csv_row *row)
{
    size_t count = 0;

    for (const char **name = context; *name != NULL; name++)
        count += tl_column_find(row, tl_bytes_str(*name)) >= 0;
    return count;
}

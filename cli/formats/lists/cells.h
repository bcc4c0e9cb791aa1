/* cells.h -- a table in memory, with what its columns hold and the role of each. */
#ifndef TL_LISTS_CELLS_H
#define TL_LISTS_CELLS_H

#include "texts.h"

#include "intake/table.h"
#include "mapping/column_values.h"
#include "mapping/headings.h"
#include "mapping/name_columns.h"

struct tl_cells_row {
    const uint32_t *start; /* of each cell in `text` */
    const char *text;
    uint32_t line;
    uint16_t count; /* up to the last cell that is filled */
    uint16_t width; /* as the file has it */
    bool dated;     /* it has a date and more: most likely an item */
};

struct tl_cells_column {
    const char *name;
    const char *example;
    struct tl_column_values values; /* of a sample of the dated rows */
    bool named;                     /* a mapping can name it: no other column has its heading */
    bool band;                      /* an aging band, such as "31 - 60" */
    bool deducted;                  /* from the amount: a deposit, credit or further payment */
    bool written_off;               /* what was written off of each invoice */
};

struct tl_cells {
    struct tl_texts **texts;
    /* The caller sets this to get the rows as an import reads them: without titles, totals and rows
     * that are broken, and with their headings as the file has them.  Every row counts as dated. */
    bool for_mapping;
    bool headless;     /* for a mapping only: the columns are called column_1 and so on */
    size_t later_rows; /* likewise: those past TL_OPEN_LIST_ROWS_MAX, which are not kept */
    struct tl_table_found found;
    struct tl_cells_row *all; /* titles, the header, then `rows` */
    size_t titles;
    const struct tl_cells_row *rows;
    size_t count;
    size_t sampled;
    size_t dated;
    struct tl_cells_column *column;
    const char **heading; /* of each column; for a mapping, "" if it is empty or cannot be named */
    size_t columns;
    size_t of[TL_LIST_ALL_ROLES]; /* the column of a role, or TL_NO_COLUMN */
    struct tl_name_columns name;  /* all columns of the customer's name */
    size_t other_due;             /* for rows whose due date is empty, or TL_NO_COLUMN */
};

/* Only the sheet, the encodings and the listener of `given` count. */
TL_MUST_USE enum tl_status tl_cells_read(struct tl_cells *cells, const char *path,
                                         struct tl_table_wants given, struct tl_why *why);
void tl_cells_free(struct tl_cells *cells);
bool tl_columns_unused(const struct tl_cells *cells, size_t column);
/* As tl_open_list's `unused`; `used` has a flag for each column. */
const char *tl_columns_left(const struct tl_cells *cells, const bool *used);
/* Trimmed and on one line; "" for TL_NO_COLUMN and past the end of the row. */
const char *tl_cell(const struct tl_cells_row *row, size_t column);

#endif

/* A customer's name, which may stand in several columns. */
#include "reader.h"

#include "base/mem.h"
#include "intake/column.h"

static const struct tl_cells_row *sample_row(const struct tl_cells *cells)
{
    size_t first = cells->count;

    for (size_t c = 0; c < cells->columns; c++) {
        if (cells->column[c].values.filled == 0 || !tl_name_is_half(cells->column[c].name))
            continue;
        for (size_t i = 0; i < first; i++)
            if ((cells->dated == 0 || cells->rows[i].dated) &&
                tl_cell(&cells->rows[i], c)[0] != '\0')
                first = i;
    }
    return first < cells->count ? &cells->rows[first] : NULL;
}

void tl_names_find(struct tl_cells *cells, bool fixed)
{
    struct tl_name_candidate *columns = tl_mem_new(cells->columns + 1u, sizeof *columns);
    const struct tl_cells_row *row = sample_row(cells);
    size_t *chosen = &cells->of[TL_LIST_CUSTOMER_NAME];

    for (size_t c = 0; c < cells->columns; c++) {
        const struct tl_column_values *v = &cells->column[c].values;

        columns[c] = (struct tl_name_candidate){
            cells->column[c].name, row != NULL ? tl_cell(row, c) : "",
            c == *chosen || (tl_columns_unused(cells, c) && tl_values_may_be_name_part(v))};
    }
    cells->name = tl_name_columns_find(columns, cells->columns, *chosen, fixed);
    if (cells->name.whole != TL_NO_COLUMN)
        *chosen = cells->name.whole;
    tl_mem_free(columns);
}

const char *tl_names_cell(const struct tl_cells *cells, size_t row)
{
    const char *name = tl_cell(&cells->rows[row], cells->name.whole);

    if (name[0] != '\0')
        return name;
    for (size_t i = 0; i < cells->name.parts; i++) {
        const char *part = tl_cell(&cells->rows[row], cells->name.part[i]);

        if (tl_cell_error(tl_bytes_str(part)) != NULL)
            return part; /* so that it is known for an error, and is in no letter */
        if (part[0] != '\0')
            name = name[0] == '\0' ? part : tl_texts_print(cells->texts, "%s %s", name, part);
    }
    return name;
}

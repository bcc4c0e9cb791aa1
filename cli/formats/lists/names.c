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

/* A company that is the same in every row is the creditor.  A list's reader asks about it later,
 * but a mapping must leave it out. */
static bool may_be_part(const struct tl_cells *cells, const struct tl_cells_column *column)
{
    if (cells->for_mapping &&
        (!column->named ||
         (column->values.filled == cells->sampled &&
          tl_name_heading_of(tl_bytes_str(column->name)).part == TL_NAME_NONE &&
          !tl_values_fit(&column->values, TL_LIST_CUSTOMER_NAME, cells->sampled))))
        return false;
    return tl_values_may_be_name_part(&column->values);
}

void tl_names_find(struct tl_cells *cells, bool fixed)
{
    struct tl_name_candidate *columns = tl_mem_new(cells->columns + 1u, sizeof *columns);
    const struct tl_cells_row *row = sample_row(cells);
    size_t *chosen = &cells->of[TL_LIST_CUSTOMER_NAME];

    for (size_t c = 0; c < cells->columns; c++)
        columns[c] = (struct tl_name_candidate){
            cells->column[c].name, row != NULL ? tl_cell(row, c) : "",
            c == *chosen || (tl_columns_unused(cells, c) && may_be_part(cells, &cells->column[c]))};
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

/* ---- the creditor's own name ---- */

static bool is_always_filled(const struct tl_cells *cells, size_t column)
{
    for (size_t i = 0; i < cells->count; i++)
        if (cells->rows[i].dated && tl_cell(&cells->rows[i], column)[0] == '\0')
            return false;
    return true;
}

static bool may_hold_names(const struct tl_cells *cells, size_t c)
{
    const struct tl_column_values *v = &cells->column[c].values;

    return (tl_columns_unused(cells, c) || tl_name_columns_have(&cells->name, c)) &&
           v->letters * 2u > v->filled && tl_values_may_be_name_part(v) &&
           tl_columns_vary(cells, c);
}

bool tl_names_may_be_creditor(const struct tl_open_reader *r)
{
    static const enum tl_list_role of_customer[] = {TL_LIST_CUSTOMER_NUMBER, TL_LIST_EMAIL,
                                                    TL_LIST_STREET};
    const struct tl_cells *cells = &r->cells;
    const size_t chosen = cells->of[TL_LIST_CUSTOMER_NAME];

    if (chosen == TL_NO_COLUMN || r->fixed[TL_LIST_CUSTOMER_NAME] ||
        !tl_name_is_company(cells->column[chosen].name) ||
        tl_says(cells->column[chosen].name, "customer|client|billing") ||
        tl_columns_vary(cells, chosen) || !is_always_filled(cells, chosen))
        return false;
    for (size_t i = 0; i < TL_COUNT(of_customer); i++)
        if (tl_open_has(r, of_customer[i]) && tl_columns_vary(cells, cells->of[of_customer[i]]))
            return true;
    for (size_t c = 0; c < cells->columns; c++)
        if (may_hold_names(cells, c))
            return true;
    return false;
}

enum tl_status tl_names_ask(struct tl_open_reader *r, const char *question)
{
    const struct tl_cells *cells = &r->cells;

    for (size_t c = 0; c < cells->columns; c++)
        if (may_hold_names(cells, c))
            tl_layout_offer_column(r, c);
    tl_layout_offer_column(r, cells->of[TL_LIST_CUSTOMER_NAME]);
    if (r->list->question.count == 1)
        tl_layout_offer(r, "none", "that company is the creditor");
    return tl_layout_ask(r, "customer_name", question);
}

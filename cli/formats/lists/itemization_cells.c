/* A list's cells that itemize a debt for its validation notice (ADR 115). */
#include "reader.h"

const char *const *tl_stated_cells(struct tl_open_reader *r,
                                   const struct tl_stated_columns *columns, size_t row)
{
    const char **cells;

    if (!columns->any || tl_cell(&r->cells.rows[row], columns->of[TL_STATED_DATE])[0] == '\0')
        return NULL;
    cells = (const char **)tl_texts_room(&r->list->texts, TL_STATED_PARTS * sizeof *cells);
    for (size_t part = 0; part < TL_STATED_PARTS; part++)
        cells[part] = tl_texts_print(&r->list->texts, "%.40s",
                                     tl_cell(&r->cells.rows[row], columns->of[part]));
    if (columns->type != NULL)
        cells[TL_STATED_TYPE] = columns->type;
    return cells;
}

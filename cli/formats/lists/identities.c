/* The cells by which a credit bureau knows a list's consumers, and the facts of their debts. */
#include "reader.h"

#include "tl/basics.h"

#include "intake/column.h"

#include <stdio.h>
#include <string.h>

struct tl_identity_columns tl_identities_find(const struct tl_cells *cells, bool of_consumers)
{
    return tl_identity_columns_find(&cells->name, of_consumers ? cells->columns : 0,
                                    cells->heading);
}

const char *const *tl_identities_cells(const struct tl_cells *cells,
                                       const struct tl_identity_columns *columns, size_t row)
{
    const char **all = NULL;

    for (size_t part = 0; part < TL_IDENTITY_PARTS; part++) {
        const char *text = tl_cell(&cells->rows[row], columns->of[part]);

        if (text[0] == '\0' || tl_cell_error(tl_bytes_str(text)) != NULL)
            continue;
        if (all == NULL) {
            all = tl_texts_room(cells->texts, TL_IDENTITY_PARTS * sizeof *all);
            for (size_t i = 0; i < TL_IDENTITY_PARTS; i++)
                all[i] = "";
        }
        all[part] = text;
    }
    return all;
}

struct tl_intake_columns tl_facts_find(struct tl_open_reader *r)
{
    return tl_intake_columns_find(r->request->of_consumers ? r->cells.columns : 0,
                                  tl_layout_is(r, "dates", "dmy"), r->cells.heading);
}

/* A status that only says that the row is open is no fact. */
static bool is_plain_status(struct tl_open_reader *r, const char *text)
{
    uint8_t room[TL_INTAKE_KEPT_MAX];
    struct tl_buf subjects = tl_buf(room, sizeof room);

    return tl_intake_status_is_plain(tl_bytes_str(text)) ||
           (tl_layout_is(r, tl_texts_print(&r->list->texts, "status %s", text), "open") &&
            tl_intake_kept(TL_INTAKE_NOTE, tl_bytes_str(text), &subjects).len == 0);
}

static const char *cells_of(struct tl_open_reader *r, const struct tl_intake_columns *columns,
                            size_t row, enum tl_intake_field field)
{
    const char *all = "";

    for (size_t c = columns->of[field]; c < r->cells.columns; c++) {
        const char *text = tl_cell(&r->cells.rows[row], c);

        if (tl_intake_column_field(columns, c) != field || text[0] == '\0' ||
            (field == TL_INTAKE_STATUS && is_plain_status(r, text)))
            continue;
        if (all[0] != '\0') {
            const size_t size = strlen(all) + strlen(text) + 2u;
            char *both = tl_texts_room(r->cells.texts, size);

            TL_FORMAT_INTO(both, size, "%s%c%s", all, TL_INTAKE_BETWEEN, text);
            text = both;
        }
        all = text;
    }
    return all;
}

const char *const *tl_facts_cells(struct tl_open_reader *r, const struct tl_intake_columns *columns,
                                  size_t row)
{
    const char **all = NULL;

    for (enum tl_intake_field field = 0; field < TL_INTAKE_FIELDS; field++) {
        const char *text = cells_of(r, columns, row, field);
        uint8_t room[TL_INTAKE_KEPT_MAX];
        struct tl_buf subjects = tl_buf(room, sizeof room);
        const struct tl_bytes kept = tl_intake_kept(field, tl_bytes_str(text), &subjects);

        if (kept.len == 0)
            continue;
        if (all == NULL) {
            all = tl_texts_room(r->cells.texts, TL_INTAKE_FIELDS * sizeof *all);
            for (size_t i = 0; i < TL_INTAKE_FIELDS; i++)
                all[i] = "";
        }
        all[field] =
            subjects.len > 0 ? tl_texts_copy(r->cells.texts, (const char *)room, kept.len) : text;
    }
    return all;
}

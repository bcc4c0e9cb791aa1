/* Converts rows from the database to result rows. */
#include "db_json.h"

#include "result/emit.h"

struct tl_json *tl_db_json(const struct tl_db_row *row)
{
    struct tl_json *object = tl_json_object();

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_cell *cell = &row->cell[i];

        if (cell->kind == TL_CELL_INT)
            tl_json_set_int(object, row->name[i], cell->number);
        else if (cell->kind == TL_CELL_TEXT)
            tl_json_set(object, row->name[i], tl_json_text(cell->bytes));
        else if (cell->kind == TL_CELL_BLOB)
            tl_json_set(object, row->name[i], tl_json_hex(cell->bytes));
    }
    return object;
}

struct tl_json *tl_db_json_rows(struct tl_db *db, const char *sql, const struct tl_cell *cells,
                                size_t count)
{
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (row, db, sql, cells, count)
        tl_json_add(rows, tl_db_json(row));
    return rows;
}

enum tl_status tl_db_emit(struct tl_db *db, const struct tl_db_emit *emit, struct tl_why *why)
{
    TL_EACH_ROW (row, db, emit->sql, emit->cells, emit->count) {
        struct tl_json *object = tl_db_json(row);
        enum tl_status status;

        if (emit->admits != NULL && !emit->admits(emit->rule, object)) {
            tl_json_free(object);
            continue;
        }
        if (emit->amend != NULL)
            emit->amend(emit->host, object);
        status = tl_emit_row(emit->sink, emit->section, object, why);
        if (status != TL_OK)
            return status;
    }
    return tl_why_wrap(why, tl_db_status(db, why), "cannot read the reporting database");
}

/* Table stored_figure: see stored_figures.h. */
#include "stored_figures.h"
#include "table.h"

#include "base/today.h"

#define STORED_MAX "64"

int64_t tl_figure_reserve(struct tl_db *book, const char *name, int32_t day)
{
    struct tl_cell cells[] = {tl_cell_text(name), tl_cell_int(day), tl_cell_int(0),
                              tl_cell_int(tl_now_s())};
    int64_t reserved;

    tl_random(&cells[2].number, sizeof cells[2].number);
    tl_db_begin(book);
    tl_db_put(book,
              "DELETE FROM stored_figure WHERE day < ? OR name NOT IN (SELECT name FROM"
              " stored_figure ORDER BY reserved_s DESC LIMIT " STORED_MAX ")",
              &cells[1], 1);
    tl_db_put(book,
              "INSERT INTO stored_figure (name, day, token, reserved_s) VALUES (?, ?, ?, ?) ON"
              " CONFLICT (name) DO NOTHING",
              cells, 4);
    reserved = tl_db_number(book, "SELECT token FROM stored_figure WHERE name = ?", cells, 1, 0);
    tl_db_script(book, "COMMIT");
    tl_db_rollback(book);
    return reserved;
}

void tl_figure_store(struct tl_db *book, int64_t reserved, const struct tl_stored_figure *figure)
{
    const struct tl_cell began = tl_cell_int(figure->began_s);

    tl_db_begin(book);
    tl_db_put(book,
              "UPDATE stored_figure SET reserved_s = ?, began_s = ?, height = ?, took_ms = ?, value"
              " = ? WHERE name = ? AND day = ? AND token = ? AND coalesce(began_s, 0) <= ?",
              TL_VALUES(began, began, figure->height, figure->took_ms, tl_cell_blob(figure->value),
                        figure->name, figure->day, reserved, began));
    tl_db_script(book, "COMMIT");
    tl_db_rollback(book);
}

void tl_figure_find(struct tl_db *book, const char *name, int32_t day,
                    void (*take)(void *host, const struct tl_stored_figure *figure), void *host)
{
    struct tl_stored_figure figure = {.name = name, .day = day};

    TL_FIRST_ROW (
        row, book,
        "SELECT began_s, height, took_ms, value FROM stored_figure WHERE name = ? AND day = ?"
        " AND began_s IS NOT NULL",
        TL_VALUES(name, day)) {
        figure.began_s = tl_row_int(row, "began_s");
        figure.height = tl_row_int(row, "height");
        figure.took_ms = tl_row_int(row, "took_ms");
        figure.value = tl_row_bytes(row, "value");
        take(host, &figure);
    }
}

/* `token` tells a row from one of that name that was deleted.  The value comes last, so that
 * reading another column does not read it. */
const struct tl_table tl_table_figure = {
    .tables = "CREATE TABLE IF NOT EXISTS stored_figure (name TEXT PRIMARY KEY, day INTEGER NOT"
              " NULL, token INTEGER NOT NULL, reserved_s INTEGER NOT NULL, began_s INTEGER, height"
              " INTEGER, took_ms INTEGER, value BLOB);"};

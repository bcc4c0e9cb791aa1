/* What SQLite and PostgreSQL have in common behind db.h. */
#include "private.h"

#include "base/mem.h"

#include "tl/check.h"

#include <stdarg.h>

struct tl_cell tl_cell_int(int64_t number)
{
    return (struct tl_cell){.kind = TL_CELL_INT, .number = number};
}

struct tl_cell tl_cell_bytes(struct tl_bytes text)
{
    return (struct tl_cell){.kind = TL_CELL_TEXT, .bytes = text};
}

struct tl_cell tl_cell_text(const char *text)
{
    return text == NULL ? (struct tl_cell){.kind = TL_CELL_NONE}
                        : tl_cell_bytes(tl_bytes_str(text));
}

struct tl_cell tl_cell_blob(struct tl_bytes bytes)
{
    return (struct tl_cell){.kind = TL_CELL_BLOB, .bytes = bytes};
}

void tl_cell_copy(char *out, size_t cap, const struct tl_cell *cell)
{
    tl_bytes_copy(out, cap, cell->kind == TL_CELL_TEXT ? cell->bytes : TL_BYTES_NONE);
}

bool tl_cell_is(const struct tl_cell *cell, const char *text)
{
    return cell->kind == TL_CELL_TEXT && tl_bytes_eq(cell->bytes, tl_bytes_str(text));
}

void tl_db_close(struct tl_db *db)
{
    for (struct tl_db *next; db != NULL; db = next) {
        next = db->replaced;
        tl_mem_free(db->watch);
        db->library->close(db); /* a transaction that was not committed never was */
    }
}

void tl_db_replace(struct tl_db *db, struct tl_db *take)
{
    TL_CHECK(db->replaced == NULL);
    tl_db_rollback(take);
    tl_db_fail(take, TL_ERR_STORE, "the database has moved; try again");
    db->replaced = take;
}

void tl_db_durable(struct tl_db *db)
{
    db->durable = true;
    if (!tl_db_is_far(db))
        tl_db_script(db, "PRAGMA synchronous = FULL");
}

void tl_db_watch_take(struct tl_db *db, struct tl_db_watch *watch)
{
    TL_CHECK(db->watch == NULL);
    db->watch = watch;
}

struct tl_db_watch *tl_db_watch_of(const struct tl_db *db)
{
    return db->watch;
}

enum tl_status tl_db_status(const struct tl_db *db, struct tl_why *why)
{
    return db->status == TL_OK ? TL_OK : tl_why_set(why, db->status, "%s", db->why.text);
}

void tl_db_fail(struct tl_db *db, enum tl_status status, const char *format, ...)
{
    va_list values;

    if (db->status != TL_OK)
        return;
    db->status = status;
    va_start(values, format);
    tl_shorten_list(db->why.text, sizeof db->why.text, format, values);
    va_end(values);
}

void tl_db_rollback(struct tl_db *db)
{
    db->library->rollback(db);
}

void tl_db_reset(struct tl_db *db)
{
    tl_db_rollback(db);
    db->status = TL_OK;
    if (db->library->reconnect != NULL)
        db->library->reconnect(db);
}

/* ---- statements ---- */

void tl_db_script(struct tl_db *db, const char *sql)
{
    if (db->status == TL_OK)
        db->library->script(db, sql);
}

void tl_db_begin(struct tl_db *db)
{
    if (db->status == TL_OK)
        db->library->begin(db);
}

void tl_db_much(struct tl_db *db, bool much)
{
    if (db->library->room != NULL)
        db->library->room(db, much ? TL_DB_MUCH : TL_DB_LITTLE);
}

void tl_db_sorting(struct tl_db *db)
{
    if (db->library->room != NULL)
        db->library->room(db, TL_DB_SORTING);
}

void tl_db_roomy(struct tl_db *db, bool roomy)
{
    if (db->library->room != NULL)
        db->library->room(db, roomy ? TL_DB_ROOMY : TL_DB_LITTLE);
}

void tl_db_snapshot(struct tl_db *db)
{
    if (!tl_db_is_far(db))
        tl_db_script(db, "BEGIN");
}

void tl_db_put(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count)
{
    if (db->status == TL_OK)
        db->library->put(db, &(struct tl_db_question){sql, cells, count, false});
}

int64_t tl_db_run(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count)
{
    return db->status == TL_OK
               ? db->library->run(db, &(struct tl_db_question){sql, cells, count, false})
               : 0;
}

/* ---- rows ---- */

const struct tl_db_row *tl_db_rows_open(enum tl_db_extent extent, struct tl_db *db, const char *sql,
                                        const struct tl_cell *cells, size_t count)
{
    const struct tl_db_question question = {sql, cells, count, extent != TL_ROWS_ALL};
    struct tl_db_cursor *cursor = db->status == TL_OK ? db->library->open(db, &question) : NULL;

    if (cursor == NULL)
        return NULL;
    cursor->row = (struct tl_db_row){0, cursor->name, cursor->cell};
    cursor->db = db;
    cursor->only_first = extent == TL_ROWS_FIRST;
    return &cursor->row;
}

bool tl_db_rows_next(const struct tl_db_row *row)
{
    struct tl_db_cursor *cursor = (struct tl_db_cursor *)row;
    bool found;

    if (cursor == NULL || cursor->db->status != TL_OK || (cursor->begun && cursor->only_first))
        return false;
    found = cursor->db->library->next(cursor);
    cursor->begun = true;
    return found;
}

void tl_db_rows_close(const struct tl_db_row *const *row)
{
    struct tl_db_cursor *cursor = (struct tl_db_cursor *)*row;

    if (cursor != NULL)
        cursor->db->library->finish(cursor);
}

const struct tl_cell *tl_row_cell(const struct tl_db_row *row, const char *column)
{
    for (size_t i = 0; i < row->count; i++)
        if (row->name[i][0] == column[0] && strcmp(row->name[i], column) == 0)
            return &row->cell[i];
    tl_panic(__FILE__, __LINE__, column);
}

int64_t tl_row_int(const struct tl_db_row *row, const char *column)
{
    return tl_row_cell(row, column)->number;
}

struct tl_bytes tl_row_bytes(const struct tl_db_row *row, const char *column)
{
    return tl_row_cell(row, column)->bytes;
}

int64_t tl_db_number(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count,
                     int64_t unless)
{
    TL_FIRST_ROW (row, db, sql, cells, count)
        if (row->count != 0 && row->cell[0].kind == TL_CELL_INT)
            return row->cell[0].number;
    return unless;
}

/* ---- what is there ---- */

bool tl_db_is_empty(struct tl_db *db)
{
    return tl_db_number(db, db->library->how_many, NULL, 0, 0) == 0;
}

bool tl_db_has(struct tl_db *db, const char *name)
{
    const struct tl_cell cell = tl_cell_text(name);

    if (db->status == TL_OK && db->library->knows != NULL && db->library->knows(db, name))
        return true;
    return tl_db_number(db, db->library->is_there, &cell, 1, 0) != 0;
}

bool tl_db_any(struct tl_db *db, const char *table)
{
    TL_TEXT(sql, "SELECT 1 FROM %s LIMIT 1", table);

    return tl_db_number(db, sql, NULL, 0, 0) != 0;
}

const char *tl_db_views(const struct tl_db *db)
{
    return db->library->views;
}

const char *tl_db_tables(const struct tl_db *db)
{
    return db->library->tables;
}

bool tl_db_is_far(const struct tl_db *db)
{
    return db->library->fill != NULL;
}

void tl_db_clear(struct tl_db *db, const char *table)
{
    const struct tl_cell name = tl_cell_text(table);

    if (db->library->cascades != NULL)
        TL_FIRST_ROW (row, db, db->library->cascades, &name, 1)
            tl_db_fail(
                db, TL_ERR_CONFLICT,
                "a foreign key would carry the deletion of its rows into table %s; drop that key",
                tl_cell_chars(&row->cell[0]));
    TL_TEXT(sql, "DELETE FROM \"%s\"", table);
    tl_db_script(db, sql);
}

void tl_db_fill(struct tl_db *to, struct tl_db *from, const char *table)
{
    TL_CHECK(tl_db_is_far(to));
    if (to->status == TL_OK)
        to->library->fill(to, from, table);
}

void tl_db_make(struct tl_db *db)
{
    if (db->status == TL_OK)
        db->library->make(db);
}

void tl_db_keyless(struct tl_db *db, const char *table)
{
    if (db->library->keyless == NULL)
        return;
    TL_TEXT(sql, "ALTER TABLE \"%s\" %s", table, db->library->keyless);
    tl_db_script(db, sql);
}

const char *tl_cell_chars(const struct tl_cell *cell)
{
    return cell->bytes.len > 0 ? (const char *)cell->bytes.ptr : "";
}

char *tl_cell_dup(const struct tl_cell *cell)
{
    return tl_mem_copy(tl_cell_chars(cell), cell->bytes.len);
}

char *tl_cell_dup_or_null(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_TEXT ? tl_mem_copy((const char *)cell->bytes.ptr, cell->bytes.len)
                                      : NULL;
}

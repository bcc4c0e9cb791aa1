/* db.h -- a database for one member's book: statements with values in, rows out.
 *
 * The only adapter for SQLite and PostgreSQL, which take the same SQL; values are written `?`.
 * The first failure stays until tl_db_reset: later calls do nothing, so callers go on in a straight
 * line and ask tl_db_status at the end of an operation.  Other programs may read meanwhile.  A
 * transaction is there whole or not at all, also after a power cut, which may undo the last ones.
 * One thread.
 *
 * An SQLite file is its owner's alone (mode 0600).  In a PostgreSQL database the book has a schema
 * of its own, `tallystick` or the one that the connection string's options name in search_path.
 * Nothing outlives a transaction there, so a pooler may lend the connection to other programs. */
#ifndef TL_BOOK_DB_H
#define TL_BOOK_DB_H

#include "tl/basics.h"
#include "tl/status.h"
#include "tl/why.h"

struct tl_db;

enum tl_cell_kind { TL_CELL_NONE, TL_CELL_INT, TL_CELL_TEXT, TL_CELL_BLOB };
struct tl_cell {
    enum tl_cell_kind kind;
    int64_t number;
    struct tl_bytes bytes; /* borrowed for the call */
};
struct tl_cell tl_cell_int(int64_t number);
/* NULL: no value. */
struct tl_cell tl_cell_text(const char *text);
struct tl_cell tl_cell_bytes(struct tl_bytes text);
struct tl_cell tl_cell_blob(struct tl_bytes bytes);
/* A cell's text, or "" without one: borrowed, and as a copy to free with tl_mem_free. */
const char *tl_cell_chars(const struct tl_cell *cell);
char *tl_cell_dup(const struct tl_cell *cell);
/* tl_cell_copy writes a text with its terminator, which must fit; "" if the cell has none. */
void tl_cell_copy(char *out, size_t cap, const struct tl_cell *cell);

static inline struct tl_cell tl_cell_same(struct tl_cell cell)
{
    return cell;
}
/* Whether the cell has that text. */
bool tl_cell_is(const struct tl_cell *cell, const char *text);

/* TL_VALUES(a, b) stands for the two arguments `cells, count`.  A value is a number, a text, or a
 * struct tl_cell.  There are at most 16. */
/* clang-format off */
#define TL_CELL(v) _Generic((v), struct tl_cell: tl_cell_same, char *: tl_cell_text, \
                            const char *: tl_cell_text, default: tl_cell_int)(v)
#define TL_CELLS_1(v) TL_CELL(v)
#define TL_CELLS_2(v, ...) TL_CELL(v), TL_CELLS_1(__VA_ARGS__)
#define TL_CELLS_3(v, ...) TL_CELL(v), TL_CELLS_2(__VA_ARGS__)
#define TL_CELLS_4(v, ...) TL_CELL(v), TL_CELLS_3(__VA_ARGS__)
#define TL_CELLS_5(v, ...) TL_CELL(v), TL_CELLS_4(__VA_ARGS__)
#define TL_CELLS_6(v, ...) TL_CELL(v), TL_CELLS_5(__VA_ARGS__)
#define TL_CELLS_7(v, ...) TL_CELL(v), TL_CELLS_6(__VA_ARGS__)
#define TL_CELLS_8(v, ...) TL_CELL(v), TL_CELLS_7(__VA_ARGS__)
#define TL_CELLS_9(v, ...) TL_CELL(v), TL_CELLS_8(__VA_ARGS__)
#define TL_CELLS_10(v, ...) TL_CELL(v), TL_CELLS_9(__VA_ARGS__)
#define TL_CELLS_11(v, ...) TL_CELL(v), TL_CELLS_10(__VA_ARGS__)
#define TL_CELLS_12(v, ...) TL_CELL(v), TL_CELLS_11(__VA_ARGS__)
#define TL_CELLS_13(v, ...) TL_CELL(v), TL_CELLS_12(__VA_ARGS__)
#define TL_CELLS_14(v, ...) TL_CELL(v), TL_CELLS_13(__VA_ARGS__)
#define TL_CELLS_15(v, ...) TL_CELL(v), TL_CELLS_14(__VA_ARGS__)
#define TL_CELLS_16(v, ...) TL_CELL(v), TL_CELLS_15(__VA_ARGS__)
#define TL_CELLS_OF(n, ...) (const struct tl_cell[]){TL_CELLS_##n(__VA_ARGS__)}, n
#define TL_CELLS_COUNTED(a, b, c, d, e, f, g, h, i, j, k, l, m, o, p, q, n, ...) n
#define TL_CELLS_EXPANDED(n, ...) TL_CELLS_OF(n, __VA_ARGS__)
#define TL_VALUES(...) TL_CELLS_EXPANDED( \
    TL_CELLS_COUNTED(__VA_ARGS__, 16, 15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0), __VA_ARGS__)
/* clang-format on */

/* One row of an answer; it lives until the next one. */
struct tl_db_row {
    size_t count;
    const char *const *name;
    const struct tl_cell *cell;
};
#define TL_DB_COLUMNS_MAX 64u
/* A column by its name.  One that the query lacks stops the program. */
const struct tl_cell *tl_row_cell(const struct tl_db_row *row, const char *column);
int64_t tl_row_int(const struct tl_db_row *row, const char *column); /* 0 without a number */
struct tl_bytes tl_row_bytes(const struct tl_db_row *row, const char *column);
/* tl_cell_copy into an array. */
#define TL_ROW_COPY(array, row, column)                                                            \
    tl_cell_copy(array, TL_ARRAY_BYTES(array), tl_row_cell(row, column))

/* tl_db_open opens a file, or a PostgreSQL database: postgresql://user@host/name or libpq's
 * `host=... dbname=...`.  NULL: tables that no other program sees, and that are gone with *out. */
TL_MUST_USE enum tl_status tl_db_open(struct tl_db **out, const char *path, struct tl_why *why);
bool tl_db_is_server(const char *path);
/* tl_db_title writes which database that is, for people: without a password. */
void tl_db_title(char *out, size_t cap, const char *path);
void tl_db_close(struct tl_db *db);
/* tl_db_status says how everything so far went. */
TL_MUST_USE enum tl_status tl_db_status(const struct tl_db *db, struct tl_why *why);
/* tl_db_fail records a failure of the caller's, such as a record that does not decode, unless there
 * is one already.  The open transaction will not commit. */
void tl_db_fail(struct tl_db *db, enum tl_status status, const char *format, ...) TL_PRINTF(3, 4);
/* tl_db_rollback undoes the open transaction, if any.  It works after a failure, which stays. */
void tl_db_rollback(struct tl_db *db);
/* tl_db_reset starts an operation: it rolls back, forgets the last failure, and reconnects if the
 * server was lost.  Not from a visitor. */
void tl_db_reset(struct tl_db *db);
/* tl_db_script runs several statements without values, such as a schema. */
void tl_db_script(struct tl_db *db, const char *sql);
/* tl_db_begin begins a transaction; who else would write waits for its end.  A script ends it:
 * COMMIT or ROLLBACK.  TL_ERR_FULL: another writer has committed nothing for a minute. */
void tl_db_begin(struct tl_db *db);
/* tl_db_much: until it is called again with false, writing may take 300 MiB of memory, two more
 * threads, and 2 GiB more of SQLite's log. */
void tl_db_much(struct tl_db *db, bool much);
/* tl_db_sorting is for building indexes, until the next tl_db_much.  The cache is small, because
 * sorting takes as much memory again. */
void tl_db_sorting(struct tl_db *db);
/* tl_db_roomy allows one more thread and 40 MiB, and 64 more while a query sorts. */
void tl_db_roomy(struct tl_db *db, bool roomy);
/* tl_db_snapshot saves locking the file for each of many queries, until tl_db_rollback.  They do
 * not see what others write meanwhile, except on a server.  Not in a transaction, and no writes. */
void tl_db_snapshot(struct tl_db *db);
/* tl_db_put runs one statement that gives nothing back.  For many rows: nobody waits for each,
 * so in a transaction its failure may show only after the next call of another kind. */
void tl_db_put(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count);
/* tl_db_run runs one statement; gives how many rows it changed. */
int64_t tl_db_run(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count);
/* These loop over the rows of a query:
 *
 *     TL_EACH_ROW (row, db, "SELECT tried_s FROM refund WHERE id = ?", TL_VALUES(id))
 *         tried_s = tl_row_int(row, "tried_s");
 *
 * TL_EACH_ROW is for any number of rows.  TL_FEW_ROWS is for an answer that is known to be short,
 * and takes one round trip; so does TL_FIRST_ROW, whose body runs at most once.  A failure of the
 * database ends the loop.  The body may break or return, and run other statements, but it may not
 * begin or end a transaction.  Outside tl_db_begin a server has no transaction open while it runs.
 */
#define TL_EACH_ROW(row, ...)  TL_ROWS (row, TL_ROWS_ALL, __VA_ARGS__)
#define TL_FEW_ROWS(row, ...)  TL_ROWS (row, TL_ROWS_FEW, __VA_ARGS__)
#define TL_FIRST_ROW(row, ...) TL_ROWS (row, TL_ROWS_FIRST, __VA_ARGS__)
#define TL_ROWS(row, extent, ...)                                                                  \
    for (const struct tl_db_row *const row                                                         \
         __attribute__((cleanup(tl_db_rows_close))) = tl_db_rows_open(extent, __VA_ARGS__);        \
         tl_db_rows_next(row);)
enum tl_db_extent { TL_ROWS_ALL, TL_ROWS_FEW, TL_ROWS_FIRST };
const struct tl_db_row *tl_db_rows_open(enum tl_db_extent extent, struct tl_db *db, const char *sql,
                                        const struct tl_cell *cells, size_t count);
bool tl_db_rows_next(const struct tl_db_row *row);
void tl_db_rows_close(const struct tl_db_row *const *row);

/* A list after IN, for one round trip in place of many.  Repeat a value to fill it. */
#define TL_DB_LIST_COUNT 32u
#define TL_DB_LIST       "(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)"

/* TL_RECORDS loops in the same way over structs, which a reader makes of the rows.  A struct lives
 * as long as its row, and is then wiped.  The arguments after `host` are those of tl_db_rows_open.
 */
struct tl_row_reader {
    size_t bytes; /* of the struct, with any room after it that it points into */
    bool (*read)(void *record, void *host, const struct tl_db_row *row); /* false skips the row */
    void (*release)(
        void *record); /* optional: frees what a struct owns, and accepts a zeroed one */
};
#define TL_RECORDS(type, record, reader, host, ...)                                                \
    TL_OPENED_RECORDS(type, record,                                                                \
                      tl_db_records_open(&(reader), host, tl_db_rows_open(__VA_ARGS__)))
/* The same for what tl_db_records_open has given. */
#define TL_OPENED_RECORDS(type, record, ...)                                                       \
    for (const type *const record __attribute__((cleanup(tl_db_records_close))) = __VA_ARGS__;     \
         tl_db_records_next(record);)
const void *tl_db_records_open(const struct tl_row_reader *reader, void *host,
                               const struct tl_db_row *rows);
bool tl_db_records_next(const void *record);
void tl_db_records_close(const void *variable);

/* What to do with each row, for a function that gathers rows from several queries. */
struct tl_db_visitor {
    bool (*visit)(void *host, const struct tl_db_row *row); /* false ends the walk */
    void *host;
};

/* tl_db_number gives the first value of the first row, or `unless` where there is none. */
int64_t tl_db_number(struct tl_db *db, const char *sql, const struct tl_cell *cells, size_t count,
                     int64_t unless);

/* What is there: tables and views of this book, or of whoever else has the database. */
bool tl_db_is_empty(struct tl_db *db);
bool tl_db_has(struct tl_db *db, const char *name);
/* Whether a table, which must exist, has a row. */
bool tl_db_any(struct tl_db *db, const char *table);
/* These give the query for the name of each view, and of each table. */
const char *tl_db_views(const struct tl_db *db);
const char *tl_db_tables(const struct tl_db *db);
/* Every question goes to a server and back. */
bool tl_db_is_far(const struct tl_db *db);
/* tl_db_clear deletes all rows of a table.  TL_ERR_CONFLICT: a foreign key would carry that into
 * another table. */
void tl_db_clear(struct tl_db *db, const char *table);
/* tl_db_fill puts all rows of an SQLite table into the same, empty one on a server.  In a
 * transaction. */
void tl_db_fill(struct tl_db *to, struct tl_db *from, const char *table);
/* tl_db_make prepares an empty database for its first table. */
void tl_db_make(struct tl_db *db);
/* tl_db_keyless declares a table without a primary key, so that a server that publishes its changes
 * lets rows be updated and deleted. */
void tl_db_keyless(struct tl_db *db, const char *table);
/* tl_cell_dup, but NULL for a cell without a text. */
char *tl_cell_dup_or_null(const struct tl_cell *cell);

#endif

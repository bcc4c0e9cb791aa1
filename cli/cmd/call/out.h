/* out.h -- one answer, three renderings: table, CSV, JSON.
 *
 * A command builds its answer as JSON values and says which columns a person
 * wants to see; the rest follows.  Numbers stand right, money (a column of kind
 * MONEY) gets its decimals in tables only: JSON and CSV keep minor units, for
 * programs.  Tables fit the terminal (grid.h).  Text that a spreadsheet would calculate has an
 * apostrophe before it in CSV; characters that act on a terminal are written out in tables
 * (shown.h). */
#ifndef TL_OUT_H
#define TL_OUT_H

#include "base/json.h"
#include "grid.h"

#include "tl/why.h"

#include <stdio.h>

enum tl_out_format { TL_OUT_TABLE, TL_OUT_CSV, TL_OUT_JSON };

enum tl_column_kind { TL_COLUMN_TEXT, TL_COLUMN_NUMBER, TL_COLUMN_MONEY };

struct tl_column {
    const char *key;   /* member of each row */
    const char *title; /* heading of the table */
    enum tl_column_kind kind;
};
#define TL_COLUMN_END                                                                              \
    {                                                                                              \
        NULL, NULL, TL_COLUMN_TEXT                                                                 \
    }
/* An end that names the columns which a narrow terminal keeps: their keys with blanks between, what
 * matters most first. */
#define TL_COLUMN_END_KEEP(keys)                                                                   \
    {                                                                                              \
        NULL, keys, TL_COLUMN_TEXT                                                                 \
    }

struct tl_out {
    enum tl_out_format format;
    uint32_t money_exponent; /* how many decimals MONEY columns show; 2 unless set */
    bool verbatim;           /* CSV that a program reads again: no text is marked as such */
};

/* tl_out_rows prints an array of objects; tl_out_one one object, as pairs of
 * name and value in a table.  Both consume nothing. */
void tl_out_rows(const struct tl_out *out, const struct tl_column *columns,
                 const struct tl_json *rows);
void tl_out_one(const struct tl_out *out, const struct tl_column *columns,
                const struct tl_json *object);

/* Rows printed as they come, however many there are: together what tl_out_rows prints.  The
 * cells of a table wait in a nameless file until its columns are known to be wide enough. */
#define TL_OUT_COLUMNS_MAX 24u
struct tl_out_stream {
    const struct tl_out *out;
    const struct tl_column *columns;
    size_t rows;
    FILE *cells;
    struct tl_grid grid;
};
/* False, also at the end: there is no room for that file, and errno says why. */
TL_MUST_USE bool tl_out_begin(struct tl_out_stream *stream, const struct tl_out *out,
                              const struct tl_column *columns);
void tl_out_row(struct tl_out_stream *stream, const struct tl_json *row);
TL_MUST_USE bool tl_out_end(struct tl_out_stream *stream);
/* tl_out_flush says whether all of stdout was taken. */
bool tl_out_flush(void);
/* tl_out_finish does the same, and on failure names where stdout leads and the cause. */
TL_MUST_USE enum tl_status tl_out_finish(struct tl_why *why);

#endif

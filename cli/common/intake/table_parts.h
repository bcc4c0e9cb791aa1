/* table_parts.h -- what reading text and reading workbooks share; private to table*.c. */
#ifndef TL_TABLE_PARTS_H
#define TL_TABLE_PARTS_H

#include "cut.h"
#include "table.h"
#include "total.h"

/* ---- looking for the row that names the columns ---- */

struct tl_table_search {
    const struct tl_table_wants *wants;
    size_t most; /* wanted columns that one row names */
    size_t line; /* that row's */
    size_t rows; /* seen so far */
};
/* Both are for a sink; the search ends after some hundred lines with TL_ERR_EARLY. */
enum tl_status tl_table_search_row(void *search, const struct tl_csv_row *row);
enum tl_status tl_table_search_bad(void *search, const struct tl_csv_row *row, const char *why);

/* ---- the rows from there on ---- */

struct tl_table_rows {
    const struct tl_table_wants *wants;
    const struct tl_csv_sink *sink;
    struct tl_table_found *found;
    struct tl_why *why;
    size_t rows;                 /* seen so far */
    const struct tl_text *text;  /* NULL: a workbook */
    struct tl_total_table table; /* no columns: the header is still to come */
    uint64_t header;             /* a sum of its text: long lists repeat it on each page */
    struct tl_cut cut;
};
/* tl_table_lines_check returns TL_ERR_LIMIT when the reader takes fewer than `lines`. */
TL_MUST_USE enum tl_status tl_table_lines_check(const struct tl_table_wants *wants, size_t lines,
                                                struct tl_why *why);
enum tl_status tl_table_rows_row(void *rows, const struct tl_csv_row *row);
enum tl_status tl_table_rows_bad(void *rows, const struct tl_csv_row *row, const char *why);

/* ---- the two ---- */

/* tl_table_measure reads a text file through and returns TL_ERR_LIMIT or TL_OK; other faults are
 * left to the reading proper. */
TL_MUST_USE enum tl_status tl_table_measure(const char *path, const struct tl_table_wants *wants,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_table_text(struct tl_text *text, struct tl_table_rows *rows,
                                         struct tl_why *why);
/* tl_table_book takes `data`. */
TL_MUST_USE enum tl_status tl_table_book(uint8_t *data, size_t len, struct tl_table_rows *rows,
                                         struct tl_why *why);

#endif

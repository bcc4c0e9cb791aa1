/* private.h -- what only the files of common/intake share. */
#ifndef TL_COMMON_INTAKE_PRIVATE_H
#define TL_COMMON_INTAKE_PRIVATE_H

#include "table.h"
#include "workbook.h"
#include "xml_part.h"

#include "base/csv_rows.h"

#include "tl/bytes.h"

/* ---- cut.c ----
 * Notices a text table that ends in the middle of its last row.
 *
 * Many whole files lack the last line end, so that alone says nothing.  The row must also differ
 * from all rows above it: it has fewer cells, or its last amount or date stops early.  A cut
 * between two rows cannot be seen here. */

/* How a cell ends: "1,250.75" with '.' and two digits.  No mark: not like an amount or date. */
struct tl_cell_end {
    uint8_t mark;
    size_t digits;
};

/* Zeroed at first. */
struct tl_cut {
    size_t rows;
    bool ragged;            /* a row had fewer cells than the header */
    struct tl_cell_end end; /* that all last cells share */
};

/* tl_cut_see takes each row below the header, in order.  True: this one looks cut off. */
bool tl_cut_see(struct tl_cut *cut, const struct tl_csv_row *row, size_t columns);

/* ---- format.c ----
 * Names the format of a file that is not a readable table, from its first bytes.
 *
 * People send what their program saves, and the name says little.  A file that cannot be
 * read is named for what it is, with what to do instead. */

/* tl_format_binary looks at the raw bytes (after gunzip), tl_format_text at decoded text.  Both
 * return words that complete "it is ", such as "a PDF: ...", or NULL. */
const char *tl_format_binary(struct tl_bytes head);
const char *tl_format_text(struct tl_bytes head);
/* How the text begins for a format that bank_files/statement.h reads. */
#define TL_FORMAT_OF_BANK "a bank's file "
/* True for a zip archive, which a workbook (.xlsx) is. */
bool tl_format_zip(struct tl_bytes head);

/* total.c: recognizes rows that are not data: blank rows, totals, notes and page footers. */

/* tl_total_blank: no letter and no digit. */
bool tl_total_blank(const struct tl_csv_row *row);
/* tl_total_row: true for a total, a note or a page footer.  A debtor may be called Total, so such
 * a row must lack a wanted cell, and a total has only amounts beside its word.  In a very narrow
 * table, a total may fill every cell. */
struct tl_total_table {
    size_t columns;
    bool wanted[TL_CSV_FIELDS_MAX]; /* by the reader */
};
bool tl_total_row(const struct tl_csv_row *row, const struct tl_total_table *table);

/* table parts: what reading text and reading workbooks share; private to table*.c. */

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
    uint64_t header;             /* the header's checksum: long lists repeat it on each page */
    struct tl_cut cut;
};
/* tl_table_lines_check returns TL_ERR_LIMIT when the reader takes fewer than `lines`. */
TL_MUST_USE enum tl_status tl_table_lines_check(const struct tl_table_wants *wants, size_t lines,
                                                struct tl_why *why);
enum tl_status tl_table_rows_row(void *rows, const struct tl_csv_row *row);
enum tl_status tl_table_rows_bad(void *rows, const struct tl_csv_row *row, const char *why);

/* ---- reading a text file or a workbook ---- */

/* tl_table_measure reads a text file through and returns TL_ERR_LIMIT, TL_ERR_ENCODING or TL_OK;
 * other faults are left to the reading proper. */
TL_MUST_USE enum tl_status tl_table_measure(const char *path, const struct tl_table_wants *wants,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_table_text(struct tl_text *text, struct tl_table_rows *rows,
                                         struct tl_why *why);
/* tl_table_book reads a workbook, and takes ownership of `data`. */
TL_MUST_USE enum tl_status tl_table_book(uint8_t *data, size_t len, struct tl_table_rows *rows,
                                         struct tl_why *why);

/* workbook_parts.c: a workbook's sheets, styles and shared texts; private to workbook*.c. */

struct tl_book_sheet {
    char *name;
    char *id;   /* of the relation that names its part */
    char *part; /* or NULL */
    bool hidden;
};

struct tl_book {
    uint8_t *data;
    size_t data_len;
    struct tl_zip *zip;
    struct tl_book_sheet *sheet;
    size_t sheets;
    size_t sheets_cap;
    bool since_1904;
    bool uncomputed;    /* its writer left the formulas for Excel to compute */
    char *strings_part; /* or NULL */
    char *styles_part;  /* or NULL */
    /* Formats that show a date: by their number, and by a cell's style. */
    uint32_t *date_format;
    size_t date_formats;
    size_t date_formats_cap;
    bool *is_date;
    size_t styles;
    size_t styles_cap;
    /* Texts that cells share, one behind the other. */
    char *text;
    size_t text_len;
    size_t text_cap;
    size_t *text_end;
    size_t texts;
    size_t texts_cap;
};

TL_MUST_USE enum tl_status tl_book_parts(struct tl_book *book, struct tl_why *why);
TL_MUST_USE enum tl_status tl_book_texts(struct tl_book *book, struct tl_why *why);

/* tl_workbook_number writes a cell's number; `date`: it counts days. */
#define TL_BOOK_NUMBER_MAX 64u
void tl_workbook_number(char out[TL_BOOK_NUMBER_MAX], const char *value, bool date, bool since_1904,
                        const struct tl_book_style *style);

#endif

/* workbook.h -- the sheets of a workbook (.xlsx, ISO/IEC 29500), as rows of text.
 *
 * A cell is given as it holds its value, not as it looks: a number with all its digits and no
 * grouping, a date as a date, whatever colour, width or format hides of it.  Excel keeps dates
 * as days since 1900 or 1904, told from numbers by the format of the cell alone.  Formulas
 * have the value that was saved with them, or TL_CELL_UNCOMPUTED (column.h).  Whole numbers of more
 * than 15 digits have lost some of them in the cell; they come with an
 * exponent, 4.91712345678901E+15, for the reader to refuse.
 *
 * The archive lies in memory, its sheets are streamed; texts that cells share are held.
 * TL_ERR_LIMIT: the workbook is past one of tl/input_limits.h.
 * One thread per book.  Ownership: tl_book_close. */
#ifndef TL_INTAKE_WORKBOOK_H
#define TL_INTAKE_WORKBOOK_H

#include "base/csv_rows.h"

#include "tl/why.h"

/* How a reader wants what is no text. */
struct tl_book_style {
    const char *date_format; /* as in date_read.h; NULL: 2024-11-04 */
    char point;              /* of decimals; 0: a point */
    /* NULL, or TL_CSV_FIELDS_MAX formats for the columns that have their own, NULL for the others.
     * The sink may fill them in when it gets the header. */
    const char *const *column_format;
};

struct tl_book;

/* tl_book_open takes `data` (tl_mem_new), also when it fails.  What is another kind of archive
 * is named in *why. */
TL_MUST_USE enum tl_status tl_book_open(struct tl_book **out, uint8_t *data, size_t len,
                                        struct tl_why *why);
size_t tl_book_sheets(const struct tl_book *book);
const char *tl_book_name(const struct tl_book *book, size_t sheet);
/* A hidden sheet holds lists and helpers, and is read only when it is named. */
bool tl_book_hidden(const struct tl_book *book, size_t sheet);
/* tl_book_rows feeds the rows that have a cell to the sink, with their number as line and as
 * many fields as the last filled cell says, until it answers other than TL_OK. */
TL_MUST_USE enum tl_status tl_book_rows(struct tl_book *book, size_t sheet,
                                        const struct tl_book_style *style,
                                        const struct tl_csv_sink *sink, struct tl_why *why);
void tl_book_close(struct tl_book *book);

#endif

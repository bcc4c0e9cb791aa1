/* table.h -- the rows of a table that people sent, whatever saved it.
 *
 * Every reader of such files (imports, lists, inventories, side files) asks here and gets
 * rows as csv_rows.h gives them: first the one that names the columns, then the others, in
 * UTF-8, each with its line in the file.  What a reader wants to find tells the table apart
 * from what stands around it; nothing is decided by counting delimiters:
 * - text: see text.h.  Comma, semicolon, tab or pipe: the one with which a row names the
 *   most wanted columns; `sep=;` in the first line is obeyed;
 * - what stands above that row is passed over;
 * - a workbook (book.h) is read like text: the sheet that has the table, or the one named;
 * - rows of blanks and separators are none, and neither are totals and notes below or
 *   between: "Total", "Summe", "Saldo" with cells left empty, a single cell in a wide table.
 * The listener gets a warning for each of these choices; `found` has it for programs.
 *
 * A file past a limit (tl/input_limits.h) ends with TL_ERR_LIMIT.  A text file is measured and
 * decoded first, so the sink gets no row of one that is too long or in another encoding; a pipe or
 * a workbook is checked as it is read.
 *
 * Memory does not grow with the file.  One thread per call. */
#ifndef TL_TABLE_H
#define TL_TABLE_H

#include "base/csv_rows.h"
#include "text.h"
#include "workbook.h"

#include "tl/listener.h"

struct tl_table_wants {
    const char *sheet;          /* of a workbook; NULL: the one that has the table */
    const char *encoding;       /* given for this text; may be NULL (encoding.h) */
    const char *usual_encoding; /* of text that is not UTF-8; may be NULL */
    struct tl_book_style style; /* how its dates and numbers are to come */
    char delimiter;             /* the likely one, tried first; 0: a comma */
    size_t lines_max;           /* 0: TL_TABLE_LINES_MAX */
    bool headless;              /* no row names the columns: all are handed over */
    bool whole;                 /* titles above the header, totals and notes come too */
    bool wordless;              /* below the header, rows of signs or empty cells come too */
    bool quiet;                 /* no warnings: the file is read once more */
    const struct tl_listener *listener; /* may be NULL */
    /* How many of the wanted columns a row names; of a headless file: 1 when a row has as many
     * cells as it should, else 0.  The row with the most is the header, the first of several. */
    size_t (*names)(void *context, const struct tl_csv_row *row);
    void *context;
};

struct tl_table_found {
    char sheet[64]; /* of a workbook, maybe cut; "": text */
    char encoding[TL_ENCODING_TEXT];
    char delimiter;
    size_t header_line; /* 0: no row names a wanted column, the first one is given */
    size_t passed;      /* totals and notes behind the header */
    size_t passed_line; /* the first of them */
    bool cut;           /* the last row looks cut off; unless `whole`, it was given as a bad row */
};

/* tl_table_read feeds the rows to the sink until it answers other than TL_OK.  `why` says
 * what is wrong with the file itself; the sink tells its own.  `found` may be NULL. */
TL_MUST_USE enum tl_status tl_table_read(const char *path, const struct tl_table_wants *wants,
                                         const struct tl_csv_sink *sink,
                                         struct tl_table_found *found, struct tl_why *why);

/* tl_table_names_any is a `names` for columns with fixed names: `context` is a list of them
 * that ends with NULL. */
size_t tl_table_names_any(void *context, const struct tl_csv_row *row);

#endif

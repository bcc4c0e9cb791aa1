/* csv_rows.h -- rows of a CSV file (RFC 4180), each with the line it began on.
 *
 * The only door to libcsv.  Quotes are read strictly: a row that breaks them is
 * handed to `bad` with its text, and reading goes on at the line after the one
 * where the row began, so one stray quote never swallows the rest of a file.
 * Nothing is dropped: every line belongs to a row, a bad row, or is blank.
 * Rows and fields are borrowed for the call.  One thread per reader. */
#ifndef TL_CSV_ROWS_H
#define TL_CSV_ROWS_H

#include "tl/bytes.h"
#include "tl/input_limits.h"
#include "tl/status.h"

/* What `bad` gets, by these addresses, for a row past TL_CSV_ROW_MAX or TL_CSV_FIELDS_MAX. */
extern const char tl_csv_too_long[];
extern const char tl_csv_too_wide[];

struct tl_csv_row {
    size_t line; /* where it begins, from 1 */
    size_t count;
    const struct tl_bytes *field;
    struct tl_bytes raw; /* as in the file, without its line end */
    bool unended;        /* the file ends without a line end after it */
};

struct tl_csv_sink {
    enum tl_status (*row)(void *context, const struct tl_csv_row *row);
    enum tl_status (*bad)(void *context, const struct tl_csv_row *row, const char *why);
    void *context;
};

/* Where the bytes come from: `read` fills *len (its value on entry is the room), 0 is the end. */
struct tl_csv_source {
    enum tl_status (*read)(void *context, void *into, size_t *len);
    void *context;
};

/* tl_csv_stream feeds every row to the sink until it answers other than TL_OK. */
TL_MUST_USE enum tl_status tl_csv_stream(const struct tl_csv_source *source, char delimiter,
                                         const struct tl_csv_sink *sink);

/* tl_csv_quote appends one field to `out` (quoted when it must be); tl_csv_quote_text one
 * that a spreadsheet is to leave alone, behind an apostrophe. */
void tl_csv_quote(struct tl_buf *out, struct tl_bytes field);
void tl_csv_quote_text(struct tl_buf *out, struct tl_bytes field);
/* A `bad` for a first look at a file, after which another reading reports the rows. */
enum tl_status tl_csv_pass_over(void *context, const struct tl_csv_row *row, const char *why);

#endif

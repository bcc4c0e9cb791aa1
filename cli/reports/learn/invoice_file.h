/* invoice_file.h -- a table of past invoices: customer, issued, due, paid, amount.
 *
 * It may be any text file or workbook that intake/table.h reads, and may have other columns.  The
 * whole file decides whether days or months come first, and which decimal mark it has.  It is read
 * once, into about 100 bytes a row. */
#ifndef TL_LEARN_INVOICE_FILE_H
#define TL_LEARN_INVOICE_FILE_H

#include "tl/learn.h"
#include "tl/listener.h"

struct tl_invoice_row {
    const char *customer; /* may be empty */
    size_t line;
    int64_t amount_minor;     /* rounded; may be negative */
    uint32_t customer_number; /* the same for the same text; each empty one has its own */
    uint32_t currency;        /* the number of the one that the row or its heading names, or 0 */
    int32_t issued;
    int32_t due;
    int32_t paid; /* TL_LEARN_NEVER while open */
};

struct tl_invoice_file {
    struct tl_invoice_row *row; /* in the file's order */
    size_t rows;
    char *texts;
};

/* `exponent` is the currency's number of decimals, at most 6, and `encoding` may be NULL.  One bad
 * row refuses the file, and `why` has its line.  After TL_OK, free `out` with tl_invoice_file_fini.
 */
TL_MUST_USE enum tl_status tl_invoice_file_read(const char *path, const char *encoding,
                                                uint32_t exponent,
                                                const struct tl_listener *listener,
                                                struct tl_invoice_file *out, struct tl_why *why);
void tl_invoice_file_fini(struct tl_invoice_file *file);

/* The rows as a history, in which everything was recorded on the day it happened. */
struct tl_learn_history *tl_invoice_file_history(const struct tl_invoice_file *file);

#endif

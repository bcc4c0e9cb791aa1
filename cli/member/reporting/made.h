/* made.h -- a book of a whole ledger, made for one question about its past.
 *
 * The ledger (past.h) is audited to its end, and every leaf up to a height,
 * and every case as it stood there, are put into the tables that a member's own book has.  So a
 * view says of an export, or of an earlier block, what it says of today.  The tables are in a
 * nameless file, gone with the program. */
#ifndef TL_BOOK_MADE_H
#define TL_BOOK_MADE_H

#include "replay/past.h"

#include "casebook.h"

/* Close the book with tl_casebook_close.  After a failure it is closed. */
TL_MUST_USE enum tl_status tl_book_made(struct tl_casebook *book,
                                        const struct tl_past_source *source, const char *temp_dir,
                                        struct tl_why *why);

/* tl_book_scratch makes such a book with empty tables, in a transaction that tl_book_scratch_commit
 * ends when the caller has filled them. */
TL_MUST_USE enum tl_status tl_book_scratch(struct tl_casebook *book, const char *temp_dir,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_book_scratch_commit(struct tl_casebook *book, struct tl_why *why);

#endif

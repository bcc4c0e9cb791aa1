/* made.h -- a book of a whole ledger, made for one question about its past.
 *
 * The ledger that the options name (past.h) is audited to its end, and every leaf up to a height,
 * and every case as it stood there, are put into the tables that a member's own book has.  So a
 * view says of an export, or of an earlier block, what it says of today.  The tables are in a
 * nameless file, gone with the program. */
#ifndef TL_BOOK_MADE_H
#define TL_BOOK_MADE_H

#include "call/old.h"
#include "replay/past.h"

#include "casebook.h"

/* tl_book_made walks the ledger; says why on failure.  Close it with tl_casebook_close. */
TL_MUST_USE enum tl_status tl_book_made(struct tl_casebook *book, const struct tl_args *args);

#endif

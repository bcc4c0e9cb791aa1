/* rebuild.h -- starts a book anew. */
#ifndef TL_BOOK_REBUILD_H
#define TL_BOOK_REBUILD_H

#include "casebook.h"

/* tl_casebook_rebuild drops all that a book has from the ledger.  Update the book before and after.
 */
TL_MUST_USE enum tl_status tl_casebook_rebuild(struct tl_casebook *book, struct tl_why *why);

#endif

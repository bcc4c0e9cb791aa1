/* reliance.h -- which members have open debts under a policy that another member published.
 *
 * From rules 16 on, such a debt keeps its version, and the publisher's later versions no longer
 * reach its owner. */
#ifndef TL_BOOK_RELIANCE_H
#define TL_BOOK_RELIANCE_H

#include "casebook.h"

#include "tl/json.h"

/* tl_book_reliance returns the caller's array of rows with `owner`, `policy`, `version`,
 * `publisher` and `debts`, in order of owner.  It counts the debts that the book's key may read,
 * which is all of them only with the audit right.  Ask tl_casebook_status afterward. */
struct tl_json *tl_book_reliance(struct tl_casebook *book);

#endif

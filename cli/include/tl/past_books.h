/* tl/past_books.h -- past invoices from a connection to the books, to learn from (tl/forecast.h).
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_PAST_BOOKS_H
#define TL_PAST_BOOKS_H

#include "tl/forecast.h"

/* Reads the invoices of the last two years, and changes nothing in the books or on the ledger.
 * TL_ERR_REFUSED: the vendor's terms forbid training, or a person must sign in again. */
TL_MUST_USE enum tl_status tl_past_books_load(struct tl_workspace *ws, const char *name,
                                              struct tl_past_change *change, struct tl_why *why);
/* The caller gets an array of the names of the connections whose terms allow that. */
struct tl_json *tl_past_books_names(struct tl_workspace *ws);

#endif

/* commissions.h -- what agencies may keep of the money that they have collected on a case.
 *
 * That is their commission, and the costs that they had advanced.  Errors are the book's: ask
 * tl_casebook_status afterward.  One thread. */
#ifndef TL_BOOK_COMMISSIONS_H
#define TL_BOOK_COMMISSIONS_H

#include "casebook.h"

/* `payment_leaf` is that of a row in the table `payment`. */
int64_t tl_commission_of_payment(struct tl_casebook *book, int64_t payment_leaf);

#endif

/* commissions.h -- what agencies may keep of the money that they have collected on a case.
 *
 * That is their commission, and the costs that they had advanced.  Errors are the book's: ask
 * tl_casebook_status afterward.  One thread. */
#ifndef TL_BOOK_COMMISSIONS_H
#define TL_BOOK_COMMISSIONS_H

#include "casebook.h"

#define TL_COLLECTIONS_MAX 24u

/* Amounts for each collection, newest first, and below zero for one that came back. */
struct tl_commissions {
    int64_t minor[TL_COLLECTIONS_MAX];
    int64_t net_minor[TL_COLLECTIONS_MAX]; /* what it leaves to the creditor */
    size_t count;
};

struct tl_commissions tl_commissions_of_case(struct tl_casebook *book, const struct tl_id *case_id);
/* `payment_leaf` is that of a row in the table `payment`. */
int64_t tl_commission_of_payment(struct tl_casebook *book, int64_t payment_leaf);

#endif

/* known_balance.h -- the days for which a debt's postings give its true balance (ADR 115).
 *
 * A file often pairs an invoice's date with today's balance, and the ledger posts that amount on
 * that date.  Whoever tells a debtor the balance of an earlier day asks here first.  One thread.
 * Errors are the book's: ask tl_casebook_status afterward. */
#ifndef TL_BOOK_KNOWN_BALANCE_H
#define TL_BOOK_KNOWN_BALANCE_H

#include "casebook.h"

#include "tl/case.h"

/* It ends the reference of a list's AGREEMENT whose amount is the invoice's own, on its date. */
#define TL_REF_AS_BILLED "/billed"

struct tl_known_balance {
    int32_t from_on; /* the balance is known at the end of this day, and of later ones */
    bool opening;    /* the first amount was owed on the opening day, even if from_on is later */
    bool assumed;    /* only the entry's own date says so: the vault may know better */
    bool bought;     /* the first amount is what the seller was owed, after all that it was paid */
};

/* `doubted`: the vault has an import's mark, or the creditor's own itemization. */
struct tl_known_balance tl_known_balance(struct tl_casebook *book, const struct tl_case *c,
                                         bool doubted);

#endif

/* customer_holds.h -- puts a customer's holds and protections on the debts that came later. */
#ifndef TL_WORKSPACE_CUSTOMER_HOLDS_H
#define TL_WORKSPACE_CUSTOMER_HOLDS_H

#include "tl/workspace.h"

struct tl_casebook;
struct tl_records;

/* Call it after opening or reopening cases, or releasing a hold.  It asks the node nothing if no
 * customer is protected.  It only warns of a failure; the next call tries again. */
void tl_customer_holds_extend(struct tl_workspace *ws);
/* The same for the customer of one case, or for all if `id` is NULL. */
struct tl_id;
void tl_customer_holds_extend_to(struct tl_workspace *ws, const struct tl_id *id);

/* The debts that tl_customer_holds_extend would still protect.  An import, a returned payment or a
 * raw entry opens a debt first, and a crash may come before the rest.  Begins as zeros.  One
 * thread. */
struct tl_hold_gaps {
    struct tl_records *records;
    struct tl_casebook *book;
    const char *member;
    struct tl_json *by_customer; /* of those looked at so far; NULL: nobody is protected */
};
/* Borrows its arguments, whose databases keep any failure.  Call it again after the book changes.
 */
void tl_hold_gaps_open(struct tl_hold_gaps *gaps, struct tl_records *records,
                       struct tl_casebook *book, const char *member);
/* `customer` may be NULL. */
bool tl_hold_gaps_has(struct tl_hold_gaps *gaps, const char *customer, const struct tl_id *id);
void tl_hold_gaps_close(struct tl_hold_gaps *gaps);

#endif

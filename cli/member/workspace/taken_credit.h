/* taken_credit.h -- finds a customer's credit that a list has dropped before its refund is known.
 *
 * A refund that is dated no later than that list explains the change, and leaves the balance as it
 * is (ADR 44).  Pure, and nothing borrows from the case. */
#ifndef TL_TAKEN_CREDIT_H
#define TL_TAKEN_CREDIT_H

#include "tl/case.h"

struct tl_taken_credit {
    int64_t minor; /* 0: there is none */
    int32_t on;    /* of the list */
};

/* Only the last list that changed the debt counts. */
struct tl_taken_credit tl_taken_credit_of(const struct tl_case *c);
/* How much of it a refund of that day may be. */
int64_t tl_taken_credit_for(struct tl_taken_credit taken, int32_t refund_on);

#endif

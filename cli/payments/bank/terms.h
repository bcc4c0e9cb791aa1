/* terms.h -- what a credit is worth to the debts, by the fee and the rate that a person gives. */
#ifndef TL_BANK_TERMS_H
#define TL_BANK_TERMS_H

#include "decide.h"

struct tl_payout_terms {
    uint32_t currency;   /* of the debts */
    int64_t gross_minor; /* to be divided among them */
    int64_t fee_minor;   /* the part of it that never arrived */
};

/* The code of the currency in which a target's debts are looked for; NULL: the one that it owes. */
const char *tl_terms_currency(const struct tl_bank_decision_session *d,
                              const struct tl_bank_assign_request *request,
                              const struct tl_bank_target *target);
/* After tl_deciding_begin.  `stated_minor` is the sum of the targets' amounts if each has one, and
 * otherwise 0.  `owed_minor` is what they owe.  A failure stays in `d`. */
struct tl_payout_terms tl_terms_of(struct tl_bank_decision_session *d,
                                   const struct tl_bank_assign_request *request, uint32_t currency,
                                   int64_t stated_minor, int64_t owed_minor);
/* The fee that is given, or else the line's.  A failure stays in `d`. */
int64_t tl_terms_fee(struct tl_bank_decision_session *d, const struct tl_amount *fee);
/* The request has a fee, a rate or a currency. */
bool tl_terms_given(const struct tl_bank_assign_request *request);

#endif

/* sold_answers.h -- what a seller answers a bureau also binds the debt's buyer (ADR 178). */
#ifndef TL_CONTRACTS_SOLD_ANSWERS_H
#define TL_CONTRACTS_SOLD_ANSWERS_H

#include "run/run.h"

/* What disputes had done to a case before an entry. */
struct answers_before {
    uint32_t barred;
    uint32_t fraud_by;
    uint32_t refusals; /* its denials and duplicates */
};

struct answers_before tl_sold_answers_begin(const struct work *w);

/* If the entry deleted the item of a sold case, blocked it or found it to be fraud, or took one of
 * the last two back, this does the same to the debt's newest case.  `type` is 0 for a day's close,
 * which deletes an item whose dispute got no answer.  `w` is stored already, and holds that other
 * case afterward. */
void tl_sold_answers_follow(struct run *r, struct work *w, uint16_t type,
                            struct answers_before before);

#endif

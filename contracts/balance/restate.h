/* restate.h -- changes what recorded payments earn (private; ADR 185).
 *
 * Payments are restated one by one, and the differences are then posted together, so that a
 * statement gets no lines that cancel each other. */
#ifndef TL_CONTRACTS_RESTATE_H
#define TL_CONTRACTS_RESTATE_H

#include "run/run.h"

/* How much more one placement earns, on what its agency received or on what others did. */
struct restated {
    uint32_t placement; /* its number; 0: this one is not in use */
    uint32_t agency;
    uint8_t mode;
    bool direct;
    int64_t direct_minor; /* of payments that come onto the statement, or leave it */
    int64_t earning_minor;
    int64_t costs_minor;
    int64_t commission_minor;
};

/* Start from all zero. */
struct restatement {
    struct restated sum[2u * (TL_EARLIER_MAX + 1u)];
};

/* What a payment would have paid, had every fact come on its day. */
struct payment_share {
    int64_t applied_minor;
    int64_t costs_minor; /* the most that it can repay of the last placement's advanced costs */
};

/* statements.c */
/* Gives true if `paid` has changed; the caller stores it. */
bool tl_commission_restate(struct run *r, struct work *w, struct tl_paid *paid,
                           struct payment_share share, struct restatement *all);
void tl_restatement_post(struct run *r, struct work *w, const struct restatement *all);

#endif

/* earnings.h -- the same facts earn the same commission in any order (private; ADR 185). */
#ifndef TL_CONTRACTS_EARNINGS_H
#define TL_CONTRACTS_EARNINGS_H

#include "run/run.h"
#include "timeline.h"

/* The case before an entry. */
struct earnings_before {
    bool placed;
    bool ended;
    bool agent_stays;
    uint32_t refusals;
    int64_t surplus_minor;
};

struct earnings_before tl_earnings_begin(const struct work *w);
/* After the entry's effect, once it stands on the timeline.  It reruns the case, so it is in
 * recalculation.c, and takes the steps below. */
void tl_earnings_end(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b, const struct earnings_before *before);

/* Notes until which day the last placement earns, if the entry has changed that. */
void tl_earnings_note_days(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct earnings_before *before);
/* Puts the rows in the order that decides commissions, and returns whether they need a rerun. */
bool tl_earnings_order(const struct run *r, const struct work *w, const struct tl_entry *e,
                       const struct earnings_before *before, struct timeline *t);
/* Corrects the commissions.  False: the rerun does not tell what the payments have paid. */
bool tl_earnings_restate(struct run *r, struct work *w, const struct timeline *t,
                         struct rerun *rerun);
/* Gives an ALERT if some payment may earn too much or too little.  `followed` is the timeline that
 * the commissions agree with, or NULL. */
void tl_earnings_doubt(struct run *r, struct work *w, const struct tl_entry *e,
                       const union tl_body *b, const struct earnings_before *before,
                       const struct timeline *followed);

#endif

/* placed.h -- the placements that a case remembers, and what they add to a tier's recovery
 * (private). */
#ifndef TL_CONTRACTS_PLACED_H
#define TL_CONTRACTS_PLACED_H

#include "run/run.h"

/* placed.c */
/* The last placement, which the case keeps in fields of its own. */
struct tl_placed tl_placed_last(const struct tl_case *c);
/* All that the case remembers, the newest first; gives their number. */
uint32_t tl_placed_all(const struct tl_case *c, struct tl_placed out[TL_EARLIER_MAX + 1u]);
/* The one that a payment came under; the last if the case has forgotten it, or there was none. */
struct tl_placed tl_placed_of(const struct tl_case *c, const struct tl_paid *paid);
/* Writes the terms and sums of one of them back to the case. */
void tl_placed_keep(struct work *w, const struct tl_placed *placed);
/* Before a new placement begins: the last one becomes an earlier one. */
void tl_placed_retire(const struct run *r, struct work *w);

/* recovery.c */
/* The placement that has just begun counts for its tier. */
void tl_recovery_place(struct run *r, struct work *w);
/* The payment came under that placement, and counts for its tier from now on. */
void tl_recovery_tie(const struct run *r, struct tl_paid *paid, const struct tl_placed *placed);
/* The payment now counts with so much: 0 once it has come back.  Only the difference is booked. */
void tl_recovery_count(struct run *r, const struct work *w, struct tl_paid *paid,
                       int64_t applied_minor);

#endif

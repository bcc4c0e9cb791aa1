/* trails.h -- keeps the list of each tradeline's records (private; tl/trail.h says why). */
#ifndef TL_CONTRACTS_TRAILS_H
#define TL_CONTRACTS_TRAILS_H

#include "run/run.h"

/* How a case stood before an entry took effect. */
struct trail_before {
    uint32_t denials;
    uint32_t violations;
    bool reported; /* ever */
    enum tl_reporting reporting;
};
struct trail_before tl_trails_begin(const struct work *w);
/* Lists a report, its receipt, a block or a certification that has just taken effect. */
void tl_trails_entry(struct run *r, const struct work *w, const struct tl_entry *e,
                     const union tl_body *body, const struct trail_before *before);
/* Lists a leaf of a dispute.  `bureau` is that member's bit, or 0 for one outside the ledger. */
void tl_trails_dispute(struct run *r, const struct work *w, uint32_t furnisher, uint32_t bureau,
                       uint64_t leaf);

#endif

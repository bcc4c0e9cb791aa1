/* earnings.h -- the same facts earn the same commission in any order (private; ADR 185). */
#ifndef TL_CONTRACTS_EARNINGS_H
#define TL_CONTRACTS_EARNINGS_H

#include "run/run.h"

/* The case before an entry. */
struct earnings_before {
    bool placed;
    bool ended;
    bool agent_stays;
    uint32_t refusals;
    int64_t surplus_minor;
};

struct earnings_before tl_earnings_begin(const struct work *w);
/* After the entry's effect, once it stands on the timeline. */
void tl_earnings_end(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b, const struct earnings_before *before);

#endif

/* known_since.h -- what a member could know of a case when it acted (private; ADR 90).
 *
 * While several members work on a debt, the state keeps who changed the fields that the compliance
 * rules read, and when that reached the ledger.  An act that breaks a rule is judged once more
 * without what others recorded after it.  From rules 18 on, the protections that the member itself
 * learned of later are left out too (ADR 170).  Nothing here happens under rules 15, or in a rerun.
 */
#ifndef TL_CONTRACTS_KNOWN_SINCE_H
#define TL_CONTRACTS_KNOWN_SINCE_H

#include "run/run.h"

#define KNOWN_VALUES_MAX 120u

/* The case before an entry. */
struct known_before {
    uint32_t denials;
    bool watched;       /* false: its changes are not noted, and nothing below is set */
    int32_t learned_on; /* of a protection: the day on which its author learned of it; else none */
    uint32_t holder;
    uint32_t debtors;
    int64_t value[KNOWN_VALUES_MAX];
};
void tl_known_begin(const struct run *r, const struct work *w, const struct tl_entry *e,
                    const union tl_body *b, struct known_before *before);
/* Notes what the entry changed, and puts off a charge-off that it made overdue. */
void tl_known_end(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct known_before *before);

/* The day before which no deadline of another member may end that the entry at hand starts. */
int32_t tl_grace_on(const struct run *r);
/* The day on which the entry at hand is recorded, if that is more than a week after `dated_on`;
 * else none. */
int32_t tl_recorded_late_on(const struct run *r, int32_t dated_on);

/* A case as a member could know it.  Its views borrow the case that it was made from. */
struct known_case {
    struct tl_case c;
    struct tl_facets facets;
    uint8_t disputes[TL_CASE_DISPUTES_MAX * 64u];
};
/* For the member, day and time of `act`.  False: it could know everything, and `out` is unset. */
bool tl_case_as_known(struct run *r, const struct work *w, const struct tl_act *act,
                      struct known_case *out);

#endif

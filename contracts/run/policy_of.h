/* policy_of.h -- an owner's policies and scorecards while a block runs (private).
 *
 * tl/policy_choice.h says how one is chosen.  A failure of the store is left in the run. */
#ifndef TL_POLICY_OF_H
#define TL_POLICY_OF_H

#include "run.h"

#include "tl/policy_choice.h"

/* What the debts of `owner` get under that name; false: there is none, or the store failed. */
bool tl_policy_of(struct run *r, struct tl_bytes name, uint32_t owner,
                  struct tl_policy_choice *choice);
/* The same for a debt that the author of the entry at hand opens, and may have bought. */
bool tl_policy_for_agreement(struct run *r, const struct tl_body_agreement *b,
                             struct tl_policy_choice *choice);
/* The case is opened under that choice.  If it is another member's policy, the owner keeps a copy
 * of it and of its scorecards, and is told. */
void tl_policy_take(struct run *r, struct work *w, const struct tl_policy_choice *choice);

/* The scorecard that a member published or copied for that policy, until the next call on the
 * state; false: it has none. */
bool tl_scorecard_of(struct run *r, struct tl_bytes policy, bool shadow, uint32_t member,
                     struct tl_bytes *card);
/* False: the state has no such key, or the store failed. */
bool tl_run_get(struct run *r, struct tl_state_key key, struct tl_bytes *value);

#endif

/* parting.h -- the placements between the member and a guest or member that leaves.
 *
 * `party` is a member's place or a guest's number.  Errors and threads: tl/workspace.h. */
#ifndef TL_ACTIONS_PARTING_H
#define TL_ACTIONS_PARTING_H

#include "tl/json.h"
#include "tl/workspace.h"

/* Adds the account number of each debt that is placed or offered between the two. */
TL_MUST_USE enum tl_status tl_placements_with(struct tl_workspace *ws, uint32_t party,
                                              struct tl_json *numbers, struct tl_why *why);

struct tl_parting {
    int64_t ended;
    int64_t denied;
};
/* Recalls the member's own debts, and returns or rejects the party's.  It adds to the counts. */
TL_MUST_USE enum tl_status tl_placements_end(struct tl_workspace *ws, uint32_t party,
                                             struct tl_parting *counts, struct tl_why *why);

#endif

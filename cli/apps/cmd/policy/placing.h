/* placing.h -- makes a member's policies offer debts to a new agency, and its open debts follow.
 *
 * It can be repeated, and publishes only what differs.  It needs a key with the right policy.
 * tl/workspace.h has the rules for errors and threads. */
#ifndef TL_PLACING_H
#define TL_PLACING_H

#include "tl/workspace.h"

#define TL_PLACING_TEXT 700u

struct tl_policy_placement {
    const char *agency; /* a member; NULL: only turn placement on, for guests with a share */
    const char *commission;
    uint32_t share;
};

/* Checks an agency's terms as a person typed them; *out borrows them.  TL_ERR_USAGE names one. */
TL_MUST_USE enum tl_status tl_placing_read(struct tl_policy_placement *out, const char *agency,
                                           const char *commission, const char *share,
                                           struct tl_why *why);
/* A standard policy without a placement rule gets the shipped one.  A schedule for chosen customers
 * never gets one.  `said` gets sentences on each policy, also after a failure.  TL_ERR_REFUSED: no
 * policy places, and they say why. */
TL_MUST_USE enum tl_status tl_policies_place(struct tl_workspace *ws,
                                             const struct tl_policy_placement *placing,
                                             char said[TL_PLACING_TEXT], struct tl_why *why);

#endif

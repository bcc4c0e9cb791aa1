/* retyped.h -- a payment that is typed again after a mistake keeps its bank entry (ADR 97). */
#ifndef TL_ACTIONS_RETYPED_H
#define TL_ACTIONS_RETYPED_H

#include "act.h"

/* After tl_act_send.  A bank entry that holds a payment of the same amount, which was reversed as a
 * mistake, holds the session's new one instead.  `check` is its number, or 0.  A failure is a
 * warning, since the payment stands.  Not in a transaction; one thread. */
void tl_act_follow_retyped(struct tl_action_session *a, int64_t minor, uint64_t check);

#endif

/* outcome.h -- what the contract made of an envelope that is final.
 *
 * Final is not accepted: an act may be DENIED, and what comes after an envelope
 * has caused half a block is recorded and DEFERRED, without effect, to be sent
 * again.  Both stand among the leaves of the envelope, which the node is asked
 * for.  A key that may not read is told nothing, and nothing is found. */
#ifndef TL_OUTCOME_H
#define TL_OUTCOME_H

#include "submit.h"

#include "tl/entry.h"
#include "tl/replay.h"

/* tl_outcome_at reads the decision that a leaf is: its type, or 0 for none, and its body,
 * which lives until the client's next question. */
TL_MUST_USE enum tl_status tl_outcome_at(struct tl_client *client, uint64_t index, uint16_t *type,
                                         union tl_body *body, struct tl_why *why);
/* tl_outcome_denied: TL_ERR_REFUSED and the contract's reason when an entry of the last envelope
 * was denied, or a violation voids it.  Another error: its records cannot be read. */
TL_MUST_USE enum tl_status tl_outcome_denied(struct tl_client *client,
                                             const struct tl_submitted_counts *done,
                                             struct tl_why *why);
/* tl_outcome_repeated looks at an envelope of one entry.  TL_OK unless the contract dropped the
 * entry as a repeat and it is none (TL_ERR_CONFLICT), or the node cannot tell (TL_ERR_PRUNED). */
TL_MUST_USE enum tl_status tl_outcome_repeated(struct tl_client *client,
                                               const struct tl_submitted_counts *done,
                                               struct tl_bytes entry, struct tl_why *why);
/* tl_outcome_leaf asks for a leaf, which lives until the client's next question. */
TL_MUST_USE enum tl_status tl_outcome_leaf(struct tl_client *client, uint64_t index,
                                           struct tl_leaf *leaf, struct tl_why *why);
/* tl_outcome_deferred counts the entries at the end of an envelope of `entries`
 * that were deferred. */
TL_MUST_USE enum tl_status tl_outcome_deferred(struct tl_client *client,
                                               const struct tl_submitted *done, uint32_t entries,
                                               uint64_t *deferred, struct tl_why *why);

#endif

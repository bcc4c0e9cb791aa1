/* call_claims.h -- which people the collectors are working on, in the member's records.
 *
 * A person is claimed under every alias that can tell them: the customer number, the ledger's ties
 * and the vault's marks.  Two people who share one are claimed together, which only delays a call.
 * Failures stay in records->db. */
#ifndef TL_WORK_CALL_CLAIMS_H
#define TL_WORK_CALL_CLAIMS_H

#include "outgoing.h"

struct tl_call_claim {
    const char *collector; /* "": an export asks */
    const char *ref;
    int64_t now_s;
    int64_t until_s;
    int64_t callback_s; /* the time of the callback that is being served; or 0 */
    int64_t skip_s;     /* for how long moving on skips a person */
};
enum tl_call_claimed { TL_CALL_FREE, TL_CALL_SKIPPED, TL_CALL_CLAIMED };
/* Whether another collector or a callback has the step's person, or this one has skipped them.
 * Before the steps are `read`, it knows only the customer number and the ties. */
enum tl_call_claimed tl_call_claimed(const struct tl_outgoing *o, size_t step,
                                     const struct tl_call_claim *claim);
/* In the transaction of that check.  `served` is the case that the collector gets. */
void tl_call_claim(const struct tl_outgoing *o, size_t step, const struct tl_id *served,
                   const struct tl_call_claim *claim);

#endif

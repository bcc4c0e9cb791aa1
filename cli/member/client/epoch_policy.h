/* epoch_policy.h -- whose signatures make a checkpoint worth believing, in any epoch.
 *
 * The genesis file says it for epoch 0 only: members change their log and cosign
 * keys, come and go.  So the tlog-policy (tlog_policy.h) of a published ledger is that
 * of the epoch whose members cosigned its checkpoint, and the epoch file that leads
 * there from the genesis file lies beside it: who trusts the genesis file needs to
 * trust neither of the two.
 *
 * The keys of an epoch that is over can still sign what they like (docs/concepts/threats.md);
 * so whoever publishes or audits holds the log itself to the checkpoint as well. */
#ifndef TL_CLI_EPOCH_POLICY_H
#define TL_CLI_EPOCH_POLICY_H

#include "genesis_file.h"

#include "tl/epoch.h"
#include "tl/tlog_policy.h"
#include "tl/why.h"

struct tl_epoch_policy {
    uint64_t epoch;                  /* the newest whose policy the checkpoint satisfies */
    struct tl_buf text;              /* that policy; memory of its own */
    struct tl_checkpoint checkpoint; /* borrows the note */
};

/* tl_epoch_policy_find walks an epoch file (tl_epoch_chain) and holds the signed
 * checkpoint `note` to the policy of each epoch.  TL_ERR_CERTIFICATE: no epoch's quorum
 * cosigned it; TL_ERR_SIGNATURE, TL_ERR_ENCODING: one as tl_tlog_policy_check; and what
 * is wrong with the epochs, as tl_epoch_step.  On failure nothing is to be freed. */
TL_MUST_USE enum tl_status tl_epoch_policy_find(struct tl_epoch_policy *found,
                                                const struct tl_genesis_file *genesis,
                                                struct tl_bytes epochs, struct tl_bytes note,
                                                struct tl_why *why);
/* Zero is free; may be freed twice. */
void tl_epoch_policy_free(struct tl_epoch_policy *policy);

#endif

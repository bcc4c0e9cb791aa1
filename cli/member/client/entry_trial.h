/* entry_trial.h -- asks the node whether the ledger would deny an entry (tl/api_trial.h). */
#ifndef TL_CLIENT_ENTRY_TRIAL_H
#define TL_CLIENT_ENTRY_TRIAL_H

#include "client.h"
#include "faults.h"

#include "tl/entry.h"

/* Tries the entry as the client's key, or its guest.  `denial` gets the contract's reason.  It is
 * "" if the entry would take effect.  The answer of the last
 * tl_client_call stays valid. */
TL_MUST_USE enum tl_status tl_entry_try(struct tl_client *client, struct tl_entry entry,
                                        const union tl_body *body, char denial[TL_FAULT_WHY_BYTES],
                                        struct tl_why *why);

#endif

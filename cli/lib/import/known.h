/* known.h -- what of a batch the ledger has already.
 *
 * The node says which references each case has seen (api.h, REFS); what is there is not
 * sent again.  A reference that is there with other content is no repeat: somebody
 * corrected a file, and has to be told that the ledger did not follow. */
#ifndef TL_KNOWN_H
#define TL_KNOWN_H

#include "batch.h"
#include "client/client.h"

/* tl_known_mark marks what is there, and counts it; with `compare` also what it says. */
TL_MUST_USE enum tl_status tl_known_mark(struct tl_batch *batch, struct tl_client *client,
                                         bool compare, struct tl_why *why);

#endif

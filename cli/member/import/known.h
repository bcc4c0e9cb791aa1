/* known.h -- what of a batch the ledger has already.
 *
 * The node says which references each case has seen (api.h, REFS); what is there is not
 * sent again.  A reference that is there with other content is no repeat: somebody
 * corrected a file, and has to be told that the ledger did not follow. */
#ifndef TL_KNOWN_H
#define TL_KNOWN_H

#include "batch.h"
#include "client/client.h"
#include "entry_notes.h"

/* tl_known_mark marks what is there, and counts it.  Unless `notes` is NULL, it also compares the
 * content of what has no note. */
TL_MUST_USE enum tl_status tl_known_mark(struct tl_batch *batch, struct tl_client *client,
                                         struct tl_entry_notes *notes, struct tl_why *why);

#endif

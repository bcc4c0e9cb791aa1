/* wording.h -- what the member's letters say about itself: its name, its address, and its own
 * wording of a state's disclosure.  No personal data.  Failures stay in records->db. */
#ifndef TL_RECORDS_WORDING_H
#define TL_RECORDS_WORDING_H

#include "records.h"

#include "tl/json.h"

/* What everything that the member sends or shows says about it, as an object of texts that the
 * caller frees.  Its keys are "name", "address", "phone", "pay", "pay_url", and jurisdictions.
 * What send.yaml states comes first, and the letterhead gives the rest. */
struct tl_json *tl_wording_read(struct tl_records *records);
/* Stores texts of the letterhead.  An empty one removes its key. */
TL_MUST_USE enum tl_status tl_wording_keep(struct tl_records *records, const struct tl_json *texts,
                                           struct tl_why *why);

/* Only the sender can read send.yaml, so it notes here what that file states, in place of its last
 * note.  This writes only after a change.  It takes `stated`. */
TL_MUST_USE enum tl_status tl_wording_note_sender(struct tl_records *records,
                                                  struct tl_json *stated, struct tl_why *why);
/* What tl_wording_read would give after that note.  It takes `stated`. */
struct tl_json *tl_wording_with(struct tl_records *records, struct tl_json *stated);

#endif

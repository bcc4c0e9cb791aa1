/* wording.h -- what the member's letters say about itself: its name, its address, and its own
 * wording of a state's disclosure.  No personal data.  Failures stay in records->db. */
#ifndef TL_RECORDS_WORDING_H
#define TL_RECORDS_WORDING_H

#include "records.h"

#include "tl/json.h"

/* An object of texts, the caller's to free.  Its keys are "name", "address", and jurisdictions. */
struct tl_json *tl_wording_read(struct tl_records *records);
/* tl_wording_keep stores the texts of such an object; an empty one removes its key. */
TL_MUST_USE enum tl_status tl_wording_keep(struct tl_records *records, const struct tl_json *texts,
                                           struct tl_why *why);

/* The portal cannot read send.yaml, and must still call the member what its messages do.  So the
 * sender notes its "name", "address", "phone", "pay" and "pay_url", in an object as above; that
 * writes only after a change.  tl_wording_as_sent is tl_wording_read with those in their places. */
TL_MUST_USE enum tl_status tl_wording_note_sender(struct tl_records *records,
                                                  const struct tl_json *texts, struct tl_why *why);
struct tl_json *tl_wording_as_sent(struct tl_records *records);

#endif

/* verdict.h -- what the contract decided about one entry that is final. */
#ifndef TL_POST_VERDICT_H
#define TL_POST_VERDICT_H

#include "client/submit.h"

#include "tl/json.h"

/* On success, *row is the caller's record of tl_post_shape, and *verdict is tl_post's. */
TL_MUST_USE enum tl_status tl_post_verdict(struct tl_client *client, struct tl_bytes entry,
                                           const struct tl_submitted_counts *done,
                                           struct tl_json **row, enum tl_status *verdict,
                                           struct tl_why *why);

#endif

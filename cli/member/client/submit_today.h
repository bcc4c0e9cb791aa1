/* submit_today.h -- one entry of a member's own, dated today, and what became of it. */
#ifndef TL_SUBMIT_TODAY_H
#define TL_SUBMIT_TODAY_H

#include "submit.h"

#include "tl/entry.h"

/* tl_submit_today writes an entry of `type` about a case, or about the ledger
 * (case_id NULL), on the day after the last that was closed, and waits until it
 * is final.  TL_ERR_REFUSED and the contract's reason when it was denied,
 * TL_ERR_LIMIT when the body is too long for an entry. */
TL_MUST_USE enum tl_status tl_submit_today(struct tl_client *client, enum tl_type type,
                                           const struct tl_id *case_id, const void *body,
                                           struct tl_why *why);
/* tl_submit_entry does it for an entry with a head of its own, whose body is encoded
 * here, and tells where the leaves are that it caused. */
TL_MUST_USE enum tl_status tl_submit_entry(struct tl_client *client, const struct tl_entry *entry,
                                           const void *body, struct tl_submitted_counts *done,
                                           struct tl_why *why);

#endif

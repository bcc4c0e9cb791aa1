/* tl/reviews.h -- what other parties recorded on the member's debts, and the member's answers.
 *
 * The contract asks a debt's owner to review what a party other than the holder
 * records, and the holder's entries that end the debt or lift a protection.  An entry is in effect
 * while it waits.  No function here reads more than the rows that it gives.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_REVIEWS_H
#define TL_REVIEWS_H

#include "tl/actions.h"

#define TL_REVIEW_REASON_MAX 128u
/* How long an undone entry is listed for its author. */
#define TL_REVIEW_UNDONE_DAYS 14
#define TL_REVIEW_ACCEPT_MAX  1000u

extern const struct tl_shape tl_reviews_shape;

struct tl_reviews_request {
    bool undone;       /* instead, the member's own entries that an owner undid lately */
    const char *owner; /* a client's id, in place of the member */
    const char *debt;  /* only on the case with this id, in hex */
    uint64_t from;
    uint64_t count; /* 0: all */
};
/* Payments come last, and otherwise the oldest is first. */
TL_MUST_USE enum tl_status tl_reviews(struct tl_workspace *ws,
                                      const struct tl_reviews_request *request,
                                      struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_reviews_count(struct tl_workspace *ws, bool undone, int64_t *out,
                                            struct tl_why *why);

/* Set `record` or `payments_of`.  The result has tl_action_shape, and a repeat has no effect.
 * TL_ERR_NOT_FOUND: the record is no entry on one of the member's own debts, or no payment waits.
 * TL_ERR_CONFLICT: it is undone already.  TL_ERR_REFUSED: the contract denied it. */
struct tl_review_answer {
    int64_t record;
    const char *payments_of; /* a member: accepts up to TL_REVIEW_ACCEPT_MAX of its payments */
    const char *reason;      /* set: undo.  It goes on the ledger */
    bool not_personal;       /* needed for a reason of several words */
};
TL_MUST_USE enum tl_status tl_review_answer(struct tl_workspace *ws,
                                            const struct tl_review_answer *request,
                                            struct tl_sink *sink, struct tl_why *why);

#endif

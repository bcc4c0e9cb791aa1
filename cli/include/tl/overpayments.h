/* tl/overpayments.h -- debts that were paid twice or too much, by any route, and their refund.
 *
 * An overpayment is the credit on a debt of the member's that has a payment.  It ends when that
 * credit is refunded or applied.  tl/workspace.h has the rules for errors, ownership and threads.
 */
#ifndef TL_OVERPAYMENTS_H
#define TL_OVERPAYMENTS_H

#include "tl/actions.h"

#define TL_OVERPAYMENT_DAYS 60

struct tl_overpayments_request {
    bool all;       /* also those whose last payment is older than TL_OVERPAYMENT_DAYS */
    uint64_t from;  /* the first row, from 0 */
    uint64_t count; /* 0: no limit */
    int64_t *total; /* optional: gets how many there are */
};
/* Newest first.  `refund` is "card", "refunding" (one to the card is on its way) or "other". */
extern const struct tl_shape tl_overpayments_shape;
TL_MUST_USE enum tl_status tl_overpayments(struct tl_workspace *ws,
                                           const struct tl_overpayments_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_overpayment_refund_request {
    struct tl_target target; /* one debt.  Its day and reference are those of a recorded refund */
    struct tl_amount amount; /* optional: what the user saw; TL_ERR_STALE if it is now another */
};
/* If the debt's last payment came through the card processor, it goes back that way, as far as it
 * is credit (tl_card_refund).  Otherwise this records that the member has paid all the credit out.
 * So no repeat can return more than was overpaid.  It gives the row, whose `refund` is "refunding"
 * or "recorded".  TL_ERR_REFUSED: the debt has no overpayment. */
extern const struct tl_shape tl_overpayment_shape;
TL_MUST_USE enum tl_status tl_overpayment_refund(
    struct tl_workspace *ws, const struct tl_overpayment_refund_request *request,
    struct tl_sink *sink, struct tl_why *why);

#endif

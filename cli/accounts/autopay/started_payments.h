/* started_payments.h -- tells the ledger which money is on its way, so that its deadlines wait
 * (ADR 99). */
#ifndef TL_AUTOPAY_STARTED_PAYMENTS_H
#define TL_AUTOPAY_STARTED_PAYMENTS_H

#include "late_notices.h"

#include "records/on_way.h"
#include "workspace/inside.h"

/* Records a PAYMENT_STARTED for each new payment of one kind (pending, debit or receipt), and
 * withdraws those that are no longer on their way and did not arrive under their name.  It needs
 * the node only if something has changed.  The next call
 * does what a failure left.  Not in a transaction. */
TL_MUST_USE enum tl_status tl_started_payments_tell(struct tl_workspace *ws,
                                                    enum tl_on_way_kind kind, struct tl_why *why);
/* The same, where a failure is only worth a warning. */
void tl_started_payments_try(struct tl_workspace *ws, enum tl_on_way_kind kind);
/* As tl_started_payments_tell, for all the late payments of that kind: those of one debt, or of
 * every debt if `only` is NULL. */
TL_MUST_USE enum tl_status tl_late_payments_tell(struct tl_workspace *ws, enum tl_late_kind kind,
                                                 const struct tl_id *only,
                                                 const struct tl_late_payments *late,
                                                 struct tl_why *why);

#endif

/* recorded_first.h -- whether a card payment or a debit was recorded before its own route came to
 * post it, as when the processor's event is late (ADR 97).
 *
 * The workspace's book and records must be open, and failures stay in their handles.  One thread.
 */
#ifndef TL_RECORDED_FIRST_H
#define TL_RECORDED_FIRST_H

#include "known_payments.h"

struct tl_own_payment {
    enum tl_route route;
    enum tl_pay_method method;
    struct tl_id case_id;
    int64_t minor;
    int32_t on;
    int64_t started_s; /* what was recorded before then is another payment */
};

/* True: staff, a program or an import may have recorded this payment. */
bool tl_recorded_first(struct tl_workspace *ws, const struct tl_own_payment *payment);

#endif

/* late_notices.h -- automatic payments that come after their due date because their notice did.
 *
 * The ledger gets each as a started payment, so that the delay breaks no plan. */
#ifndef TL_AUTOPAY_LATE_NOTICES_H
#define TL_AUTOPAY_LATE_NOTICES_H

#include "store.h"

/* The records have these numbers, beside those of enum tl_on_way_kind. */
enum tl_late_kind { TL_LATE_DEBIT = 100, TL_LATE_CHARGE = 101 };

struct tl_late_payment {
    struct tl_id case_id;
    int32_t due_on;
    int64_t minor;
};
struct tl_late_payments {
    struct tl_late_payment *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
void tl_late_payments_add(struct tl_late_payments *all, struct tl_late_payment one);

#define TL_LATE_NAME 24u
/* The name of its started payment. */
void tl_late_name(char out[TL_LATE_NAME], enum tl_late_kind kind, int32_t due_on);
/* Whether the ledger waits for that installment. */
bool tl_late_is_awaited(const struct tl_case *c, int32_t due_on);

/* late_debits.c: brings the ledger up to date on bank debits.  A failure is only a warning.  Not in
 * a transaction. */
void tl_late_debits_tell(struct tl_workspace *ws);

#endif

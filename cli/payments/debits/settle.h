/* settle.h -- makes the ledger follow the debits in the member's records.
 *
 * The records change first, and the entries follow from them under the debit's id.  So a run that
 * is killed, repeated, or one of several at once posts each entry once. */
#ifndef TL_DEBITS_SETTLE_H
#define TL_DEBITS_SETTLE_H

#include "autopay/store.h"

struct tl_settled {
    size_t posted;
    size_t reversed;
    size_t flagged; /* by the contract */
};

/* tl_debits_settle posts the debits whose settlement day has come, and reverses those that were
 * returned or canceled.  It leaves d->book up to date, and adds to `sum`. */
void tl_debits_settle(struct tl_debit_session *d, struct tl_settled *sum);
/* tl_settled_tell says what a command has settled, once at its end.  It turns TL_OK into
 * TL_ERR_PARTIAL if the contract flagged a debit. */
enum tl_status tl_settled_tell(struct tl_workspace *ws, const struct tl_settled *sum,
                               enum tl_status status);
/* The code is only about an account that the debtor has replaced since, so it stops nothing. */
bool tl_debit_code_is_past(const struct tl_debit *debit, const char *code);

#endif

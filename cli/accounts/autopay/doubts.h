/* doubts.h -- money that the ledger does not show yet, and that makes a debit doubtful.
 *
 * Failures stay in `d`. */
#ifndef TL_AUTOPAY_DOUBTS_H
#define TL_AUTOPAY_DOUBTS_H

#include "store.h"

/* The debtors whom a return in the bank inbox may be about: it may end an authorization.  An object
 * whose keys are the ids of their cases, which the caller frees. */
struct tl_json *tl_debits_in_doubt(struct tl_debit_session *d);
/* A list from just before the debit's settlement day has an unexplained decrease of its amount. */
bool tl_debit_listed_early(const struct tl_case *c, const struct tl_debit *debit);

#endif

/* doubts.h -- money that the ledger does not show yet, and that makes a debit doubtful.
 *
 * Failures stay in `d`. */
#ifndef TL_AUTOPAY_DOUBTS_H
#define TL_AUTOPAY_DOUBTS_H

#include "store.h"

/* The debtors whom a return in the bank inbox may be about: it may end an authorization.  An object
 * whose keys are the ids of their cases, which the caller frees. */
struct tl_json *tl_debits_in_doubt(struct tl_debiting *d);
/* The case's part of the receipts in the bank inbox that name it or its customer. */
int64_t tl_debit_receipts_wait(struct tl_debiting *d, const struct tl_cell *case_id);
/* A list from just before the debit's settlement day has an unexplained decrease of its amount. */
bool tl_debit_listed_early(const struct tl_case *c, const struct tl_debit *debit);
/* The debtor has paid on the portal, and that payment is pending or not posted yet. */
bool tl_debit_portal_pays(struct tl_debiting *d, const struct tl_cell *case_id);

#endif

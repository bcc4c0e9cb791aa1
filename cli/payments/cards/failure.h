/* failure.h -- what follows when a payment fails, or the processor does. */
#ifndef TL_CARDS_FAILURE_H
#define TL_CARDS_FAILURE_H

#include "card_session.h"

/* ---- failure.c ---- */

/* Stores why the payment failed, for messages and pages, and ends the automatic payments that its
 * payer has disowned.  A repeat has no effect. */
void tl_checkout_keep_failure(struct tl_card_session *k, const struct tl_checkout *checkout);

/* ---- faults.c ---- */

enum tl_card_fault { TL_FAULT_CHARGES, TL_FAULT_PAGES, TL_FAULT_POLL, TL_FAULT_EVENTS, TL_FAULTS };
/* Puts a fault among the problems that Today and the summary show, or with a NULL cause takes it
 * away.  It works after a failure of `k`, and leaves that as it is.  Not in a transaction. */
void tl_card_fault_tell(const struct tl_card_session *k, enum tl_card_fault fault,
                        const char *cause);
/* Takes away those that have not come again for a week. */
void tl_card_faults_age(const struct tl_card_session *k);

#endif

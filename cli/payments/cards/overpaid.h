/* overpaid.h -- overpayments (tl/overpayments.h), for their refund and the list of card payments.
 */
#ifndef TL_CARDS_OVERPAID_H
#define TL_CARDS_OVERPAID_H

#include "card_session.h"

#include "tl/overpayments.h"

/* Counts the card payments `c` on a debt that meet a condition. */
#define TL_CARDS_OF_DEBT(CONDITION)                                                                \
    "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE s.case_id"  \
    " = ? AND " CONDITION

/* Gives the caller the rows of one debt, named by its hex digits, or with NULL of all. */
struct tl_json *tl_overpayments_find(struct tl_card_session *k, const char *debt,
                                     const struct tl_overpayments_request *request);
/* Gives the caller an object with the amount to refund under each such payment's id. */
struct tl_json *tl_card_overpayments(struct tl_card_session *k);

#endif

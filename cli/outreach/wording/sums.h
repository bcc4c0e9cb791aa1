/* sums.h -- the amounts of a message: its lists of debts and their totals, as names of a view. */
#ifndef TL_WORDING_SUMS_H
#define TL_WORDING_SUMS_H

#include "occasion.h"

/* An email's body lists no more, because mail programs cut off long ones before the opt-out. */
#define TL_EMAIL_DEBTS_MAX   20u
#define TL_MESSAGE_DEBTS_MAX 10000u

/* TL_ERR_USAGE: an amount is missing, or they do not add up. */
TL_MUST_USE enum tl_status tl_sums_view(struct tl_json *view, const struct tl_occasion *o,
                                        struct tl_why *why);

#endif

/* remittances.h -- the credits that are an agency's money, which the ledger has already (ADR 143).
 */
#ifndef TL_BANK_REMITTANCES_H
#define TL_BANK_REMITTANCES_H

#include "bank_session.h"

/* After tl_seen_index.  It asks the node for the agencies' statements. */
TL_MUST_USE enum tl_status tl_remittances_load(struct tl_bank_session *b, struct tl_why *why);
/* The line has the name of an agency that has lately collected for the member. */
bool tl_remittances_name(const struct tl_bank_items *all, const struct tl_bank_item *item,
                         const struct tl_clues *clues);
/* True: the credit has the amount of a month's remittance, and must not post.  It is linked to that
 * month's collections, or has them as its candidate. */
bool tl_remittances_check(struct tl_bank_items *all, struct tl_bank_item *item,
                          const struct tl_clues *clues);

#endif

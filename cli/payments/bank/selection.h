/* selection.h -- loads the debts that an operation on the register can concern (ADR 152).
 *
 * Those are the debts that an undecided entry's text may name or whose balance it equals, those
 * that lately had a payment or a decrease, those with credit, and the open debts of all their
 * customers. Matching sees no others, so whatever looks up a debt by its id must have it selected
 * here. */
#ifndef TL_BANK_SELECTION_H
#define TL_BANK_SELECTION_H

#include "bank_session.h"

/* Before the register is locked, since it may read the vault. */
TL_MUST_USE enum tl_status tl_selection_begin(struct tl_bank_session *b, struct tl_why *why);
/* After the items are loaded.  It loads the rest, and indexes all debts. */
void tl_selection_finish(struct tl_bank_session *b);

#endif

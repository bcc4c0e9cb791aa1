/* books_follow.h -- keeps the ledger's balances at the estimate of workspace/payer_books.h.
 *
 * A payment that is recorded after the list that shows it changes what that list means, also for
 * the payer's other debts.  The corrections are LISTED entries of the newest list.  Call these
 * outside a transaction.  One thread. */
#ifndef TL_IMPORT_BOOKS_FOLLOW_H
#define TL_IMPORT_BOOKS_FOLLOW_H

#include "entries_follow.h"

#include "workspace/bounds.h"

/* Reads the books again for the payers of these cases, which are the members of an object, and
 * stores their questions.  It corrects the balances of those whose value is not 0. */
TL_MUST_USE enum tl_status tl_books_settle(struct tl_workspace *ws, const struct tl_json *cases,
                                           struct tl_why *why);

/* Records an answer about a debt, and corrects the balances by it.  TL_ASK_PAYMENT also settles a
 * doubt that is no question yet.  TL_ERR_NOT_FOUND: nothing of that kind is in doubt. */
TL_MUST_USE enum tl_status tl_books_answer(struct tl_workspace *ws, const struct tl_id *case_id,
                                           enum tl_books_ask kind, bool yes, struct tl_why *why);

#endif

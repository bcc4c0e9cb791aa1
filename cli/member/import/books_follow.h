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

/* The caller gets the newest answers about payments and returns that no later list has overtaken,
 * as rows with case, number, currency, payment (or else a return), amount_minor, date, yes and
 * balance_minor.  It gets an array also after a failure. */
TL_MUST_USE enum tl_status tl_books_answers(struct tl_workspace *ws, struct tl_json **rows,
                                            struct tl_why *why);
/* Takes back those about one debt, and corrects the balances.  TL_ERR_NOT_FOUND: it has none. */
TL_MUST_USE enum tl_status tl_books_answer_undo(struct tl_workspace *ws,
                                                const struct tl_id *case_id, struct tl_why *why);

#endif

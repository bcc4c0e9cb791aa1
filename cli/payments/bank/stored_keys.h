/* stored_keys.h -- the register's index from numbers, names and customers to debts (ADR 152).
 *
 * The index has the keys of debts.h as keyed hashes, called codes.  It only proposes debts, and may
 * propose too many: matching finds their real keys again.  Failures stay in the records' handle. */
#ifndef TL_BANK_STORED_KEYS_H
#define TL_BANK_STORED_KEYS_H

#include "bank_session.h"

/* Loads the debts that have changed, those in `ids`, and those that any entry may concern.  It
 * reads the names that they lack, stores their keys, and empties `ids`.  Outside a transaction. */
TL_MUST_USE enum tl_status tl_stored_keys_update(struct tl_bank_session *b, struct tl_case_ids *ids,
                                                 struct tl_why *why);

/* Adds the debts that a line's text may name.  Of a customer that it names, one debt is enough. */
void tl_stored_keys_find(struct tl_bank_session *b, const struct tl_bank_line *line,
                         struct tl_case_ids *ids);
/* Adds the debts that can still matter, of the customers that have a loaded debt. */
void tl_stored_keys_find_parties(struct tl_bank_session *b, struct tl_case_ids *ids);

#endif

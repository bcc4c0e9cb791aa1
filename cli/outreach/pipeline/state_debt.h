/* state_debt.h -- the facts of one debt that fill a state's blanks (wording/state_blanks.h).
 *
 * One thread.  The objects are the caller's.  Failures stay in the databases' handles. */
#ifndef TL_WORK_STATE_DEBT_H
#define TL_WORK_STATE_DEBT_H

#include "outgoing.h"

/* `person` and `creditor` are optional.  What is not known has no key. */
struct tl_json *tl_state_debt(const struct tl_due *due, const struct tl_work_person *person,
                              const char *creditor);
/* Whether the debt was charged off.  `debt` gets the figures since then, if they are known. */
bool tl_state_debt_charge_off(struct tl_json *debt, struct tl_casebook *book,
                              const struct tl_due *due, const struct tl_work_person *person);
/* Adds who recorded the agreement that `due` confirms, if that was one of the staff. */
void tl_state_debt_employee(struct tl_json *debt, const struct tl_outgoing *o,
                            const struct tl_due *due);
/* Whether a move of any of its debtors is on the ledger. */
bool tl_state_debt_moved(struct tl_casebook *book, const struct tl_due *due);

#endif

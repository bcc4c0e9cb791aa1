/* follow.h -- keeps the copies of consumer debts' facts, and what follows from them, level with the
 * ledger.
 *
 * It reads a debt's vault only after that has changed.  It then records the statuses that the vault
 * states, and fills its blanks from the client's answers.  It judges a debt when that has news, and
 * every open one once a day.  It also records DEBT_FACTS then.  It looks up the
 * debtors first, and people/follow.h has the rules for calling it. */
#ifndef TL_FACTS_FOLLOW_H
#define TL_FACTS_FOLLOW_H

#include "tl/workspace.h"

/* Before whatever contacts, reports or sues, which must not go on after a failure. */
TL_MUST_USE enum tl_status tl_debts_follow(struct tl_workspace *ws, struct tl_why *why);
/* After debts or personal data have arrived, and before a protection is recorded.  It only warns of
 * a failure, and leaves the work of a very large load to the next tl_debts_follow. */
void tl_debts_notice(struct tl_workspace *ws);

#endif

/* overrule.h -- plans an owner's answers to entries on its debts.  See act.h for errors. */
#ifndef TL_ACTIONS_OVERRULE_H
#define TL_ACTIONS_OVERRULE_H

#include "act.h"

/* Each answer's reference follows from the record, so that a repeat has no effect. */
void tl_act_accept(struct tl_action_session *a, size_t debt, int64_t leaf);
/* `reason` goes on the ledger. */
void tl_act_overrule(struct tl_action_session *a, size_t debt, int64_t leaf, const char *reason);
/* Undoes every discharge of that debtor on the member's own debts, sends that at once, and reads
 * the debts again. */
void tl_act_undo_discharges(struct tl_action_session *a, uint8_t debtor, const char *reason);

#endif

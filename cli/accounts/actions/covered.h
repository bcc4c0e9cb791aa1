/* covered.h -- names the invoices that an act covers, for its form and its result (ADR 193). */
#ifndef TL_ACTIONS_COVERED_H
#define TL_ACTIONS_COVERED_H

#include "tl/actions.h"

struct tl_action_session;

/* Says what an act of that unit would cover now.  The caller gets, also after a failure:
 *
 *   count, numbers   the invoices on which something is owed, such as "A1, A2 and A3"
 *   owed             what is owed on them, with an amount for each currency
 *   credit           the credit in the target's currency; absent without any
 *   apart            the numbers of a parent's jobs that are left out; absent without any */
TL_MUST_USE enum tl_status tl_unit_describe(struct tl_workspace *ws, const struct tl_target *target,
                                            enum tl_unit unit, struct tl_json **out,
                                            struct tl_why *why);

/* Tells the listener which invoices the act's entries are on, if there are several. */
void tl_act_tell_covered(const struct tl_action_session *a);

#endif

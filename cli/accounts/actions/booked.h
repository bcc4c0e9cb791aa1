/* booked.h -- what the books have for the same payer, beyond the debt that an operation names. */
#ifndef TL_ACTIONS_BOOKED_H
#define TL_ACTIONS_BOOKED_H

#include "act.h"

/* True: the debt's payer has an unused credit memo of just this amount, no older than the debt.
 * `text` then says so. */
bool tl_act_has_memo(struct tl_action_session *a, const struct tl_case *c, int64_t amount,
                     char text[TL_ACT_DOUBTS]);
/* The same, but it loads the payer's debts into `all`, which the caller frees.  NULL: none. */
struct tl_act_debt *tl_act_memo_find(const struct tl_action_session *a, const struct tl_case *c,
                                     int64_t amount, struct tl_action_session *all);
void tl_act_memo_text(char text[TL_ACT_DOUBTS], const struct tl_act_debt *memo);
/* After the steps of a void, which turns `paid_minor` into credit.  If the books have canceled the
 * invoice by a credit memo, it adds the step that uses the memo up, and a->debt may move. */
void tl_act_void_memo(struct tl_action_session *a, int64_t paid_minor);
/* True: the books have had what an upheld dispute would take off, so it must take off nothing.  It
 * notes a doubt then, and also where it cannot tell. */
bool tl_act_is_upheld_in_books(struct tl_action_session *a, size_t debt, int64_t amount,
                               int32_t since_on);

#endif

/* dispute_answers.h -- what a debtor is told when a dispute ends (ADR 203).
 *
 * The ledger has the outcome.  The member's records have that the debtor is to be told, and the
 * explanation, which is erased with the person.  One thread. */
#ifndef TL_ACTIONS_DISPUTE_ANSWERS_H
#define TL_ACTIONS_DISPUTE_ANSWERS_H

#include "act.h"

#define TL_EXPLANATION_MAX 1000u /* bytes */

struct tl_dispute_reply {
    const char *explanation; /* for the debtor; optional */
    bool told;               /* staff have answered by themselves, so no message goes */
};
/* stops.c: tl_dispute_end, after which the debtor is told, unless the dispute was withdrawn. */
TL_MUST_USE enum tl_status tl_dispute_answer(struct tl_workspace *ws,
                                             const struct tl_dispute_end_request *request,
                                             const struct tl_dispute_reply *reply,
                                             struct tl_sink *sink, struct tl_why *why);

/* Stores the reply for each step that is about to be sent.  A withdrawn dispute has none. */
void tl_act_keep_reply(struct tl_action_session *a, const struct tl_dispute_reply *reply,
                       bool withdrawn);

/* Gives the caller an array of the debt's disputes that were upheld or rejected on that day or
 * later, oldest first.  Failures stay in the two databases.  A key without a value is absent.
 *
 *   leaf, ref, answered_on   of the entry that ended it
 *   disputed_minor  if only a part was disputed
 *   taken_minor     what the answer took off; an upheld dispute may have been credited earlier
 *   stands_minor    what is left of the disputed part
 *   rejected, canceled (the whole debt), or upheld (it was not canceled)
 *   sends           the debtor is to get a message
 *   explanation */
struct tl_json *tl_dispute_answers(struct tl_casebook *book, struct tl_records *records,
                                   const struct tl_id *case_id, int32_t since_on);

#endif

/* tl/asks.h -- what a debtor asks of a person on the portal, and the answers.
 *
 * A request joins the queue of replies (tl/messages.h).  Like any reply, it pauses that customer's
 * reminders until staff mark it done.  Its words are encrypted in the member's records, and never
 * reach the ledger.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ASKS_H
#define TL_ASKS_H

#include "tl/intents.h"
#include "tl/messages.h"

#define TL_ASK_TOPIC_MAX 60u /* bytes */

struct tl_ask {
    struct tl_id case_id;
    const char *message; /* by which the debtor signed in, which tells joint debtors apart */
    uint8_t debtor;      /* without such a message; 0: the first */
    const char *key;     /* the same whenever this request is sent again; required */
    const char *topic;   /* for staff, in a few small English words: "complaint"; required */
    const char *text;    /* the debtor's own words; optional.  Card numbers are masked */
    const char *note;    /* for staff alone: what was recorded, and what is left to do; optional */
    /* TODAY, NEXT_DAY or ROUTINE; required.  Protected words in `text` can raise it. */
    enum tl_urgency urgency;
};

/* tl_debtor_asks stores the request durably.  *answer_by, if not NULL, is the day to tell the
 * debtor.  A key that is known adds nothing, and gives the same day.  It works while the
 * node is down.  TL_ERR_NOT_FOUND: the member has no such case. */
TL_MUST_USE enum tl_status tl_debtor_asks(struct tl_workspace *ws, const struct tl_ask *ask,
                                          int32_t *answer_by, struct tl_why *why);

/* tl_ask_answer stores a person's answer, which the debtor reads on the portal, and marks the
 * request done.  The sender then tells the debtor by email that an answer waits, where it may.
 * `id` is as in tl_reply_done.  The same text again adds nothing.  TL_ERR_REFUSED: the reply did
 * not come from the portal, or was erased. */
#define TL_ANSWER_TEXT_MAX 4000u /* bytes */
TL_MUST_USE enum tl_status tl_ask_answer(struct tl_workspace *ws, const char *id, const char *text,
                                         struct tl_why *why);

#endif

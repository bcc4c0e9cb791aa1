/* reply_acts.h -- what the assistant (tl/assistant.h) noted of a reply, and that in words for
 * staff. Trees are the caller's to free. */
#ifndef TL_MESSAGES_REPLY_ACTS_H
#define TL_MESSAGES_REPLY_ACTS_H

#include "records/asks.h"

/* A flag of a reply's words: the email failed authentication. */
#define TL_WORDS_FORGED "forged"

struct tl_id tl_heard_case(const struct tl_json *object);

/* The notes of a reply have `did`, a list of {act, case, state}; a dispute also has its
 * `name`, and a promise its `day` and `amount_minor`. */
#define TL_DID_HOLD       "hold"
#define TL_DID_DISPUTE    "dispute"
#define TL_DID_CREDITOR   "creditor_request"
#define TL_DID_OPT_OUT    "opt_out"
#define TL_DID_CLOSE      "wrong_person"
#define TL_DID_AUTOPAY    "autopay_stop"
#define TL_DID_SAYS_PAID  "says_paid"
#define TL_DID_PROMISE    "promise"
#define TL_DID_AGREE      "agreement" /* these three have the terms of a conversation */
#define TL_DID_PLAN_END   "plan_end"
#define TL_DID_WITHDRAWAL "withdrawal"
#define TL_ACT_PLANNED    "planned"
#define TL_ACT_DONE       "done"
#define TL_ACT_FOUND      "found" /* it was so already */
#define TL_ACT_FAILED     "failed"
#define TL_ACT_UNDONE     "undone"
/* A flag of a promise: the menu's limit on its day does not apply. */
#define TL_ACT_BY_BUSINESS "by_business"
/* Whether there are such acts, and all of them are in effect. */
bool tl_acts_hold(const struct tl_json *notes, const char *act);

/* `notes` are those of a reply's row, or NULL.  An array with a sentence for each kind of act. */
struct tl_json *tl_acts_told(const struct tl_json *notes);
/* The same as one text; NULL: there are none. */
struct tl_json *tl_acts_in_prose(const struct tl_json *notes);
/* The acts that are in effect, in a few words; NULL: there are none. */
struct tl_json *tl_acts_in_brief(const struct tl_json *notes);
bool tl_acts_can_undo(const struct tl_json *notes);
/* The caller's array of our answers to a reply, as tl_reply_read has them. */
struct tl_json *tl_reply_answers(struct tl_records *records, const char *id);
/* One text with a form's note, the acts, the suggestions and the answers; NULL: the id has none of
 * them. */
struct tl_json *tl_reply_sequel(struct tl_records *records, const char *id,
                                const struct tl_json *words);
/* What staff must know beside the words, as a new text; or NULL. */
struct tl_json *tl_reply_note(const struct tl_ask_row *ask, const struct tl_json *words);

/* The debt under which staff see a reply: one that it disputes, or else that of our message. */
struct tl_id tl_reply_case(const struct tl_ask_row *ask);

#endif

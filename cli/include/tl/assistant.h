/* tl/assistant.h -- the assistant: it reads what a debtor writes, protects at once, and answers.
 *
 * docs/guides/assistant.md has the rules, and docs/internals/sender.md the reasons.
 * tl_messages_send does the same for emails and texts.  tl/workspace.h has the rules for errors,
 * ownership and threads.
 */
#ifndef TL_ASSISTANT_H
#define TL_ASSISTANT_H

#include "tl/asks.h"
#include "tl/debtor.h"

/* For `helper` in struct tl_send_request. */
extern const struct tl_send_helper tl_assistant;

#define TL_QUESTION_TEXT_MAX 4000u /* bytes */
#define TL_QUESTIONS_A_DAY   50    /* of one debtor */

struct tl_question {
    const struct tl_debtor_visitor *who;
    const char *key;      /* the same whenever this question is sent again; required */
    const char *text;     /* required */
    const char *language; /* of the page: en or es */
    const char *name;     /* the member's; default: the letterhead's */
    const char *phone;    /* optional */
    const char *hours;    /* optional */
    const char *after;    /* the last `turn` that the page showed; optional */
};
/* tl_assistant_ask stores the question, acts on it, and stores the answer.  After TL_OK the
 * question is answered or waits for a person, even if the node is down; the sender then makes up
 * for the acts.  A bare yes or no to the assistant's question about the turn `after` answers that
 * question, and is not stored.  TL_ERR_USAGE: the text is empty or too long.  TL_ERR_FULL: there
 * were too many today. */
TL_MUST_USE enum tl_status tl_assistant_ask(struct tl_workspace *ws,
                                            const struct tl_question *question, struct tl_why *why);

/* The debtor's yes or no to what the conversation `asks`.  A yes acts as plain words would, and
 * gets an answer; the question's `key` and `text` are not used.  The reply waits for a person
 * either way.  TL_ERR_NOT_FOUND: this debtor has no such open question. */
struct tl_confirmation {
    const char *id;
    const char *intent;
    bool yes;
};
TL_MUST_USE enum tl_status tl_assistant_confirm(struct tl_workspace *ws,
                                                const struct tl_question *question,
                                                const struct tl_confirmation *verdict,
                                                struct tl_why *why);

/* tl_conversation gives the caller an array of what was said on the portal, oldest first, from the
 * debtor's last `most` requests.  It needs no node.  A key without a value is absent.
 *
 *   by          debtor, assistant or staff
 *   time_s, text
 *   language    of the assistant's text
 *   safety      that text gives the crisis line
 *   links       what the assistant offers next: each has `to` and, if one debt is meant, `case`
 *   asks, id    the intent that the assistant guessed, for tl_assistant_confirm
 *   turn        names a debtor's message
 *   confirms    the assistant waits for a yes or no
 *   declined    the debtor said no, so a person will read the request
 *   answer_by   of a debtor's request that still waits for a person
 *
 * `to` is one of pay, plan, one_plan, statement, arranged, promise (with amount_minor, currency and
 * day, if they were named), balance, dispute, pause, contact, lawyer, bankruptcy, death,
 * identity_theft, military and complain; or budget, autopay, own_plan (also with every and turn)
 * and settlement (with day). */
TL_MUST_USE enum tl_status tl_conversation(struct tl_workspace *ws,
                                           const struct tl_debtor_visitor *who, uint32_t most,
                                           struct tl_json **out, struct tl_why *why);

/* If the message with that link asked the debtor to sign in for one step, the caller gets that step
 * as one of the `links` above.  Otherwise, and after a failure, NULL. */
struct tl_json *tl_assistant_step_of(struct tl_workspace *ws, const struct tl_debtor_link *link);

/* tl_assistant_undo takes back what the assistant did because of a reply: it releases its holds,
 * withdraws its disputes, and lifts its stop.  The reply keeps waiting.  `id` is as in
 * tl_reply_done.  It warns of what stays.  TL_ERR_NOT_FOUND: there is nothing to undo. */
TL_MUST_USE enum tl_status tl_assistant_undo(struct tl_workspace *ws, const char *id,
                                             struct tl_why *why);

/* tl_assistant_accept does what the assistant suggests for a reply, as if the writer had said it
 * plainly.  A repeat has no effect, and tl_assistant_undo takes it back.  TL_ERR_NOT_FOUND: nothing
 * is suggested.  TL_ERR_USAGE: it is unclear which invoices are disputed.  TL_ERR_REFUSED: the
 * reply matches no debt, or the act was undone before. */
struct tl_acceptance {
    const char *id;                 /* as in tl_reply_done */
    const char *intent;             /* any that causes an act; NULL: all that are suggested */
    const struct tl_json *invoices; /* of a dispute: an array of numbers or case ids; optional */
    bool may_agree; /* the caller may also accept a proposal: the intent plan, settle or promise */
};
extern const struct tl_shape tl_assistant_accept_shape;
TL_MUST_USE enum tl_status tl_assistant_accept(struct tl_workspace *ws,
                                               const struct tl_acceptance *request,
                                               struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/assistant.h -- the assistant: it reads what a debtor writes, protects at once, and answers.
 *
 * docs/guides/assistant.md has the rules, and ADR 71 the reasons.  tl_messages_send does the same
 * for emails and texts.  tl/workspace.h has the rules for errors, ownership and threads. */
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
};
/* tl_assistant_ask stores the question, acts on it, and stores the answer.  After TL_OK the
 * question is answered or waits for a person, even if the node is down; the sender then makes up
 * for the acts.  TL_ERR_USAGE: the text is empty or too long.  TL_ERR_FULL: there were too many
 * today. */
TL_MUST_USE enum tl_status tl_assistant_ask(struct tl_workspace *ws,
                                            const struct tl_question *question, struct tl_why *why);

/* tl_conversation gives the caller an array of what was said on the portal, oldest first, from the
 * debtor's last `most` requests.  It needs no node.  A key without a value is absent.
 *
 *   by          debtor, assistant or staff
 *   time_s, text
 *   language    of the assistant's text
 *   safety      that text gives the crisis line
 *   links       what the assistant offers next: each has `to` and, if one debt is meant, `case`
 *   answer_by   of a debtor's request that still waits for a person
 *
 * `to` is one of pay, plan, arranged, promise (with amount_minor, currency and day, if they were
 * named), balance, dispute, pause, contact, lawyer, bankruptcy, death, identity_theft, military and
 * complain. */
TL_MUST_USE enum tl_status tl_conversation(struct tl_workspace *ws,
                                           const struct tl_debtor_visitor *who, uint32_t most,
                                           struct tl_json **out, struct tl_why *why);

/* tl_assistant_undo takes back what the assistant did because of a reply: it releases its holds,
 * withdraws its disputes, and lifts its stop.  The reply keeps waiting.  `id` is as in
 * tl_reply_done.  It warns of what stays.  TL_ERR_NOT_FOUND: there is nothing to undo. */
TL_MUST_USE enum tl_status tl_assistant_undo(struct tl_workspace *ws, const char *id,
                                             struct tl_why *why);

#endif

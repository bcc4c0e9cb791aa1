/* suggestions.h -- what the assistant would do if a person agrees, as a reply's notes have it.
 * `notes` may be NULL where they are only read.  Trees are the caller's to free. */
#ifndef TL_MESSAGES_SUGGESTIONS_H
#define TL_MESSAGES_SUGGESTIONS_H

#include "tl/intents.h"
#include "tl/json.h"

/* Each is a set of intents. */
#define TL_NOTE_DISMISSED "dismissed" /* guesses that do not fit the debtor */
#define TL_NOTE_SUGGESTED "suggested"
#define TL_NOTE_ACCEPTED  "accepted"  /* by staff */
#define TL_NOTE_TO_ASK    "to_ask"    /* the debtor, on the portal */
#define TL_NOTE_CONFIRMED "confirmed" /* by the debtor */
#define TL_NOTE_DECLINED  "declined"
uint32_t tl_noted_intents(const struct tl_json *notes, const char *key);
void tl_note_intents(struct tl_json *notes, const char *key, uint32_t intents);
/* A flag: what reads as a request for proof is one for a copy. */
#define TL_NOTE_COPY "copy"
#define TL_NOTE_TIME "asks_time" /* a flag: what reads as a promise asks for time */
/* The open debts that a suggested dispute can be about: a list of {case, number, likely}. */
#define TL_NOTE_INVOICES "invoices"
/* Of a business's message. */
#define TL_NOTE_TOPICS  "topics"  /* as from tl_business_topics_words */
#define TL_NOTE_ROUTINE "routine" /* a flag: it says nothing else */
#define TL_NOTE_SETTLED "settled" /* a flag: it needs no person, or only a yes */
#define TL_NOTE_TOLD    "told"    /* a list of sentences for staff */

/* What waits for the writer's yes, or for staff to accept it. */
#define TL_NOTE_CONTACT "contact" /* {address, replaces} */
#define TL_NOTE_PREPARED                                                                           \
    "promises" /* acts as in reply_acts.h: promises, and payments that were sent */
uint32_t tl_prepared_intent(const struct tl_json *act);
uint32_t tl_prepared_intents(const struct tl_json *notes); /* of both */
#define TL_NOTE_READ_BACK      "read_back"                 /* one of these: */
#define TL_READ_BACK_ASKED     "asked"
#define TL_READ_BACK_YES       "yes"
#define TL_READ_BACK_NO        "no"
#define TL_READ_BACK_CORRECTED "corrected" /* a later reply has taken its place */

/* Terms outside the menu: `case`, and the members of struct tl_terms (intents/talk.h). */
#define TL_NOTE_PROPOSAL "proposal"
#define TL_NOTE_GRANTED  "granted" /* a flag: staff have accepted them */
/* The intent under which they are suggested, or 0 if there are none. */
uint32_t tl_proposal_intent(const struct tl_json *notes);

/* Those that nobody has accepted or confirmed. */
uint32_t tl_suggested_intents(const struct tl_json *notes);
/* The intent that the portal asks about next, or TL_INTENT_COUNT. */
enum tl_intent tl_intent_to_ask(const struct tl_json *notes);
/* An array of the suggestions, as tl_reply_read has them. */
struct tl_json *tl_suggestions(const struct tl_json *notes);

#endif

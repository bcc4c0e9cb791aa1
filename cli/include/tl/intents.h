/* tl/intents.h -- what a debtor's message asks for, and whether a person must read it.
 *
 * The recognizer reads English and Spanish by tables and weights that are built into the program
 * (docs/guides/assistant.md).  `understood` is true only if the tables find a routine intent
 * and nothing raises a doubt, or the message is a bare request to stop.  The intents of any other
 * message can be wrong, above all the `guessed` ones.  Take no step on them that cannot be undone.
 *
 * A recognizer does not change after it is made, so threads can share one.  Reading does no I/O,
 * cannot fail, and takes time in proportion to the text.  Texts are borrowed for the call. */
#ifndef TL_INTENTS_H
#define TL_INTENTS_H

#include "tl/listener.h"
#include "tl/result.h"

/* The most urgent come first.  The numbers are not stored, and can change. */
enum tl_intent {
    TL_INTENT_SELF_HARM,
    TL_INTENT_DEATH,
    TL_INTENT_BANKRUPTCY,
    TL_INTENT_ATTORNEY,
    TL_INTENT_IDENTITY_THEFT,
    TL_INTENT_MILITARY,
    TL_INTENT_CEASE,
    TL_INTENT_REFUSE,
    TL_INTENT_DISPUTE,
    TL_INTENT_PROOF,
    TL_INTENT_WRONG_PERSON,
    TL_INTENT_STOP_AUTOPAY,
    TL_INTENT_CONTACT_LIMIT,
    TL_INTENT_STOP,
    TL_INTENT_HARDSHIP,
    TL_INTENT_PRIVACY,
    TL_INTENT_COMPLAINT,
    TL_INTENT_HUMAN,
    TL_INTENT_CONSEQUENCES, /* the first routine intent; a person answers it all the same */
    TL_INTENT_PAYMENT_SENT,
    TL_INTENT_SETTLE,
    TL_INTENT_PLAN,
    TL_INTENT_PROMISE,
    TL_INTENT_PAY,
    TL_INTENT_BALANCE,
    TL_INTENT_WHO,
    TL_INTENT_UPDATE_CONTACT,
    TL_INTENT_LANGUAGE,
    TL_INTENT_RESUME,
    TL_INTENT_HELP,
    TL_INTENT_OTHER, /* only alone: small talk, or nothing that the tables know */
    TL_INTENT_COUNT
};
#define TL_INTENT_BIT(intent) (UINT32_C(1) << (intent))
#define TL_INTENTS_PROTECTED  (TL_INTENT_BIT(TL_INTENT_CONSEQUENCES) - 1u)

/* When a person should read it.  A lower number is more urgent. */
enum tl_urgency {
    TL_URGENCY_NOW,      /* a safety concern */
    TL_URGENCY_TODAY,    /* it may end or limit collection */
    TL_URGENCY_NEXT_DAY, /* other protected intents, and whatever was not understood */
    TL_URGENCY_ROUTINE,
    TL_URGENCY_COUNT
};
extern const char *const tl_urgency_words[TL_URGENCY_COUNT]; /* now, today, next_day, routine */

struct tl_intent_name {
    const char *word;  /* for programs: "self_harm" */
    const char *title; /* for staff: "safety concern" */
};
extern const struct tl_intent_name tl_intent_names[TL_INTENT_COUNT];

/* A day as the debtor named it.  The caller, who knows when the message came, finds the date. */
struct tl_named_day {
    enum { TL_NAMED_NONE, TL_NAMED_IN_DAYS, TL_NAMED_WEEKDAY, TL_NAMED_DAY_OF_MONTH } kind;
    int number; /* 0 is today and -1 yesterday; 1 is Monday; or 1 to 31 */
    int month;  /* of a day of the month: 1 to 12, or 0 if the message names none */
};

struct tl_intents {
    uint32_t found; /* TL_INTENT_BIT of each; never 0 */
    /* Those of `found` that the writer did not plainly say.  They must cause no act.  0 if
     * `understood`. */
    uint32_t guessed;
    enum tl_intent first;
    bool is_protected;
    bool understood; /* false: hand it over to a person */
    enum tl_urgency urgency;
    const char *language; /* "en" or "es"; "" if the words do not tell */
    /* Set only if the message is understood and names exactly one, in a simple form. */
    int64_t amount_cents; /* or 0 */
    struct tl_named_day day;
};

struct tl_recognizer;
/* Takes a few milliseconds, so keep one for many messages. */
struct tl_recognizer *tl_recognizer_new(void);
/* Accepts NULL. */
void tl_recognizer_free(struct tl_recognizer *recognizer);

/* Of a longer text or subject, only so many bytes are searched, and it is never understood. */
#define TL_INTENTS_TEXT_MAX 65536u
/* Both texts are UTF-8, and either may be NULL.  Quoted lines may be left in. */
struct tl_intents tl_intents_read(const struct tl_recognizer *recognizer, const char *subject,
                                  const char *text);
/* The same of an answer to messages whose words are `ours`, or NULL if those are unknown.  Take our
 * own subject out of `subject` first. */
struct tl_intents tl_intents_read_answer(const struct tl_recognizer *recognizer,
                                         const char *subject, const char *text, const char *ours);

/* tl_intents_words writes the words of `found` with ';' between them, and returns `room`. */
#define TL_INTENTS_WORDS 320u
const char *tl_intents_words(char room[TL_INTENTS_WORDS], uint32_t found);

/* The reverse.  It passes over words that name no intent. */
uint32_t tl_intents_of_words(const char *words);

/* tl_reply_is_stop: the text is nothing but a request to stop, such as STOP or "unsubscribe". */
bool tl_reply_is_stop(const char *text);

/* tl_intents_try reads the column `text` of a CSV file or workbook, and gives a row for each of its
 * rows.  TL_ERR_ENCODING: it has no such column, or a row is damaged; the sink then gets nothing.
 * TL_ERR_USAGE: `invoices` cannot be read. */
struct tl_intents_file {
    const char *path;
    const char *sheet;                  /* optional */
    const struct tl_listener *listener; /* optional */
    bool business;                      /* the writers are business customers, and not consumers */
    const char *invoices; /* that our message named, as 5001=1200.00,5002=340.50; optional */
    int32_t today;        /* the day on which the messages came */
    /* Optional, as 900.00.  Rows with the same `talk` are then a conversation about such a debt. */
    const char *balance;
};
#define TL_INTENTS_ROWS_MAX 100000u
#define TL_INTENTS_FILE_MAX (16u << 20) /* bytes in the column */
TL_MUST_USE enum tl_status tl_intents_try(const struct tl_intents_file *file, struct tl_sink *sink,
                                          struct tl_why *why);

#endif

/* business.h -- what a business's reply to a reminder says, and whether it needs a person.
 *
 * The assistant and `assistant try` both read with it.  It knows the routine topics only, and gives
 * up on whatever may be more.  No I/O; the time is in proportion to the words times the debts.
 * Threads can share the tables. */
#ifndef TL_INTENTS_BUSINESS_H
#define TL_INTENTS_BUSINESS_H

#include "ruling.h"

/* Notes store their words, and not these numbers. */
enum tl_business_topic {
    TL_ABOUT_COPY,
    TL_ABOUT_PO,
    TL_ABOUT_PAID,
    TL_ABOUT_PLAN,
    TL_ABOUT_PROMISE,
    TL_ABOUT_STATEMENT,
    TL_ABOUT_W9,
    TL_ABOUT_CONTACT,
    TL_ABOUT_ABSENCE,
    TL_ABOUT_QUESTION,
    TL_ABOUT_CHECKING,
    TL_ABOUT_THANKS,
    TL_ABOUT_DUE,
    TL_ABOUT_COUNT
};
#define TL_ABOUT(name) (UINT32_C(1) << TL_ABOUT_##name)
/* The words of the topics with ';' between them, and the reverse. */
const char *tl_business_topics_words(char room[TL_INTENTS_WORDS], uint32_t topics);
uint32_t tl_business_topics_of(const char *words);

/* What any debtor may ask. */
#define TL_INTENTS_ASKING                                                                          \
    (TL_INTENTS_OF(BALANCE) | TL_INTENTS_OF(PAY) | TL_INTENTS_OF(WHO) | TL_INTENTS_OF(LANGUAGE) |  \
     TL_INTENTS_OF(HELP))

/* A monthly check run is never further off. */
#define TL_BUSINESS_PROMISE_DAYS 35
/* After so many days, a payment is no longer on its way. */
#define TL_BUSINESS_TRANSIT_DAYS 10

/* Flags in the order of the request's debts. */
struct tl_invoice_set {
    bool has[TL_MENTIONS_DEBTS_MAX];
};

struct tl_business_reply {
    uint32_t topics;
    /* It needs no person, once the writer has confirmed any promise, payment or address. */
    bool plain;
    /* It only asks what any debtor may ask, such as the balance, and the usual answer serves. */
    bool general;
    bool diverted;    /* it speaks of other bank details */
    bool terms_clear; /* the invoices, days and payee are clear, whatever else it says */
    struct tl_invoice_set paid, promised, copies, lacking_po, due;
    int32_t promised_on[TL_MENTIONS_DEBTS_MAX]; /* of those promised; TL_DATE_NONE: no day */
    bool names_amount;                          /* of its promise or payment, which is then full */
    int32_t paid_on;                            /* or TL_DATE_NONE */
    bool paid_long_ago;                         /* the money cannot be on its way */
    int32_t away_until_on;                      /* or TL_DATE_NONE */
    char address[200];                          /* that is to get our emails; or "" */
    bool address_replaces;                      /* and not beside the writer's */
    char po_number[41];                         /* that the writer gives; or "" */
    bool wants_reissue;                         /* of an invoice, with its PO number */
};

struct tl_business_tables;
struct tl_business_tables *tl_business_tables_new(void);
/* Accepts NULL. */
void tl_business_tables_free(struct tl_business_tables *tables);

struct tl_business_request {
    const struct tl_business_tables *tables;
    const struct tl_recognizer *recognizer;
    const struct tl_intents *intents; /* of the whole reply */
    const struct tl_ruling *ruling;
    const char *subject; /* optional */
    const char *text;    /* as stored, or raw */
    bool quotes_known;   /* whatever it quotes was read before, and has no answers in it */
    bool unprompted;     /* it answers no reminder, so it may be about anything */
    bool follows_answer; /* of ours, which may have asked for a day */
    struct tl_open_debts debts;
    int32_t today;
};
void tl_business_read(struct tl_business_reply *out, const struct tl_business_request *request);

/* The last day of the absence that a program's note announces, or TL_DATE_NONE. */
int32_t tl_absence_end(const char *text, int32_t today);

size_t tl_invoice_set_count(const struct tl_invoice_set *set);

#endif

/* phrases.h -- what the tables find in a text, clause by clause (docs/internals/adr/0065).
 *
 * Threads can share the phrases; one thread for each reading.  Nothing here fails. */
#ifndef TL_INTENTS_PHRASES_H
#define TL_INTENTS_PHRASES_H

#include "slots.h"

/* The intents that cause an act, and so count as said only by a plain rule. */
#define TL_INTENTS_GRAVE                                                                           \
    ((TL_INTENT_BIT(TL_INTENT_HARDSHIP) - 1u) & ~TL_INTENT_BIT(TL_INTENT_CONTACT_LIMIT))

#define TL_PHRASE_KINDS 20u
struct tl_phrase_tables {
    struct tl_grammar grammar;
    uint32_t harmless; /* phrases that may stand beside a routine one */
    uint32_t courtesy; /* names, sign-offs and small words, which may stand beside small talk */
    uint32_t context;  /* phrases that may be a clause of their own beside a routine one */
    uint32_t doubtful; /* harmless words in an order that is not: "if I could" */
    uint32_t request;  /* how a clause asks for something: "could you" */
    uint32_t joint;    /* words at which a clause may begin without a comma */
    uint32_t denied;   /* mentions that are no request: "no need for a dispute" */
    uint32_t sign_off; /* what stands before a signature */
    uint32_t negated;  /* what makes the next words no statement: "not going to" */
    uint32_t supposed; /* the same, but a threat of self-harm stays one: "if" and what follows */
    uint32_t hedged;   /* what makes its whole clause a question, a wish or a possibility */
    uint32_t about_collection;
    uint32_t about_debt;
    uint32_t about_bill;
    uint32_t everyday;
    uint32_t kind[TL_PHRASE_KINDS];
};

void tl_phrases_init(struct tl_phrase_tables *phrases);
void tl_phrases_fini(struct tl_phrase_tables *phrases);

/* What was found about a lexeme.  Sets of intents are of TL_INTENT_BIT. */
struct tl_clause_note {
    const char *kind; /* of a word: a class such as "@when", or NULL */
    bool denied;      /* of a word: it is in a mention that asks for nothing */
    bool signature;   /* of a word: it is one of a few between a sign-off and the end */
    /* The end of a clause has what was found in the clause. */
    uint32_t found;
    uint32_t hinted;
    bool signs_off; /* it ends with a sign-off */
    bool asks;      /* it is a question or a request */
    bool covered;   /* harmless and routine phrases leave no word out */
};

struct tl_reading {
    struct tl_lexemes lexemes;
    struct tl_clause_note *note; /* one for each lexeme */
    uint32_t found;
    uint32_t exact; /* those of `found` that need no mended slip */
    uint32_t plain; /* those of `found` that the writer states in so many words */
    uint32_t hinted;
    /* Intents with a wide phrase, or a hint, that nothing negates, hedges or vetoes. */
    uint32_t firm, firmly_hinted;
    uint32_t vetoed;       /* intents with a phrase of their "unless" section */
    bool brief;            /* the text is short enough to be about our message alone */
    bool about_collection; /* it names the collection of a debt, or a credit report */
    bool about_debt;       /* it names that, or a debt */
    bool about_bill;       /* it names a bill or a payment */
    bool everyday;         /* it names a subject of ordinary mail, such as a copy or a lost card */
    bool uncovered;        /* a clause is not covered */
    bool doubtful;         /* a phrase or the length of a clause calls for a person */
    bool polite;           /* a phrase is small talk */
    bool more;             /* a clause is more than small talk */
    struct tl_slots slots;
};

/* The reading borrows from `phrases`, but not from `text`. */
void tl_reading_init(struct tl_reading *reading, const struct tl_phrase_tables *phrases,
                     struct tl_bytes text);
void tl_reading_fini(struct tl_reading *reading);

#endif

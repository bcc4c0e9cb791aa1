/* ruling.h -- the one rule for which acts a message causes: plain words act, and a guess asks.  The
 * assistant, its review of earlier acts and `assistant try` all use it.  No I/O. */
#ifndef TL_INTENTS_RULING_H
#define TL_INTENTS_RULING_H

#include "mentions.h"

#define TL_INTENTS_OF(name) TL_INTENT_BIT(TL_INTENT_##name)
/* The intents that hold all of a person's debts, and all that cause a protective act. */
#define TL_INTENTS_HOLDING                                                                         \
    (TL_INTENTS_OF(SELF_HARM) | TL_INTENTS_OF(DEATH) | TL_INTENTS_OF(BANKRUPTCY) |                 \
     TL_INTENTS_OF(ATTORNEY) | TL_INTENTS_OF(IDENTITY_THEFT) | TL_INTENTS_OF(MILITARY) |           \
     TL_INTENTS_OF(CEASE) | TL_INTENTS_OF(REFUSE))
#define TL_INTENTS_ACTING                                                                          \
    (TL_INTENTS_HOLDING | TL_INTENTS_OF(DISPUTE) | TL_INTENTS_OF(PROOF) |                          \
     TL_INTENTS_OF(WRONG_PERSON) | TL_INTENTS_OF(STOP_AUTOPAY) | TL_INTENTS_OF(STOP))

struct tl_ruling_request {
    const struct tl_recognizer *recognizer;
    const struct tl_intents *intents; /* of these texts, which may be NULL */
    const char *subject;
    const char *text;
    bool business;
    struct tl_open_debts debts; /* none: as if our message had named one */
    uint32_t confirmed;         /* intents that the writer has confirmed since */
};

struct tl_ruling {
    uint32_t said;      /* the intents that an answer may speak of */
    uint32_t acts;      /* those that cause an act without asking anyone */
    uint32_t suggested; /* those that cause one if staff accept them */
    uint32_t to_ask;    /* of these, the ones for which the writer's yes is enough */
    uint32_t dismissed; /* guesses that do not fit this debtor, and are not worth showing */
    bool wants_copy;    /* a business's request for proof is only for a copy */
    /* The debts that a dispute or a request for proof is about.  If that is not clear, they are the
     * likely ones, and may be none. */
    bool disputed[TL_MENTIONS_DEBTS_MAX];
    bool clear;
    /* The debts that a payment or a promise is about; none if that is not clear. */
    bool meant[TL_MENTIONS_DEBTS_MAX];
};
struct tl_ruling tl_ruling_of(const struct tl_ruling_request *request);

/* The caller's copy of what the writer wrote, without quotes, signature and footers. */
char *tl_ruling_own_text(const char *subject, const char *text);

/* Whether words from tl_cues_fold name one way to pay.  The portal answers for cards and links
 * itself, so those count only `by_message`. */
bool tl_names_way_to_pay(const char *folded, bool by_message);

/* The day that a message of the day `from` names, or TL_DATE_NONE.  It looks back for a payment
 * that was sent, and otherwise ahead. */
int32_t tl_intents_date(const struct tl_intents *intents, int32_t from);

#endif

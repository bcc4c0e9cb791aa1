/* talk.h -- one step of a conversation with a consumer about paying one debt (ADR 122).
 *
 * The portal, email, texts and `assistant try` all take this step.  It has no I/O and no clock: the
 * caller keeps the state, records what was agreed, and words the reply.  Amounts are cents.
 *
 * Only TL_MOVE_AGREE makes an agreement.  It needs a clear yes, from a writer who saw the terms
 * that were last read back, while the debt still allows exactly those terms. */
#ifndef TL_INTENTS_TALK_H
#define TL_INTENTS_TALK_H

#include "tl/intents.h"
#include "tl/offers.h"

/* The numbers of these enums are stored. */
enum tl_terms_kind { TL_TERMS_NONE, TL_TERMS_PLAN, TL_TERMS_PROMISE, TL_TERMS_SETTLEMENT };

struct tl_terms {
    enum tl_terms_kind kind;
    int64_t amount_minor; /* of each installment, or of the one payment */
    enum tl_step step;    /* of a plan */
    int32_t on;           /* the first payment */
    int64_t owed_minor;   /* the balance that they are for */
    struct tl_plan_extras extras;
};
struct tl_plan_terms tl_terms_plan(const struct tl_terms *terms);
bool tl_terms_equal(const struct tl_terms *a, const struct tl_terms *b);

/* What the writer has asked for so far.  A number is 0 until it is known. */
struct tl_wish {
    enum tl_terms_kind kind;
    int64_t amount_minor;
    bool typed;       /* the writer gave that amount as a figure */
    bool all;         /* in place of an amount: the balance, */
    bool least;       /* the smallest installment, */
    int32_t count;    /* or so many installments */
    int32_t unit;     /* enum tl_time_unit: how often */
    int32_t pay_unit; /* and how often the writer is paid */
    int32_t on;
    int32_t from_on, until_on; /* the week or month that the day is in */
    int64_t down_minor;        /* it is paid on that day, */
    int32_t then_on;           /* and installments from this one */
    int32_t month_day[2];      /* of payments twice a month */
    bool needs_day;            /* a day was meant, but not which */
    bool needs_purpose;        /* the payment may be meant to settle */
    bool autopay;
};

enum tl_talk_stage {
    TL_TALK_IDLE,
    TL_TALK_OPEN,      /* there is a wish, and a yes only gets it read back */
    TL_TALK_ASKED_DAY, /* likewise, and a bare number is a day */
    TL_TALK_OFFERED,   /* `terms` are ours, and a yes gets them read back */
    TL_TALK_READ_BACK, /* a yes of the strength `needs` agrees to `terms` */
    TL_TALK_DONE
};

enum tl_assent {
    TL_ASSENT_NONE,
    TL_ASSENT_OK,    /* ok */
    TL_ASSENT_GOOD,  /* sounds good */
    TL_ASSENT_YES,   /* yes, correct */
    TL_ASSENT_ACCEPT /* I agree, set it up */
};

/* Begins as zeros. */
struct tl_talk {
    enum tl_talk_stage stage;
    struct tl_wish wish;
    struct tl_terms terms;
    enum tl_assent needs;
    bool was_read; /* `terms` were read back, so a yes that names them agrees at any stage */
    struct tl_terms agreed; /* in this conversation, and still in effect */
    int32_t stalls;         /* our questions in a row that brought nothing new */
    bool with_person;       /* nothing is agreed until the caller clears it */
};

struct tl_talk_debt {
    const struct tl_offers *menu; /* NULL: the writer has several debts, and has named none */
    int32_t promise_until_on;     /* TL_DATE_NONE: it takes no promise */
    const char *number;           /* optional; it is not read as an amount */
    bool discreet;                /* the writer must sign in to see the debt's figures, or agree */
    bool one_is_meant;            /* without `menu`: a promise is not for all of them */
    bool all_are_meant;           /* without `menu`: that is the answer to "which one?" */
};

struct tl_talk_turn {
    const char *text; /* the writer's own */
    const struct tl_intents *intents;
    uint32_t said; /* the intents that the ruling takes as plainly said */
    int32_t today;
    bool saw_last; /* it answers our last reply, and nothing that the writer sent overtakes it */
};

enum tl_move {
    TL_MOVE_NONE, /* the message is answered as if there were no conversation */
    TL_MOVE_TELL, /* only the answers to `questions` */
    TL_MOVE_ASK_ACCOUNT,
    TL_MOVE_ASK_AMOUNT,
    TL_MOVE_ASK_PERIOD,
    TL_MOVE_ASK_DAY,
    TL_MOVE_ASK_PURPOSE,
    TL_MOVE_ASK_CHANGE,
    TL_MOVE_OFFER,
    TL_MOVE_READ_BACK,
    TL_MOVE_AGREE,    /* record `terms` */
    TL_MOVE_SIGN_IN,  /* the writer agrees to `terms` on the portal */
    TL_MOVE_PROPOSE,  /* `terms` are the writer's, and staff decide */
    TL_MOVE_DROP,     /* nothing is agreed, and the writer may come back to it */
    TL_MOVE_WITHDRAW, /* the writer takes back `terms`, which were just agreed */
    TL_MOVE_STANDS,   /* the agreement stays as it is */
    TL_MOVE_COUNT
};
extern const char *const tl_move_words[TL_MOVE_COUNT];

/* Bits. */
enum {
    TL_ASKS_BALANCE = 1,
    TL_ASKS_PURPOSE = 2, /* what the debt is for */
    TL_ASKS_HISTORY = 4, /* what was paid when */
    TL_ASKS_COST = 8,    /* of a plan */
    TL_ASKS_HOW = 16,    /* to pay */
    TL_ASKS_WRITING = 32,
    TL_ASKS_MISS = 64,
    TL_ASKS_LEAST = 128,  /* that we would take */
    TL_ASKS_SEVERAL = 256 /* for one plan for all debts */
};

/* "That is the wrong number, I said 80" is about our terms. */
#define TL_TALK_MISREAD                                                                            \
    (TL_INTENT_BIT(TL_INTENT_DISPUTE) | TL_INTENT_BIT(TL_INTENT_REFUSE) |                          \
     TL_INTENT_BIT(TL_INTENT_WRONG_PERSON))

struct tl_talk_reply {
    enum tl_move move;
    struct tl_terms terms;
    unsigned questions;
    bool needs_person; /* staff read the message too; with TL_MOVE_NONE, only they answer */
    bool harmless;     /* the recognizer's guesses are wrong, because it lacks the context */
    bool corrects;     /* it gives other terms, so TL_TALK_MISREAD are not meant */
    bool changed;      /* the terms are no longer those that the yes was for */
};

/* `debt` is NULL if nothing can be arranged; questions are answered all the same. */
struct tl_talk_reply tl_talk_step(struct tl_talk *talk, const struct tl_talk_turn *turn,
                                  const struct tl_talk_debt *debt);

/* Whether a text only agrees or thanks, so that it cannot overtake a yes. */
bool tl_talk_only_agrees(const char *text);
/* Whether it is a yes of any strength, and nothing else. */
bool tl_talk_says_yes(const char *text);
/* What a text answers to a question of ours.  A yes may repeat the subject, as in "Yes, we will pay
 * on Friday", but anything more or different makes it neither. */
struct tl_talk_subject {
    bool paid, promised;
    int32_t on;    /* of the promise */
    int64_t minor; /* likewise */
};
enum tl_talk_verdict { TL_TALK_NEITHER, TL_TALK_YES, TL_TALK_NO };
enum tl_talk_verdict tl_talk_verdict_on(const char *text, int32_t today,
                                        const struct tl_talk_subject *subject);
/* The one day that an answer to "when?" names, without an amount; or TL_DATE_NONE. */
int32_t tl_talk_day(const char *text, int32_t today);

#endif

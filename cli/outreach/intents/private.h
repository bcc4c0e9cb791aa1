/* private.h -- what only the files of outreach/intents share. */
#ifndef TL_OUTREACH_INTENTS_PRIVATE_H
#define TL_OUTREACH_INTENTS_PRIVATE_H

#include "atoms.h"
#include "business.h"
#include "classifier.h"
#include "layout.h"
#include "mentions.h"
#include "talk.h"

#include "tl/bytes.h"
#include "tl/json.h"

/* atom passes: the passes that turn words into values (atoms.h). */

/* Between passes, a code's `word` can be one of these. */
#define TL_ATOM_ORDINAL "<ordinal>" /* `count` */
#define TL_ATOM_FIGURES "<figures>" /* 3/15/27: `count`, `of`, and the year or 0 in `cents` */

struct tl_atom_cursor {
    const struct tl_atoms *all;
    size_t at;
    int32_t today;
};

/* Each pass reads the value that begins at the cursor, and moves past it.  After false, the cursor
 * and *out mean nothing. */
typedef bool tl_atom_pass(struct tl_atom_cursor *c, struct tl_atom *out);
bool tl_numeral_read(struct tl_atom_cursor *c, struct tl_atom *out);
bool tl_day_read(struct tl_atom_cursor *c, struct tl_atom *out);
bool tl_period_read(struct tl_atom_cursor *c, struct tl_atom *out);

/* The words, signs and figures of a text. */
struct tl_atoms tl_atoms_scan(struct tl_bytes text);

static inline bool tl_cursor_take(struct tl_atom_cursor *c, const char *pattern)
{
    return tl_atoms_take(c->all, &c->at, pattern);
}

static inline bool tl_cursor_sees(const struct tl_atom_cursor *c, const char *choices)
{
    return tl_atom_is(c->all, c->at, choices);
}

/* Takes a whole number from 1 to `most` that is not money; or gives 0. */
int32_t tl_cursor_number(struct tl_atom_cursor *c, int32_t most);
/* Takes "three weeks" or "a month" into `count` and `unit`. */
bool tl_cursor_span(struct tl_atom_cursor *c, struct tl_atom *out);

#define TL_WEEKDAY_WORDS                                                                           \
    "monday|tuesday|wednesday|thursday|friday|saturday|sunday|lunes|martes|miercoles|jueves|"      \
    "viernes|sabado|domingo"

/* boilerplate.c: tells signatures, footers and banners from what a person typed.  Stateless. */

enum tl_passage_role {
    TL_PASSAGE_TYPED,
    TL_PASSAGE_NOTICE,
    TL_PASSAGE_BY_PHONE, /* a phone's automatic answer */
    TL_PASSAGE_SIGNATURE,
    TL_PASSAGE_DOUBTFUL /* it stands among those, and is not recognizably one of them */
};

struct tl_sentence_taker {
    /* The sentences come in order, each with the blanks after it, and together make the text. */
    void (*take)(void *host, struct tl_bytes sentence, enum tl_passage_role role);
    void *host;
};

/* In `quoted` text, a signature begins only at "--": a few words there may be an answer. */
void tl_boilerplate_sort(struct tl_bytes text, bool quoted, const struct tl_sentence_taker *taker);

/* echoes.c: finds the words that we sent in a reply.  Stateless. */

/* tl_echoes_blank overwrites with spaces what the lines repeat of `ours`, however it was wrapped,
 * marked up or linked, and returns the number of those words.  The lines must borrow from `text`.
 * From a long echo outside any quote on, lines become quoted.  A short one could be the writer's
 * choice of our words, so it is not overwritten, and its lines become quoted. */
size_t tl_echoes_blank(char *text, struct tl_reply_lines *lines, struct tl_bytes ours);

/* figures.c: words that are not in any vocabulary: numbers, dates and addresses.  Pure. */

struct tl_reply_figure {
    size_t len;       /* in the text; 0: there is none */
    const char *kind; /* its name in the tables, such as "<number>" */
    const char *also; /* a second one, or NULL */
    int64_t hundredths;
};

/* Each reads what stands at the start of `text`, which is not empty. */
struct tl_reply_figure tl_figure_number(struct tl_bytes text);
struct tl_reply_figure tl_figure_address(struct tl_bytes text);

/* references.c: splits a text into words, and finds those that stand for a debt.  No I/O. */

/* The words that can stand before a debt's number. */
#define TL_NUMBER_WORDS "invoice*|inv|invs|bill|account*|acct|no|nos|number*|factura*|cuenta*"

enum tl_gap { TL_GAP_SPACE, TL_GAP_COMMA, TL_GAP_SENTENCE };

struct tl_text_word {
    struct tl_bytes text;
    enum tl_gap gap; /* before it */
    int debt;        /* the one that it stands for, or -1 */
    bool by_amount;
    bool foreign; /* it looks like a debt's number, but fits none or several */
};
struct tl_text_words {
    struct tl_text_word *item; /* tl_mem_free; the words borrow from the text */
    size_t count;
};
struct tl_text_words tl_references_find(const char *text, struct tl_open_debts debts);

/* Whether word `at` exists and is one of "a|b|c*", in any case of ASCII.  '*' allows any ending. */
bool tl_text_word_is(const struct tl_text_words *words, size_t at, const char *choices);

/* try_business.c: the row of `assistant try` for a business's reply. */

/* Changes the row to what the assistant makes of it.  No payment is taken to be in the bank, every
 * document to be on file, and no invoice to have a PO number.  Gives the invoices of the first
 * topic that has any, or false. */
bool tl_business_try(struct tl_json *row, const struct tl_business_request *request,
                     struct tl_invoice_set *invoices);

/* try_talks.c: conversations about a made-up debt, for tl_intents_try.  One thread. */

/* The menu of the shipped policy us-consumer. */
extern const struct tl_menu tl_trial_menu;
/* Its offers for a debt that is old enough to settle, after what was `agreed`. */
void tl_trial_offers(struct tl_offers *out, int64_t owed_minor, int32_t today,
                     enum tl_terms_kind agreed);

/* Begins as zeros, but for the balance.  tl_trial_talks_fini frees it. */
struct tl_trial_talks {
    int64_t owed_minor;
    struct tl_json *places; /* in `item`, by name */
    struct tl_talk *item;
    size_t count, cap;
};
/* Takes the step for a row's `text`, and sets `reply`, `agreed` and `handed_over`.  Without a
 * `name`, the row is a conversation of its own. */
void tl_trial_talks_step(struct tl_trial_talks *talks, const char *name, struct tl_talk_turn turn,
                         struct tl_json *row);
void tl_trial_talks_fini(struct tl_trial_talks *talks);

/* utterance.c: one message of a conversation (talk.h), as phrases and values.  Pure. */

/* What a phrase does.  talk_phrases.c has the phrases. */
enum tl_cue {
    TL_CUE_UNKNOWN,
    /* A clear yes has nothing but these. */
    TL_CUE_OK, /* the four strengths of enum tl_assent */
    TL_CUE_GOOD,
    TL_CUE_YES,
    TL_CUE_ACCEPT,
    TL_CUE_THANKS,
    TL_CUE_FILLER,
    TL_CUE_AND,
    TL_CUE_THEN,
    TL_CUE_WILL,
    TL_CUE_PAY,
    TL_CUE_START,
    TL_CUE_PAYDAY,
    TL_CUE_ALL,
    TL_CUE_PAY_OFF,
    TL_CUE_ONCE,
    TL_CUE_PLAN,
    TL_CUE_SETTLE,
    TL_CUE_LESS, /* a settlement, beyond doubt */
    TL_CUE_SAME,
    TL_CUE_NOW,
    TL_CUE_AUTOPAY,
    TL_CUE_Q_HOW,
    TL_CUE_Q_WRITING,
    /* These need no person either. */
    TL_CUE_WORD,
    TL_CUE_BUT,
    TL_CUE_OFFER,
    TL_CUE_TAKE, /* would you take */
    TL_CUE_HEDGE,
    TL_CUE_FIX,
    TL_CUE_NO,
    TL_CUE_TOO, /* rejects the values before it */
    TL_CUE_INSTEAD,
    TL_CUE_UNTIL,
    TL_CUE_DROP,
    TL_CUE_DEFER,
    TL_CUE_ASIDE,
    TL_CUE_PART,
    TL_CUE_REST,
    TL_CUE_LEAST,
    TL_CUE_LATER,
    TL_CUE_EARLIER,
    TL_CUE_MORE,
    TL_CUE_TIME,  /* a word for a day that is no value */
    TL_CUE_EVERY, /* and for a period */
    TL_CUE_Q_BALANCE,
    TL_CUE_Q_PURPOSE,
    TL_CUE_Q_HISTORY,
    TL_CUE_Q_COST,
    TL_CUE_Q_MISS,
    /* These may. */
    TL_CUE_NOT,
    TL_CUE_PAST,
    TL_CUE_IF,
    TL_CUE_DEMAND, /* terms or a writer that only a person can judge */
    TL_CUE_COUNT
};
#define TL_CUE(name) (UINT64_C(1) << TL_CUE_##name)

/* The longest phrase that begins at *at, which it moves past; an unknown word is one too. */
enum tl_cue tl_cue_take(const struct tl_atoms *atoms, size_t *at);

enum tl_value_use {
    TL_USE_OFFERED,
    TL_USE_FALLBACK, /* a payday, or the end of a wait: good if nothing is offered */
    TL_USE_REJECTED,
    TL_USE_ASIDE /* of the rent, or of an earlier payment */
};

#define TL_DOUBT_MAX     2u
#define TL_UTTERANCE_MAX 160u /* atoms; a longer message has none, and is not covered */
struct tl_utterance {
    struct tl_atoms atoms;
    enum tl_cue cue[TL_UTTERANCE_MAX]; /* of the phrase that each atom is in */
    enum tl_value_use role[TL_UTTERANCE_MAX];
    uint64_t cues;    /* those that are not negated */
    uint64_t negated; /* and the others */
    enum tl_assent assent;
    bool covered; /* every word is known to be harmless */
    /* Its unknown words.  One that denies something, or sets a condition, exceeds TL_DOUBT_MAX. */
    unsigned doubts;
    bool has_values;
    bool asks; /* it has a question mark */
};
void tl_utterance_read(struct tl_utterance *out, const char *text, int32_t today,
                       const char *number);
void tl_utterance_fini(struct tl_utterance *u);

/* ---- talk_wish.c ---- */

struct tl_wish_setting {
    int64_t owed_minor; /* TL_AMOUNT_MAX: not known */
    int32_t today;
    int32_t until_on; /* the latest first payment */
    bool asked_day;
    uint32_t intents;
};
struct tl_wish_news {
    bool values;      /* the message has an amount, day or period of its own */
    bool offers;      /* and not only one that it rejects */
    bool names_terms; /* it has both an amount and a day */
    bool opens;       /* it is enough to begin a conversation */
    bool tangled;     /* its payments are no regular plan */
    bool loose;       /* its installments do not add up to the balance */
};
/* Changes the wish by what the message says.  A part that becomes unclear is forgotten. */
struct tl_wish_news tl_wish_update(struct tl_wish *wish, const struct tl_utterance *u,
                                   const struct tl_wish_setting *setting);

/* ---- verdict.c ----
 * What the tables and the classifier say together (docs/internals/adr/0072).  Pure. */

/* Sets `found`, which may be 0, `guessed`, `understood` and the slots.  Whatever the scores are,
 * each protected phrase keeps its intent, and its message is not understood. */
struct tl_intents tl_verdict(const struct tl_reading *reading, const struct tl_scores *scores);

#endif

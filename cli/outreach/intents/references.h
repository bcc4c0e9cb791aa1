/* references.h -- splits a text into words, and finds those that stand for a debt.  No I/O. */
#ifndef TL_INTENTS_REFERENCES_H
#define TL_INTENTS_REFERENCES_H

#include "mentions.h"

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

#endif

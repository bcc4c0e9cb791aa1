/* lexemes.h -- a text as normalized words and ends of clauses.  One thread for each list. */
#ifndef TL_INTENTS_LEXEMES_H
#define TL_INTENTS_LEXEMES_H

#include "vocabulary.h"

#define TL_LEXEME_TERMS 10u
struct tl_lexeme {
    /* All that it can be: the word, its stems, a kind such as <number>, or what a slip meant. */
    const struct tl_term *term[TL_LEXEME_TERMS];
    size_t terms; /* 0: the end of a clause */
    enum { TL_SLIP_NONE, TL_SLIP_LIKELY, TL_SLIP_WILD /* good only for a label */ } slip;
    int64_t hundredths;          /* the value of a number; or 0 */
    char word[TL_TERM_MAX + 1u]; /* as typed, but for slang; or a kind such as <number> */
};

struct tl_lexemes {
    struct tl_lexeme *item; /* the last, if there is any, ends a clause */
    size_t count, cap;
};

/* tl_lexemes_add appends the clauses of `text`.  Free `item` with tl_mem_free. */
void tl_lexemes_add(struct tl_lexemes *lexemes, const struct tl_vocabulary *vocabulary,
                    struct tl_bytes text);
bool tl_lexeme_is(const struct tl_lexeme *lexeme, const char *word);

#endif

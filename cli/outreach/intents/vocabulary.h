/* vocabulary.h -- every word, stem and class that the tables name.  Threads may share lookups. */
#ifndef TL_INTENTS_VOCABULARY_H
#define TL_INTENTS_VOCABULARY_H

#include "tl/bytes.h"

enum { TL_IN_ENGLISH = 1, TL_IN_SPANISH = 2 };

struct tl_term {
    struct tl_bytes text;  /* borrowed from a table */
    struct tl_bytes means; /* of slang: the words that stand for it */
    uint32_t first_use;    /* of a word or stem; 0: none */
    uint32_t pattern;      /* of a class */
    unsigned languages;
};

struct tl_vocabulary {
    struct tl_term *slot;
    size_t count;
};

void tl_vocabulary_init(struct tl_vocabulary *vocabulary);
/* Finds the term or adds it.  Terms never move. */
struct tl_term *tl_vocabulary_add(struct tl_vocabulary *vocabulary, struct tl_bytes text);
/* NULL: there is none. */
const struct tl_term *tl_vocabulary_find(const struct tl_vocabulary *vocabulary,
                                         struct tl_bytes text);
void tl_vocabulary_fini(struct tl_vocabulary *vocabulary);

/* tl_vocabulary_near finds the words that `typed` may be a slip for, and returns their number. */
#define TL_TERM_MAX 32u
#define TL_NEAR_MAX 4u
size_t tl_vocabulary_near(const struct tl_vocabulary *vocabulary, struct tl_bytes typed,
                          const struct tl_term *out[TL_NEAR_MAX]);
/* The word of which `typed` holds letters down ("pleeease"), or NULL. */
const struct tl_term *tl_vocabulary_unstretched(const struct tl_vocabulary *vocabulary,
                                                struct tl_bytes typed);

/* tl_term_next takes the next run of characters other than blanks off `rest`; empty at the end. */
struct tl_bytes tl_term_next(struct tl_bytes *rest);

#endif

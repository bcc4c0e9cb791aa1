/* clues.h -- what the classifier sees of a clause.  The trainer and the recognizer share it.
 *
 * A feature is a short text:
 *   word       a word, or its class such as @when
 *   word*      the first four letters of a longer word
 *   a_b        two neighbors; ^ and $ are the start and end of the clause
 *   a+b        two words with one or two between them
 *   =hint:pay  a hint of the tables; =pay: a routine phrase; =doubt: a hint that calls for a person
 *   =loose     the tables do not cover the clause; =strange1 to 3: it has so many strange words
 *   =always    every clause
 * Protected phrases are no features: the classifier is for the messages that have none. */
#ifndef TL_INTENTS_CLUES_H
#define TL_INTENTS_CLUES_H

#include "phrases.h"

/* The intents that a person must see. */
#define TL_INTENTS_FOR_PERSON (TL_INTENTS_PROTECTED | TL_INTENT_BIT(TL_INTENT_CONSEQUENCES))

struct tl_feature_sink {
    void (*take)(void *context, struct tl_bytes feature); /* may get one feature twice */
    /* Whether routine messages use the word.  Any other is strange. */
    bool (*is_familiar)(void *context, struct tl_bytes word);
    void *context;
};

struct tl_clause_seen {
    size_t next;    /* the first lexeme of the next clause */
    size_t strange; /* words outside a signature; 0 if the tables cover the clause */
};

/* Gives the features of the clause that begins with the lexeme `first`. */
struct tl_clause_seen tl_clause_features(const struct tl_reading *reading, size_t first,
                                         const struct tl_feature_sink *sink);

#endif

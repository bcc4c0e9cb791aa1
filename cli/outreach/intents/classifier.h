/* classifier.h -- a linear model over the features of clues.h (docs/internals/adr/0072).
 *
 * tests/tools/train_recognizer.c writes its weights, which are integers, so a text gets the same
 * scores on every machine.  Threads can share a classifier.  Nothing here fails. */
#ifndef TL_INTENTS_CLASSIFIER_H
#define TL_INTENTS_CLASSIFIER_H

#include "clues.h"

/* There is a score for each intent, and one for "a person must see it". */
#define TL_SCORE_DOUBT ((unsigned)TL_INTENT_COUNT)
#define TL_SCORES      (TL_SCORE_DOUBT + 1u)
#define TL_SCORE_UNIT  200 /* training aims at this for a clear yes, and at its negative for no */

struct tl_scores {
    int32_t of[TL_SCORES]; /* the highest that the whole text or one of its clauses gets */
    size_t strange;        /* words that no routine message of the training has */
};

/* The file weights/weights.txt. */
extern const struct tl_grammar_table tl_classifier_weights[];

struct tl_classifier;
/* `weights` must be what the trainer wrote. */
struct tl_classifier *tl_classifier_new(const char *weights);
void tl_classifier_free(struct tl_classifier *classifier);
struct tl_scores tl_classifier_score(const struct tl_classifier *classifier,
                                     const struct tl_reading *reading);

#endif

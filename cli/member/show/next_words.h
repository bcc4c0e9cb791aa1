/* next_words.h -- a case's next step and its reason to wait, in the words that users see.  Pure. */
#ifndef TL_SHOW_NEXT_WORDS_H
#define TL_SHOW_NEXT_WORDS_H

#include "tl/next_step.h"

/* The texts are static or borrow from the policy.  NULL or empty: there is none. */
struct tl_next_words {
    const char *step; /* a task's kind, or what the contract does */
    const char *rule;
    const char *owner;
    const char *wait;
    char detail[256]; /* which hold, or what blocks the step */
};

void tl_next_words(struct tl_next_words *out, const struct tl_next_step *next,
                   const struct tl_policy *policy, const struct tl_case *c);

/* The name of an enum tl_hold; TL_HOLDS stands for an unconfirmed report. */
const char *tl_hold_word(uint32_t hold);

#endif

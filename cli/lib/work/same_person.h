/* same_person.h -- which of many debts are one person's: those that have something in common. */
#ifndef TL_SAME_PERSON_H
#define TL_SAME_PERSON_H

#include "tl/hash.h"

/* What tells a person, and a debt that has it. */
struct tl_mark_of {
    struct tl_hash mark;
    size_t debt;
};

/* tl_same_person sets for each of `count` debts the first one of the same person, also over a
 * third that has something in common with both.  It orders the marks anew. */
void tl_same_person(size_t *first, size_t count, struct tl_mark_of *marks, size_t marks_count);

#endif

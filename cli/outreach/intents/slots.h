/* slots.h -- the one amount and the one day that a routine message names. */
#ifndef TL_INTENTS_SLOTS_H
#define TL_INTENTS_SLOTS_H

#include "match.h"

/* Begins as zeros. */
struct tl_slots {
    size_t amounts, days; /* how many the message names */
    int64_t amount_cents; /* the last; 0 if it is not simple */
    struct tl_named_day day;
};

/* Only the clauses whose ends are in `covered` give values; the others count all the same. */
void tl_slots_add(struct tl_slots *slots, const struct tl_window *window, uint64_t covered);

#endif

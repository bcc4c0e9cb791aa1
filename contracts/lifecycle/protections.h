/* protections.h -- everything that protects one debtor, as one set of bits (private). */
#ifndef TL_CONTRACTS_PROTECTIONS_H
#define TL_CONTRACTS_PROTECTIONS_H

#include "run/run.h"

/* The first bit of each range.  The numbers are in the state. */
enum guard {
    GUARD_FACT = 0,     /* + a hold that a fact set; the stay counts for whoever filed */
    GUARD_MANUAL = 24,  /* + a hold of HOLD_SET */
    GUARD_OPT_OUT = 48, /* + a channel */
    GUARD_WRONG_NUMBER = 63,
    GUARD_NONE = 64
};
static_assert(TL_HOLDS <= GUARD_MANUAL && GUARD_OPT_OUT + TL_CHANNELS <= GUARD_WRONG_NUMBER,
              "the ranges do not overlap");

static inline bool guards_have(uint64_t guards, uint32_t guard)
{
    return guard < GUARD_NONE && (guards >> guard & 1u) != 0;
}

/* Those that stand for a debtor who is on record. */
uint64_t tl_guards_of(const struct work *w, uint8_t debtor);
/* The one that an entry asks for, whether or not it stands already; or GUARD_NONE. */
uint8_t tl_guard_asked(const struct tl_entry *e, const union tl_body *b);
/* False: it protects all who owe the debt. */
bool tl_guard_is_personal(uint8_t guard);
/* The debtor whom an entry is about: the first, unless it names another who is on record. */
uint8_t tl_entry_debtor(const struct work *w, const struct tl_entry *e, const union tl_body *b);

#endif

/* naive_permit.h -- an independent opinion on what the law lets one do.
 *
 * Written from domain.md 3.1 to 3.3, without a line of the engine's: it keeps the
 * entries of one case as they came and, asked about an act, goes through all of
 * them once for each rule.  What a debt owes and who has it are the case's own;
 * naive_money.c and naive_law.c have their opinions on those. */
#ifndef TL_TEST_NAIVE_PERMIT_H
#define TL_TEST_NAIVE_PERMIT_H

#include "rig.h"

#include "tl/facets.h"
#include "tl/law.h"

enum { NAIVE_ENTRIES = 128 };

struct naive_entry {
    uint32_t who;
    uint16_t type;
    int32_t on;
    uint64_t item;   /* what an ext_ref or a name is called here; 0: nothing */
    bool billing;    /* it ends a billing error that was open */
    bool unreported; /* nothing stood at the bureaus when this came */
    int agency;      /* that had the case, or was offered it, when this came; -1: none */
    union tl_body body;
};

struct naive_history {
    struct naive_entry at[NAIVE_ENTRIES];
    uint32_t count;
};

/* The policy the opinion is about: one row of each rule. */
void naive_policy(struct tl_policy *policy);
/* Bits by enum tl_law: the rules that forbid `act` of `who` on that day and at that
 * time, given the case as it is. */
void naive_forbids(bool broken[TL_LAW_COUNT], const struct naive_history *h,
                   const struct tl_case *c, uint32_t who, int32_t on, int64_t time_s,
                   const struct tl_body_act *act);

#endif

/* policy.h -- rows of law, as members adopted them (private). */
#ifndef TL_CONTRACTS_POLICY_H
#define TL_CONTRACTS_POLICY_H

#include "tl/law.h"
#include "tl/law_table.h"
#include "tl/policy.h"

/* policy_check.c */
/* A row's numbers are small and none stands where the rule has no name for it. */
bool tl_law_row_ok(const struct tl_law_row *row);

/* law_rows.c */
/* One row after the other that is about a rule and a case: those of the policy, then those of
 * the members' tables for the case's place.  Begin with all of it zero. */
struct tl_law_walk {
    const struct tl_law_row *row;
    const struct tl_table_row *more;     /* NULL: the policy's own */
    const struct tl_law_in_force *table; /* NULL: the policy's own */
    uint32_t place;                      /* 0: the policy, then the tables from 1 */
    uint32_t at;
    const struct tl_law_here *here;
    struct tl_bytes product; /* the case's */
};
bool tl_law_walk_next(struct tl_law_walk *walk, const struct tl_policy *policy,
                      const struct tl_case *c, enum tl_law rule);
bool tl_law_walk_in_force(const struct tl_law_walk *walk, int32_t on);
/* Somebody reviewed the row, or the members said that it counts all the same. */
bool tl_law_walk_counts(const struct tl_law_walk *walk);

#endif

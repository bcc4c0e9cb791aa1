/* conditions.h -- what a rule's conditions leave possible, by the ranges of their sums.
 *
 * It may miss a contradiction, but what it finds is one.  Pure. */
#ifndef TL_REHEARSAL_CONDITIONS_H
#define TL_REHEARSAL_CONDITIONS_H

#include "tl/policy.h"

/* The values that each feature can have. */
struct tl_feature_ranges {
    struct tl_feature_range {
        int64_t least;
        int64_t most;
    } of[TL_FEATURE_COUNT];
};
/* For any debt in the rule's stages. */
void tl_feature_ranges_init(struct tl_feature_ranges *out, const struct tl_rule *rule);

/* A condition of the rule that cannot hold together with the others, or NULL. */
const struct tl_clause *tl_conditions_clash(const struct tl_rule *rule,
                                            const struct tl_feature_ranges *ranges);
/* Whenever the conditions of `rule` hold, so do those of `other`. */
bool tl_conditions_imply(const struct tl_rule *rule, const struct tl_rule *other,
                         const struct tl_feature_ranges *ranges);

#endif

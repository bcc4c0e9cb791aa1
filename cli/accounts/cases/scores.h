/* scores.h -- what agencies have recovered in each tier, and the weights that follow (tl/tiers.h).
 *
 * The node gives an owner the figures of all its agencies, and an agency only its own.  A workspace
 * that acts for a guest gets only that guest's. */
#ifndef TL_ACCOUNTS_CASES_SCORES_H
#define TL_ACCOUNTS_CASES_SCORES_H

#include "tl/policy.h"
#include "tl/result.h"
#include "tl/workspace.h"

extern const struct tl_column tl_score_columns[];
extern const struct tl_shape tl_scores_shape;

/* `month` is like 2026-03; NULL means that of the ledger's open day. */
TL_MUST_USE enum tl_status tl_scores_list(struct tl_workspace *ws, const char *month,
                                          struct tl_sink *sink, struct tl_why *why);
/* The rows for each rule of the case whose weights follow recovery: as they stood when the rule
 * last offered the case, or else as they stand today.  The caller frees *out, also after a failure.
 */
TL_MUST_USE enum tl_status tl_scores_of_case(struct tl_workspace *ws, const struct tl_case *c,
                                             const struct tl_policy *policy, int32_t today,
                                             struct tl_json **out, struct tl_why *why);

#endif

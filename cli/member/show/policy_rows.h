/* policy_rows.h -- a policy as rows to print: as it was written, and in sentences.
 *
 * A policy has no currency, so its amounts stay in minor units.  The caller owns each result.  Any
 * thread. */
#ifndef TL_SHOW_POLICY_ROWS_H
#define TL_SHOW_POLICY_ROWS_H

#include "tl/json.h"
#include "tl/policy.h"

/* Its name, version, counts and hash, and its rules under "rule_list". */
struct tl_json *tl_policy_row(const struct tl_policy *policy, const struct tl_hash *hash);

/* Each gives an array of rows, which have their sentences under "says".  The terms are what applies
 * beside the rules: the order of payments, agencies, commissions and what debtors may choose. */
struct tl_json *tl_policy_terms_words(const struct tl_policy *policy);
struct tl_json *tl_policy_rules_words(const struct tl_policy *policy);
/* The lines that tl_explain gave for a rule, and a line for each thing that its tier says. */
struct tl_json *tl_policy_explanation(struct tl_bytes explained, const struct tl_policy *policy,
                                      const struct tl_rule *rule);
struct tl_json *tl_policy_law_words(const struct tl_policy *policy);

#endif

/* faults.h -- finds what keeps a well-formed policy from working.
 *
 * This is advice outside the contract, which accepts such policies and must go on doing so.  A row
 * is `certain` if the policy cannot do what it says, and otherwise a warning.  Any thread. */
#ifndef TL_REHEARSAL_FAULTS_H
#define TL_REHEARSAL_FAULTS_H

#include "tl/epoch.h"
#include "tl/policy.h"
#include "tl/result.h"

extern const struct tl_column tl_policy_fault_columns[];

/* Gives the caller an array of rows.  With a workspace that is connected, it also compares the
 * policy with the ledger's members.  `ws` may be NULL. */
struct tl_workspace;
struct tl_json *tl_policy_faults(const struct tl_policy *policy, struct tl_workspace *ws);

/* Only the acts that its compliance rows always deny, which is quicker. */
struct tl_json *tl_policy_denials(const struct tl_policy *policy);

/* ---- between the files that find them ---- */

struct tl_fault_search {
    const struct tl_policy *policy;
    struct tl_json *rows;
    bool advises;    /* it looks for more than denied acts */
    bool has_guests; /* that take a share of the placements */
    /* For each rule, the stages in which it can act; 0: it never can. */
    uint32_t stages[TL_RULES_MAX];
};
enum tl_fault_kind { TL_FAULT_RULE, TL_FAULT_STAGE, TL_FAULT_LAW, TL_FAULT_AGENCY, TL_FAULT_DUTY };
/* `subject` is the rule, stage, act or agency. */
TL_PRINTF(5, 6)
void tl_fault_add(struct tl_fault_search *search, enum tl_fault_kind kind, bool certain,
                  const char *subject, const char *format, ...);

/* dead_rules.c: it fills `stages`, so it comes first. */
void tl_find_dead_rules(struct tl_fault_search *search);
/* denied_acts.c */
void tl_find_denied_acts(struct tl_fault_search *search);

#endif

/* rules.h -- rules judged against a case (private). */
#ifndef TL_RULES_H
#define TL_RULES_H

#include "tl/policy.h"

/* What sets, masks and small integers have room for. */
static_assert(TL_HOLDS <= 32, "holds are bits of u32");
static_assert(TL_STAGES <= 32, "stages are bits of u32");
static_assert(TL_CLASSES <= 16, "a hold's mask is u16");
static_assert(TL_FEATURE_COUNT <= 256, "a term is one byte");
static_assert(TL_RULES_MAX <= 256, "a rule's index is one byte");
static_assert(TL_RULE_REVIEWS_MAX < UINT16_MAX, "reviews are counted in u16");
static_assert(TL_RULE_FIRES_MAX <= TL_POLICY_FIRES_MAX, "one timer may be all of a policy");
static_assert(TL_CASE_BYTES_MAX <= TL_STATE_VALUE_MAX, "a case fits into one state value");
static_assert(TL_POLICY_BYTES_MAX <= TL_ENTRY_BYTES_MAX, "a policy fits into one entry");
static_assert(TL_AMOUNT_MAX < INT64_MAX / 10000 / 100, "a percentage of an amount is an int64");
static_assert(TL_AMOUNT_MAX < INT64_MAX / TL_DEAL_PARTS_MAX, "so is the sum of a plan");

/* The day a rule is due when the case is so many days late on its way. */
int32_t tl_rule_due_with(const struct tl_policy *policy, const struct tl_rule *rule,
                         const struct tl_case *c, const struct tl_rule_use *use, int32_t late);
/* The use of a rule recorded in the case; all zero: never used. */
struct tl_rule_use tl_rule_use_of(const struct tl_case *c, uint32_t rule);
bool tl_rule_guard_holds(const struct tl_rule *rule, const struct tl_case *c, int32_t today);
/* Spent: it fired as often as it may. */
bool tl_rule_spent(const struct tl_rule *rule, const struct tl_rule_use *use);
bool tl_stage_edge_ok(enum tl_stage from, enum tl_stage to);
/* A step is what a policy does with a debtor one after the other; a charge-off, a recall, a
 * report have days of their own.  An outward one reaches the debtor or an agency. */
bool tl_rule_is_step(const struct tl_rule *rule);
bool tl_rule_is_outward(const struct tl_rule *rule);
/* It may only follow a demand whose deadline has passed. */
bool tl_rule_follows_demand(const struct tl_rule *rule);
/* Counts that a rule that is due was looked at. */
void tl_rule_reviewed(const struct tl_rule *rule, const struct tl_case *c, struct tl_rule_use *use);

/* deadlines.c */
/* Its step harms a debtor who has paid, and no law dates it. */
bool tl_rule_is_deadline(const struct tl_rule *rule);
/* Its day has passed, and the books have not reached it. */
bool tl_rule_awaits_books(const struct tl_policy *policy, const struct tl_case *c,
                          const struct tl_rule_use *use);
/* For judging only: its sums no longer add up. */
struct tl_case tl_case_less_credit(const struct tl_case *c);

/* targeting.c */
/* Why the rule may not stand in the policy; NULL: it may. */
const char *tl_targeting_fault(const struct tl_policy *policy, const struct tl_rule *rule);

/* policy_wire.c */
/* It waits, or compares shares: its bytes have the fields of rules 15. */
bool tl_policy_is_extended(const struct tl_policy *policy);
/* A rule names agencies, terms or weights of its own, which needs rules 18. */
bool tl_policy_has_tiers(const struct tl_policy *policy);

/* steps.c */
/* The day on which the first rule is due, and which; TL_DATE_NONE: none is. */
int32_t tl_step_first(const struct tl_policy *policy, const struct tl_case *c,
                      const struct tl_rule_use use[TL_RULES_MAX], uint32_t *index);
/* The day a rule that is due acts on: what was blocked until `from_on` happens then. */
int32_t tl_step_day(const struct tl_policy *policy, const struct tl_rule *rule,
                    const struct tl_case *c, int32_t due, int32_t from_on);
/* The day a rule is due with the distances kept; but for other outward steps of that day. */
int32_t tl_step_due(const struct tl_policy *policy, uint32_t index, const struct tl_case *c,
                    const struct tl_rule_use use[TL_RULES_MAX]);
/* The rule would press the debtor for money that is on its way, or that credit covers. */
bool tl_step_awaits_payment(const struct tl_rule *rule, const struct tl_case *c);
/* The first day from that one on that no other outward step has had. */
int32_t tl_step_free_day(const struct tl_rule *rule, const struct tl_case *c, int32_t day);
/* A fact calls for the step, and it cannot be taken on that day. */
bool tl_step_must_wait(const struct tl_policy *policy, const struct tl_rule *rule,
                       const struct tl_case *c, int32_t day);
/* Remembers that a rule has acted on a case that was in stage `from`. */
void tl_step_taken(const struct tl_policy *policy, uint32_t index, struct tl_case *c,
                   enum tl_stage from, struct tl_rule_use use[TL_RULES_MAX], int32_t on);

/* waiting.c; in a policy that is not waiting no rule waits, and no task begins */
bool tl_task_is_letter(uint8_t kind);
/* The stage, or the one that the case resumes after a dispute, an arrangement or a returned
 * payment. */
enum tl_stage tl_stage_of_steps(const struct tl_case *c);
bool tl_rule_waits(const struct tl_policy *policy, const struct tl_rule *rule);
/* It asks for a letter or call that later steps wait for. */
bool tl_rule_sets_task(const struct tl_policy *policy, const struct tl_rule *rule);
/* The first day on which the rule need not wait; TL_DATE_NONE: it waits for an entry, or for
 * the day of a promise. */
int32_t tl_wait_ends(const struct tl_policy *policy, const struct tl_rule *rule,
                     const struct tl_case *c);
bool tl_case_was_listed(const struct tl_case *c);
/* The rule would escalate a debt that was on no list, or pass a demand that was never sent. */
bool tl_step_needs_review(const struct tl_policy *policy, const struct tl_rule *rule,
                          const struct tl_case *c, int32_t on);
/* On the day of arrival: sets joined_on by what is known of the debt so far. */
void tl_case_join(const struct tl_policy *policy, struct tl_case *c);
bool tl_step_before_joining(const struct tl_policy *policy, const struct tl_rule *rule,
                            const struct tl_case *c);
/* How late a step is in a case that joined late; `late`: by the steps taken since. */
int32_t tl_step_late_joined(const struct tl_policy *policy, const struct tl_rule *rule,
                            const struct tl_case *c, int32_t late);
/* A reminder before the due date, or the stage that goes with it. */
bool tl_rule_announces_due_date(const struct tl_rule *rule);
/* Its letter or call is not asked for: the debt joined after it, the letter was sent early, or it
 * announces a due date that is over. */
bool tl_step_is_passed(const struct tl_policy *policy, const struct tl_rule *rule,
                       const struct tl_case *c, const struct tl_rule_use use[TL_RULES_MAX],
                       int32_t on);
/* For a record that is all zero. */
void tl_task_init(struct tl_case *c);
/* `rule`: UINT8_MAX if the engine asks.  The task may be done at once, by an earlier entry. */
void tl_task_begin(struct tl_case *c, struct tl_rule_use use[TL_RULES_MAX], uint32_t rule,
                   enum tl_action_kind kind, int32_t on);
/* Closes the task if such work is on record for its day or later; later steps count from it. */
void tl_task_settle(struct tl_case *c, struct tl_rule_use use[TL_RULES_MAX]);
/* Drops the task if the case has left the stage or the holder that it was for. */
void tl_task_follow(struct tl_case *c);
/* The task must not be done now. */
bool tl_task_paused(const struct tl_policy *policy, const struct tl_case *c);

#endif

/* schedule_form.h -- a policy as the few figures of a schedule (docs/reference/policy.md), and
 * back. */
#ifndef TL_SETTINGS_SCHEDULE_FORM_H
#define TL_SETTINGS_SCHEDULE_FORM_H

#include "tl/json.h"
#include "tl/policy.h"
#include "tl/why.h"

/* By the part of its id after the dot; NULL: the policy has no such rule. */
const struct tl_rule *tl_schedule_rule(const struct tl_policy *policy, const char *name);
/* The least balance for which the rule acts; 0 without one. */
int64_t tl_schedule_minimum(const struct tl_rule *rule);
/* The schedule's minimum_balance. */
int64_t tl_schedule_smallest(const struct tl_policy *policy);
/* Some rule of it offers debts to agencies. */
bool tl_policy_places(const struct tl_policy *policy);
/* The confirm_days of the shipped policies, and so of a schedule. */
#define TL_SCHEDULE_CONFIRM_DAYS 45u

/* It is a schedule without a demand, so its reminders keep the tone of the first. */
bool tl_schedule_is_gentle(const struct tl_policy *policy);
/* It is gentle too, and its reminders speak of a pledge. */
bool tl_schedule_is_for_pledges(const struct tl_policy *policy);

/* tl_schedule_values gives the caller the values of TL_SETTING_SCHEDULE.  NULL: the policy differs
 * from a shipped one in more than they say, so that saving them would lose something. */
struct tl_json *tl_schedule_values(const struct tl_policy *policy);
/* tl_schedule_build makes the version after `old`, which must have values.  It keeps the commission
 * terms of `old`, because a placed case cannot move without them.  TL_ERR_USAGE names the value. */
TL_MUST_USE enum tl_status tl_schedule_build(struct tl_policy *out, const struct tl_policy *old,
                                             const struct tl_json *values, struct tl_why *why);
/* Lists an agency, or changes its weight and terms.  `commission` is a percentage as a person typed
 * it.  Earlier terms stay.  TL_ERR_USAGE: it is not valid, or the policy is full. */
TL_MUST_USE enum tl_status tl_schedule_agency_put(struct tl_policy *policy, const char *id,
                                                  const char *commission, uint32_t weight,
                                                  struct tl_why *why);

#endif

/* schedule.h -- the policy that a change of the schedule asks for. */
#ifndef TL_SETTINGS_SCHEDULE_H
#define TL_SETTINGS_SCHEDULE_H

#include "tl/json.h"
#include "tl/policy.h"
#include "tl/workspace.h"

/* tl_schedule_next checks the values against the ledger, and makes the next version.  *published:
 * the ledger has it already.  TL_ERR_USAGE: they are wrong, another version came meanwhile, or this
 * policy cannot be changed so. */
TL_MUST_USE enum tl_status tl_schedule_next(struct tl_workspace *ws, const struct tl_json *values,
                                            struct tl_policy *out, bool *published,
                                            struct tl_why *why);
/* tl_schedule_newest gives the version that the member's new debts get.  TL_ERR_USAGE: other
 * members have a say in it. */
TL_MUST_USE enum tl_status tl_schedule_newest(struct tl_workspace *ws, const char *name,
                                              struct tl_policy *out, struct tl_why *why);
/* Whether a guest takes a share of the member's placements, which no policy has to list. */
TL_MUST_USE enum tl_status tl_guests_share_placements(struct tl_workspace *ws, bool *out,
                                                      struct tl_why *why);
bool tl_policies_are_equal(const struct tl_policy *a, const struct tl_policy *b);

#endif

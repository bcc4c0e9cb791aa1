/* broken.h -- the plans, promises and settlements that were broken, and that nobody has answered.
 *
 * Failures stay in book->db. */
#ifndef TL_TODAY_BROKEN_H
#define TL_TODAY_BROKEN_H

#include "reporting/casebook.h"

#include "tl/json.h"

/* The caller gets an object with a member for each open debt that has such an agreement.  That of a
 * promise or a settlement is empty.  The debts of a plan share one: its row, as below. */
struct tl_json *tl_broken_agreements(struct tl_casebook *book);

/* The caller gets a row of tl_work_shape for the whole broken plan that the debt is in, or NULL. It
 * is about the plan's first open debt.  `plan_numbers` names all of them, and `plan_cases` has
 * their ids.  A call, a new agreement, a hold or a dispute on any of them answers it. */
struct tl_json *tl_broken_plan_of(struct tl_casebook *book, const struct tl_id *case_id);

#endif

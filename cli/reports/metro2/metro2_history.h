/* metro2_history.h -- what a case's leaves say and its record does not.
 *
 * Each function reads the leaves that the export has for one case.  A result that points to a leaf
 * lives until the export gets more; NULL: there is none. */
#ifndef TL_METRO2_HISTORY_H
#define TL_METRO2_HISTORY_H

#include "metro2_export.h"

/* tl_metro2_received adds up the payments that are dated on these days and have not come back. */
int64_t tl_metro2_received(const struct tl_metro2_export *export, const struct tl_id *id,
                           int32_t from_on, int32_t until_on);
/* tl_metro2_has_dated_payment: a payment that has not come back has a known day. */
bool tl_metro2_has_dated_payment(const struct tl_metro2_export *export, const struct tl_id *id);
/* tl_metro2_delete_answer finds the last answer `delete` or `delete_fraud` that took effect. */
const struct tl_metro2_leaf *tl_metro2_delete_answer(const struct tl_metro2_export *export,
                                                     const struct tl_id *id);
/* tl_metro2_is_certified: a dispute deleted the item, the member has certified it since, and it
 * waits for its next report.  `c` may be NULL. */
bool tl_metro2_is_certified(const struct tl_case *c, uint32_t member);
/* tl_metro2_last_report finds the last report, correction or deletion. */
const struct tl_metro2_leaf *tl_metro2_last_report(const struct tl_metro2_export *export,
                                                   const struct tl_id *id);
/* tl_metro2_reported_in: a report was recorded for that cycle (yyyymm). */
bool tl_metro2_reported_in(const struct tl_metro2_export *export, const struct tl_id *id,
                           uint32_t cycle);
/* tl_metro2_backdated_on finds the earliest payment or adjustment that is dated no later than the
 * previous file's report, but was recorded after it.  TL_DATE_NONE: there is none. */
int32_t tl_metro2_backdated_on(const struct tl_metro2_export *export, const struct tl_id *id);
/* tl_metro2_ended_by_credit: the last change of stage did not come from a payment. */
bool tl_metro2_ended_by_credit(const struct tl_metro2_export *export, const struct tl_id *id);
/* Which of the file's bureaus get a line.  A deletion or a correction is only for those that have
 * the tradeline, if the ledger shows any. */
uint32_t tl_metro2_line_bureaus(const struct tl_metro2_export *export,
                                const struct tl_metro2_line *line);

#endif

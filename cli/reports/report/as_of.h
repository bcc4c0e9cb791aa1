/* as_of.h -- cases as they were at the end of past days, in a temporary database.
 *
 * Its table `stood` has one row for each case and day: date, case_id, currency, stage, ended,
 * charged_off, owed_minor, principal_minor, days_past_due and opened_leaf.  Cases that are undone
 * or only hold credit are left out. */
#ifndef TL_REPORT_AS_OF_H
#define TL_REPORT_AS_OF_H

#include "book/casebook.h"
#include "replay/shadow.h"

/* The table is in a transaction, which tl_book_scratch_commit ends (book/made.h). */
TL_MUST_USE enum tl_status tl_stood_open(struct tl_casebook *stood, const char *temp_dir,
                                         struct tl_why *why);

/* tl_stood_replay adds one or two closed days, in order, by replaying a ledger.  It is exact. */
TL_MUST_USE enum tl_status tl_stood_replay(struct tl_casebook *stood,
                                           const struct tl_shadow_history *history,
                                           const int32_t *days, size_t count, struct tl_why *why);

/* tl_stood_copy adds the open cases of a day from a member's database, which has each balance as of
 * the case's last change (docs/internals/adr/0037).  *accruing counts the cases that may have
 * accrued interest since. `sees_all`: the key also sees cases that its member has no part in. */
TL_MUST_USE enum tl_status tl_stood_copy(struct tl_casebook *stood, struct tl_casebook *book,
                                         int32_t day, bool sees_all, int64_t *accruing,
                                         struct tl_why *why);

#endif

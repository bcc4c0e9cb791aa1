/* monthly.h -- the monthly statements: their day, and who gets one (ADR 192).
 *
 * The sender stores them as drafts on their day.  Until then the agenda makes the same drafts in
 * memory, and one is stored only if staff decide something about it.  Whether a customer may still
 * get it is judged when it leaves (planned.c).  Failures stay in the databases' handles, where no
 * status is returned.  One thread. */
#ifndef TL_MESSAGES_MONTHLY_H
#define TL_MESSAGES_MONTHLY_H

#include "drafts.h"

static inline bool tl_draft_is_monthly(const struct tl_stored_draft *draft)
{
    return tl_json_get_bool(draft->body, "monthly");
}

/* The day of the next statements that are not stored yet, which may have passed.  TL_DATE_NONE:
 * they are switched off. */
int32_t tl_monthly_day(struct tl_records *records, int32_t today);
/* Adds the drafts for that day, with what staff have decided about them.  It looks at an array of
 * `cases`, or at all if that is NULL, and stops after `most` customers. */
void tl_monthly_add(struct tl_stored_drafts *drafts, const struct tl_pass *p, int32_t day,
                    const struct tl_json *cases, size_t most);
/* From their day on, stores the month's drafts for the sender, all at once and only once. */
TL_MUST_USE enum tl_status tl_monthly_collect(struct tl_pass *p, struct tl_why *why);
/* In a transaction, notes for the owner's summary why a statement could not go out. */
void tl_monthly_note_refusal(struct tl_records *records, const char *reason);

#endif

/* lines.h -- which bureaus have whose tradeline, and what a dispute does to it (rules 18, ADR 178).
 *
 * `bureaus` is always a set with one bit for each member.  Under older rules these functions change
 * nothing. */
#ifndef TL_CONTRACTS_LINES_H
#define TL_CONTRACTS_LINES_H

#include "run/run.h"

/* Returns the member's tradeline.  Its sets are empty if the member never reported the debt. */
struct tl_furnished_line tl_line_of(const struct run *r, const struct work *w, uint32_t member);
/* Returns whether the member has ever reported the debt, as far as the case knows. */
bool tl_line_exists(const struct work *w, uint32_t member);

/* Denies the report at hand, and returns false, if its author must certify the item first. */
bool tl_line_admits(struct run *r, struct work *w, const struct tl_entry *e);
/* Notes the author's report, and returns whether a bureau still has the debt as unpaid. */
bool tl_line_reported(struct run *r, struct work *w, uint32_t bureaus, bool paid);
/* Notes the author's deletion, and returns whether another bureau still has the tradeline. */
bool tl_line_deleted(struct run *r, struct work *w, uint32_t bureaus);
/* Every bureau that has the member's tradeline is owed a corrected report. */
void tl_line_to_correct(const struct run *r, struct work *w, uint32_t member);
/* Returns whether the present furnisher still owes a bureau such a report. */
bool tl_line_owes_correction(const struct work *w);
/* The debt is no longer reported, and no longer eligible for it. */
void tl_line_unfurnish(struct work *w);
/* Marks the member's tradeline for deletion.  Nobody reports the item anew without certifying it.
 */
void tl_line_bar(struct work *w, uint32_t member);

/* Returns whether this is a bureau's dispute that follows rules 18. */
bool tl_acdv_is(const struct run *r, const struct tl_open_dispute *dispute);
/* Returns the last day for the answer, or TL_DATE_NONE if the law has no row for it. */
int32_t tl_acdv_due(const struct work *w, const struct tl_open_dispute *dispute);
/* Returns the bureau and the furnisher of a dispute. */
uint32_t tl_acdv_sides(const struct run *r, const struct tl_open_dispute *dispute);
/* The leaf is of that dispute: both sides see it, and the tradeline's trail lists it. */
void tl_acdv_leaf(struct run *r, const struct work *w, const struct tl_open_dispute *dispute,
                  uint64_t leaf);
/* Decides ACDV_STATUS because of the entry at hand, and shows both leaves to both sides. */
void tl_acdv_status(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                    uint8_t state);
/* The dispute was not answered in time, so its item cannot be verified. */
void tl_acdv_lapse(struct run *r, struct work *w, struct tl_open_dispute *dispute, struct why why);

#endif

/* step_holds.h -- the causes (records/gate.def) that depend on what a letter, email or call says:
 * entry_denied, offer_not_honored and below_minimum. */
#ifndef TL_WORK_STEP_HOLDS_H
#define TL_WORK_STEP_HOLDS_H

#include "client/faults.h"

#include "tl/entry.h"
#include "tl/workspace.h"

struct tl_due;
struct tl_outgoing;
struct tl_outgoing_row;
struct tl_results;

/* The steps that a policy's smallest debt applies to. */
#define TL_KINDS_ASKING                                                                            \
    (1u << TL_DUE_PREDUE_REMINDER | 1u << TL_DUE_REMINDER | 1u << TL_DUE_DEMAND | 1u << TL_DUE_CALL)

/* ---- step_checks.c.  These set *skipped if they skip steps, and store the cause unless the export
 * only shows what would go out ---- */

/* A row that asks for `asked_minor` in all, in its first step's currency. */
void tl_outgoing_check_minimum(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                               int64_t asked_minor, bool *skipped);
/* A row that offers a settlement until `pay_by`.  Any other passes. */
TL_MUST_USE enum tl_status tl_outgoing_check_offer(struct tl_outgoing *o,
                                                   const struct tl_outgoing_row *row,
                                                   int32_t pay_by, bool *skipped,
                                                   struct tl_why *why);

/* ---- exported_entry.c ---- */

/* The days that a step's letter leaves to pay, and the last of them for a letter sent on `day`. */
uint32_t tl_letter_days(const struct tl_due *due);
int32_t tl_letter_pay_by(const struct tl_due *due, int32_t day, uint32_t days);
/* The type and body of the entry that records a step's letter. */
void tl_letter_entry(struct tl_entry *entry, union tl_body *body, const struct tl_due *due,
                     int32_t pay_by);

/* due.c: what a settlement offer for that share of the debt comes to. */
int64_t tl_offer_amount(int64_t owed_minor, int64_t share_bp);

/* ---- step_holds.c.  Not in a transaction ---- */

/* Stores offer_not_honored for each offer among the results that the ledger has denied. */
void tl_offers_note_denied(const struct tl_results *results, const struct tl_faults *faults);
/* Ends the holds of those causes that no longer apply.  Without any, it needs no node. */
TL_MUST_USE enum tl_status tl_step_holds_review(struct tl_workspace *ws, struct tl_why *why);

#endif

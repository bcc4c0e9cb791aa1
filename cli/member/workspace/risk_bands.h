/* risk_bands.h -- puts the stored predictions on the ledger, as bands that policies read (ADR 133).
 *
 * Only debts that the member holds are rated, and only where the new band would change what a
 * rule still has to decide.  tl/workspace.h has the rules for errors and threads. */
#ifndef TL_WORKSPACE_RISK_BANDS_H
#define TL_WORKSPACE_RISK_BANDS_H

#include "records/predictions.h"

#include "tl/policy.h"
#include "tl/workspace.h"

/* The band that follows `now`, for a debt of the customer with that habit. */
enum tl_risk tl_risk_band_next(enum tl_risk now, const struct tl_prediction *prediction,
                               const struct tl_pay_habit *habit, int32_t days_late);

/* Records at most `most` bands.  *more: others wait for the next call. */
TL_MUST_USE enum tl_status tl_risk_bands_record(struct tl_workspace *ws, size_t most, bool *more,
                                                struct tl_why *why);

#endif

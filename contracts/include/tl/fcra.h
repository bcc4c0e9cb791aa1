/* tl/fcra.h -- until when a delinquency may be told.
 *
 * Two dates are called the first delinquency, and neither ever moves later: the
 * delinquency commences on the unpaid due date (15 USC 1681s-2(a)(5)), and Metro
 * 2's field 25 says when the account became thirty days late.  The first is
 * stored; the second follows from it.
 *
 * A collection or charge-off may be reported for seven years after the end of
 * the 180 days that begin with the commencement (15 USC 1681c(a)(4), (c)(1)).
 * A cautious furnisher stops seven years after the Metro 2 date.
 *
 * The days and years are the policy's.  Dates are days since 1970-01-01.  Pure,
 * thread safe.  Failures: TL_ERR_RANGE. */
#ifndef TL_FCRA_H
#define TL_FCRA_H

#include "tl/status.h"

#include <stdint.h>

struct tl_obsolete_policy {
    uint16_t late_days;  /* 30: due date to field 25 */
    uint16_t clock_days; /* 180: due date to the start of the clock */
    uint16_t years;      /* 7 */
};

struct tl_obsolete {
    int32_t first_delinquency_on; /* Metro 2 field 25 */
    int32_t clock_on;             /* the years are counted from here */
    int32_t gone_on;              /* first day it may not be reported */
    int32_t cautious_on;          /* first day a cautious furnisher does not */
};

/* tl_obsolete_of works from the first unpaid due date. */
TL_MUST_USE enum tl_status tl_obsolete_of(struct tl_obsolete *out,
                                          const struct tl_obsolete_policy *policy,
                                          int32_t commenced_on);
/* tl_date_add_years keeps month and day; 29 February becomes the 28th in a year
 * without one.  TL_ERR_RANGE: out of the ledger's calendar. */
TL_MUST_USE enum tl_status tl_date_add_years(int32_t *out, int32_t date, int32_t years);
/* tl_date_month_end is the last day of the date's month. */
int32_t tl_date_month_end(int32_t date);
/* tl_date_month_day is that day of the month so many months on, or the month's last. */
int32_t tl_date_month_day(int32_t date, int32_t months, int32_t day);
/* tl_status_negative: an account status of Metro 2 tells of a delinquency, late payments or
 * a default, 15 USC 1681s-2(a)(7)(G)(i); one of an account in order does not. */
bool tl_status_negative(uint8_t account_status);

#endif

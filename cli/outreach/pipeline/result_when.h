/* result_when.h -- a day, a time or both, as dialers and spreadsheets write them in one cell.
 *
 * What could mean two days is refused unless the order is given.  Pure. */
#ifndef TL_WORK_RESULT_WHEN_H
#define TL_WORK_RESULT_WHEN_H

#include "base/date_read.h"
#include "mapping/notation.h"

#include "tl/worklist.h"

/* Whether a date was refused because its day and month could be either. */
bool tl_result_has_two_dates(const struct tl_why *why);

struct tl_result_when {
    int32_t date; /* TL_DATE_NONE: nobody said */
    bool timed;
    struct tl_clock_time time;
};

/* tl_result_when_add adds what a cell says to what the row said before.  TL_ERR_ENCODING: it cannot
 * be read, has two meanings, or contradicts that. */
TL_MUST_USE enum tl_status tl_result_when_add(struct tl_result_when *when, struct tl_bytes text,
                                              enum tl_results_order order, struct tl_why *why);

/* These gather the cells of a whole file, and check them together.  TL_ERR_ENCODING: one cell shows
 * that others may be read with day and month swapped. */
void tl_result_dates_add(struct tl_notation *dates, struct tl_bytes text, size_t line,
                         enum tl_results_order order);
TL_MUST_USE enum tl_status tl_result_dates_check(const struct tl_notation *dates,
                                                 enum tl_results_order order, struct tl_why *why);

#endif

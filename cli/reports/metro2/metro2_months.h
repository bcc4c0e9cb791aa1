/* metro2_months.h -- corrections to single months of a tradeline's payment history.
 *
 * The history comes from the previous file, so a month that was reported wrongly would stay for two
 * years.  A correction names its month and not its place, and so gives the same result in every
 * later file.  Corrections are text such as "202603=0 202604=1"; a month is yyyymm. */
#ifndef TL_METRO2_MONTHS_H
#define TL_METRO2_MONTHS_H

#include "tl/metro2.h"

#define TL_METRO2_CORRECTIONS "HistoryCorrections" /* the side file's column */

/* tl_metro2_months_correct applies corrections to a base segment for a file of that day.  It
 * returns NULL, or a static phrase that says what is wrong with them; some may be applied then. */
TL_MUST_USE const char *tl_metro2_months_correct(uint8_t *base, struct tl_bytes corrections,
                                                 int32_t today);
/* tl_metro2_late_month finds the first month, from that day's on, that the history shows as late
 * and no correction names.  0: there is none. */
uint32_t tl_metro2_late_month(const uint8_t *base, struct tl_bytes corrections, int32_t from_on);

#endif

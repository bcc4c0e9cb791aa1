/* days_off.h -- the days on which the member wants no automatic messages.
 *
 * Days count from 1970-01-01.  Failures stay in
 * records->db.  One thread. */
#ifndef TL_RECORDS_DAYS_OFF_H
#define TL_RECORDS_DAYS_OFF_H

#include "records.h"

#include "tl/json.h"

bool tl_is_day_off(struct tl_records *records, int32_t day);
/* The caller gets an array of the days from that one on, as rising numbers. */
struct tl_json *tl_days_off_from(struct tl_records *records, int32_t day);
/* Marks the days, or unmarks them, in a transaction of its own.  *changed counts those that were
 * not so already. */
TL_MUST_USE enum tl_status tl_days_off_put(struct tl_records *records, const int32_t range[2],
                                           bool off, int64_t *changed, struct tl_why *why);

#endif

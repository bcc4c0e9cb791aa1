/* today.h -- the time, and the calendar's day where this program runs and where it is latest.
 *
 * The ledger's own calendar is agreed on; these days only keep a typed year from closing
 * days that are not over. */
#ifndef TL_TODAY_H
#define TL_TODAY_H

#include <stdint.h>

/* Unix time by the machine's clock. */
int64_t tl_now_s(void);
/* Days since 1970-01-01 by the machine's clock and time zone. */
int32_t tl_today(void);
/* The same where a day begins first: nothing happened later. */
int32_t tl_today_anywhere(void);
/* What the machine's clock is ahead of UTC at a Unix time. */
int32_t tl_local_offset_min(int64_t time_s);

#endif

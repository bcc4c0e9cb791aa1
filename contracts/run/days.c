/* When a business day is over.  See days.h. */
#include "tl/days.h"

#include "tl/entry.h"

enum { DAY_S = 86400 };

int32_t tl_last_day_over(const struct tl_genesis *genesis, uint64_t time_ms)
{
    /* A day is added so that the division never sees a negative number. */
    const int64_t local_s = (int64_t)(time_ms / 1000u) + (int64_t)genesis->utc_offset_min * 60;
    const int64_t today = (local_s + DAY_S) / DAY_S - 1;

    return today > TL_DATE_MAX ? TL_DATE_MAX : (int32_t)today - 1;
}

int64_t tl_day_end_s(const struct tl_genesis *genesis, int32_t day)
{
    return ((int64_t)day + 1) * DAY_S - (int64_t)genesis->utc_offset_min * 60;
}

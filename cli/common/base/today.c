/* Reads the machine's clock for the calendar's day, here and where it is latest. */
#include "today.h"

#include "tl/clock.h"

#include "tl/entry.h"

#include <time.h>

int64_t tl_now_s(void)
{
    return (int64_t)(tl_clock_wall_ms() / 1000u);
}

int32_t tl_today(void)
{
    time_t now = (time_t)tl_now_s();
    struct tm here;

    if (localtime_r(&now, &here) == NULL)
        return (int32_t)(tl_clock_wall_ms() / 86400000u);
    return tl_date_from_civil(
        (struct tl_civil){here.tm_year + 1900, here.tm_mon + 1, here.tm_mday});
}

int32_t tl_local_offset_min(int64_t time_s)
{
    const time_t then = (time_t)time_s;
    struct tm here;
    int64_t day;

    if (localtime_r(&then, &here) == NULL)
        return 0;
    day = tl_date_from_civil((struct tl_civil){here.tm_year + 1900, here.tm_mon + 1, here.tm_mday});
    return (int32_t)(day * 1440 + (int64_t)here.tm_hour * 60 + here.tm_min - time_s / 60);
}

int32_t tl_today_anywhere(void)
{
    return (int32_t)((tl_clock_wall_ms() + 14u * 3600000u) / 86400000u);
}

/* Finds the day by which a person must deal with a reply. */
#include "base/moment.h"
#include "base/today.h"

#include "tl/asks.h"
#include "tl/reg_f.h"

#define CLOSING_MIN (17 * 60)
#define MONDAY      0
#define THURSDAY    3
#define LAST        5

/* 5 USC 6103(a) */
static const struct tl_holiday holidays[] = {{.month = 1, .day = 1},
                                             {.month = 1, .weekday = MONDAY, .nth = 3},
                                             {.month = 2, .weekday = MONDAY, .nth = 3},
                                             {.month = 5, .weekday = MONDAY, .nth = LAST},
                                             {.month = 6, .day = 19, .since_year = 2021},
                                             {.month = 7, .day = 4},
                                             {.month = 9, .weekday = MONDAY, .nth = 1},
                                             {.month = 10, .weekday = MONDAY, .nth = 2},
                                             {.month = 11, .day = 11},
                                             {.month = 11, .weekday = THURSDAY, .nth = 4},
                                             {.month = 12, .day = 25}};

int32_t tl_answer_deadline(int64_t time_s, enum tl_urgency urgency)
{
    const struct tl_business_days week = {holidays, sizeof holidays / sizeof holidays[0], true};
    const struct tl_moment came = tl_moment_of(time_s, tl_local_offset_min(time_s));
    int32_t first;
    int32_t last;

    if (urgency == TL_URGENCY_NOW ||
        tl_business_day_from(&first, &week, came.date + (tl_moment_minute(&came) >= CLOSING_MIN)) !=
            TL_OK)
        return came.date;
    return urgency != TL_URGENCY_TODAY &&
                   tl_business_days_after(&last, &week, first,
                                          (uint32_t)urgency - TL_URGENCY_TODAY) == TL_OK
               ? last
               : first;
}

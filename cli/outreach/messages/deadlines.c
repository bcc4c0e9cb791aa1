/* Finds the day by which a person must deal with a reply. */
#include "base/holidays.h"
#include "base/moment.h"
#include "base/today.h"

#include "tl/asks.h"
#include "tl/reg_f.h"

#define CLOSING_MIN (17 * 60)

int32_t tl_answer_deadline(int64_t time_s, enum tl_urgency urgency)
{
    const struct tl_business_days week = {tl_federal_holidays, TL_FEDERAL_HOLIDAYS, true};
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

/* Finds the day by which a person must deal with a reply. */
#include "asks.h"

#include "base/holidays.h"
#include "base/moment.h"
#include "base/today.h"
#include "records/days_off.h"

#include "tl/reg_f.h"

#define CLOSING_MIN (17 * 60)

/* The first day from that one on when somebody is at work. */
static int32_t working_day_from(struct tl_records *records, int32_t day)
{
    const struct tl_business_days week = {tl_federal_holidays, TL_FEDERAL_HOLIDAYS, true};
    int32_t open;

    while (tl_business_day_from(&open, &week, day) == TL_OK) {
        if (!tl_is_day_off(records, open))
            return open;
        day = open + 1;
    }
    return day;
}

int32_t tl_answer_deadline(struct tl_records *records, int64_t time_s, enum tl_urgency urgency)
{
    const struct tl_moment came = tl_moment_of(time_s, tl_local_offset_min(time_s));
    int32_t day;

    if (urgency == TL_URGENCY_NOW)
        return came.date;
    day = working_day_from(records, came.date + (tl_moment_minute(&came) >= CLOSING_MIN));
    for (unsigned i = TL_URGENCY_TODAY; i < (unsigned)urgency; i++)
        day = working_day_from(records, day + 1);
    return day;
}

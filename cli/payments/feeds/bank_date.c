/* Judges the bank's own date. */
#include "private.h"

#include "base/holidays.h"
#include "base/today.h"

#include "tl/basics.h"

#define DAYS_MAX   400
#define FILE_DAYS  30u
#define RHYTHM_MIN 10u /* days with a file, before a pause means anything */

int32_t tl_bank_days_missed(int32_t bank_on, int32_t today)
{
    int32_t missed = 0;

    for (int32_t day = today - 1; day > bank_on && day > today - DAYS_MAX; day--)
        missed += tl_weekday(day) < 5 &&
                  !tl_holiday_on(tl_federal_holidays, TL_FEDERAL_HOLIDAYS, day, true);
    return missed;
}

enum tl_status tl_bank_feed_stalled(struct tl_bank_feed *feed, int32_t bank_on, struct tl_why *why)
{
    feed->lacks = true;
    return tl_why_set(why, TL_ERR_STALE, "the bank's data ends on %s", TL_DATE(bank_on));
}

/* ---- files ---- */

struct file_days {
    int32_t on[FILE_DAYS + 1u]; /* the newest first */
    size_t count;
};

static void day_add(struct file_days *days, int64_t day)
{
    size_t at = 0;

    while (at < days->count && days->on[at] > day)
        at++;
    if (day <= 0 || day > tl_today() + 1 || (at < days->count && days->on[at] == day))
        return;
    memmove(&days->on[at + 1u], &days->on[at], (days->count - at) * sizeof days->on[0]);
    days->on[at] = (int32_t)day;
    days->count += days->count < FILE_DAYS;
}

enum tl_status tl_bank_files_check(struct tl_bank_feed *feed, const struct tl_json *files,
                                   struct tl_why *why)
{
    const struct tl_json *before = tl_json_get(feed->taken, "file_days");
    struct tl_json *after = tl_json_array();
    struct file_days days = {.count = 0};
    int32_t longest = 0;

    TL_EACH_ITEM (item, before) {
        int64_t day = 0;

        if (tl_json_number(item, &day))
            day_add(&days, day);
    }
    TL_EACH_MEMBER (member, files) {
        const int64_t changed_s = tl_json_get_int(member.value, "changed_s");

        day_add(&days,
                (changed_s >= 0 ? changed_s : tl_json_get_int(member.value, "seen_s")) / TL_DAY_S);
    }
    for (size_t i = 0; i < days.count; i++) {
        const int32_t pause = i > 0 ? tl_bank_days_missed(days.on[i], days.on[i - 1u]) : 0;

        longest = pause > longest ? pause : longest;
        tl_json_add(after, tl_json_int(days.on[i]));
    }
    tl_json_set(feed->taken, "file_days", after);
    if (days.count < RHYTHM_MIN || tl_bank_days_missed(days.on[0], tl_today()) < 2 * longest + 3)
        return TL_OK;
    feed->advice = "ask the bank why no new file has come";
    return tl_bank_feed_stalled(feed, days.on[0], why);
}

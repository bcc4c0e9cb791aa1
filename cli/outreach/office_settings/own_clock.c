/* Notes and reads the offsets of the member's own time zone. */
#include "own_clock.h"

#include "changes.h"

#include "base/today.h"

#define MONTH_S (31 * 86400)

static struct tl_own_clock clock_here(void)
{
    const int64_t now_s = tl_now_s();
    struct tl_own_clock clock = {tl_local_offset_min(now_s), tl_local_offset_min(now_s)};

    for (int64_t month = 1; month < 12; month++) {
        const int32_t then = tl_local_offset_min(now_s + month * MONTH_S);

        clock.standard_min = then < clock.standard_min ? then : clock.standard_min;
    }
    return clock;
}

void tl_own_clock_note(struct tl_json *copy)
{
    const struct tl_own_clock clock = clock_here();

    TL_SET(copy, TL_INT("offset_min", clock.offset_min),
           TL_INT("standard_offset_min", clock.standard_min));
}

struct tl_own_clock tl_own_clock_of(struct tl_records *records)
{
    struct tl_json *copy = records != NULL ? tl_settings_copy(records, TL_COPY_SENDING) : NULL;
    const struct tl_own_clock here = clock_here();
    const struct tl_own_clock own = {
        (int32_t)tl_json_get_int_or(copy, "offset_min", here.offset_min),
        (int32_t)tl_json_get_int_or(copy, "standard_offset_min", here.standard_min)};

    tl_json_free(copy);
    return own;
}

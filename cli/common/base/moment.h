/* moment.h -- when something happened, to the minute, as people and files write it.
 *
 * A moment has the offset of the place where it happened, so that the day is that place's
 * day: 2026-09-01T22:00-05:00 is the first of September, though the second in London. */
#ifndef TL_MOMENT_H
#define TL_MOMENT_H

#include "tl/entry.h"
#include "tl/why.h"

struct tl_moment {
    int64_t time_s;     /* Unix time; 0: nobody said */
    int32_t offset_min; /* of the local clock from UTC */
    int32_t date;       /* the local day; TL_DATE_NONE when only seconds are known */
};

/* tl_moment_read reads 2026-09-01T10:00-05:00: a blank for the T, seconds with a fraction, and Z
 * for UTC may be there, an offset must.  TL_ERR_ENCODING: not so.  TL_ERR_RANGE: no such day or
 * hour. */
TL_MUST_USE enum tl_status tl_moment_read(struct tl_bytes text, struct tl_moment *out);

/* tl_moment_text writes what tl_moment_read reads, to the minute; empty: out of the calendar. */
#define TL_MOMENT_TEXT 32u
void tl_moment_text(char out[TL_MOMENT_TEXT], int64_t time_s, int32_t offset_min);

/* tl_moment_set puts the moment on an entry that has its day, or is to have the moment's; the
 * two must be one day.  `value_date` is TL_DATE_NONE when nobody stated one. */
TL_MUST_USE enum tl_status tl_moment_set(struct tl_entry *entry, const struct tl_moment *moment,
                                         struct tl_why *why);

/* tl_moment_local is a local time of a day in a place (tl/zones.h).  An hour that the clocks
 * repeat in autumn is the first of the two.  False: they skip it in spring. */
struct tl_clock_time;
TL_MUST_USE bool tl_moment_local(struct tl_moment *out, int32_t date,
                                 const struct tl_clock_time *time, int16_t place);
/* tl_moment_of is a Unix time on a clock with that offset; tl_moment_minute its minute of the day.
 */
struct tl_moment tl_moment_of(int64_t time_s, int32_t offset_min);
int32_t tl_moment_minute(const struct tl_moment *moment);
/* tl_place_offset_min is what a place's clocks are ahead of UTC at a Unix time. */
int32_t tl_place_offset_min(int16_t place, int64_t time_s);

#endif

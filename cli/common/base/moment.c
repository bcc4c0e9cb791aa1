/* Reads the time of day of an act, with the offset of its place. */
#include "moment.h"

#include "tl/basics.h"
#include "tl/zones.h"

#include "date_read.h"

enum { DATE_CHARS = 10, DAY_MIN = 1440 };

static void moment_at(struct tl_moment *out, int32_t date, const struct tl_clock_time *time,
                      int32_t offset_min)
{
    int64_t minutes = (int64_t)date * DAY_MIN + time->hour * 60 + time->minute - offset_min;

    *out = (struct tl_moment){minutes * 60 + time->second, offset_min, date};
}

/* Many programs write milliseconds, and the ledger keeps seconds. */
static struct tl_bytes without_fraction(struct tl_buf *room, struct tl_bytes time)
{
    const size_t point = sizeof "10:00:00" - 1u;
    size_t end = point + 1u;

    while (end < time.len && time.ptr[end] >= '0' && time.ptr[end] <= '9')
        end++;
    if (end == point + 1u || time.ptr[point] != '.')
        return time;
    tl_buf_put(room, time.ptr, point);
    tl_buf_put(room, time.ptr + end, time.len - end);
    return room->full ? time : tl_buf_bytes(room);
}

enum tl_status tl_moment_read(struct tl_bytes text, struct tl_moment *out)
{
    static const char *const formats[] = {"%H:%M%z", "%H:%M %z", "%H:%M:%S%z", "%H:%M:%S %z"};
    uint8_t memory[TL_MOMENT_TEXT];
    struct tl_buf room = tl_buf(memory, sizeof memory);
    struct tl_clock_time time;
    int32_t date;
    enum tl_status status;

    *out = (struct tl_moment){.date = TL_DATE_NONE};
    if (text.len <= DATE_CHARS || (text.ptr[DATE_CHARS] != 'T' && text.ptr[DATE_CHARS] != ' '))
        return TL_ERR_ENCODING;
    status = tl_date_read(tl_bytes(text.ptr, DATE_CHARS), "%Y-%m-%d", &date);
    if (status != TL_OK)
        return status;
    text = without_fraction(&room, tl_bytes(text.ptr + DATE_CHARS + 1, text.len - DATE_CHARS - 1u));
    status = TL_ERR_ENCODING;
    for (size_t i = 0; i < TL_COUNT(formats) && status == TL_ERR_ENCODING; i++)
        status = tl_time_read(text, formats[i], &time);
    if (status == TL_OK)
        moment_at(out, date, &time, time.offset_min);
    return status;
}

void tl_moment_text(char out[TL_MOMENT_TEXT], int64_t time_s, int32_t offset_min)
{
    int64_t minutes = time_s / 60 + offset_min;
    unsigned off = (unsigned)(offset_min < 0 ? -offset_min : offset_min);

    out[0] = '\0';
    if (time_s < 0 || minutes < 0 || minutes / DAY_MIN > TL_DATE_MAX)
        return;
    TL_FORMAT_INTO(out, TL_MOMENT_TEXT, "%sT%02u:%02u%c%02u:%02u",
                   TL_DATE((int32_t)(minutes / DAY_MIN)), (unsigned)(minutes % DAY_MIN / 60),
                   (unsigned)(minutes % 60), offset_min < 0 ? '-' : '+', off / 60 % 100, off % 60);
}

bool tl_moment_local(struct tl_moment *out, int32_t date, const struct tl_clock_time *time,
                     int16_t place)
{
    const struct tl_zone *zone =
        place < TL_ZONE_CODE ? NULL : tl_zone_at((uint32_t)(place - TL_ZONE_CODE));

    if (time->has_offset || zone == NULL) {
        moment_at(out, date, time, time->has_offset ? time->offset_min : place);
        return true;
    }
    for (int32_t summer = 60; summer >= 0; summer -= 60) {
        moment_at(out, date, time, zone->standard_min + summer);
        if (tl_zone_offset(zone, out->time_s) == out->offset_min)
            return true;
    }
    return false;
}

struct tl_moment tl_moment_of(int64_t time_s, int32_t offset_min)
{
    return (struct tl_moment){time_s, offset_min, (int32_t)((time_s / 60 + offset_min) / 1440)};
}

int32_t tl_moment_minute(const struct tl_moment *moment)
{
    return (int32_t)((moment->time_s / 60 + moment->offset_min) % 1440);
}

int32_t tl_place_offset_min(int16_t place, int64_t time_s)
{
    const struct tl_zone *zone =
        place < TL_ZONE_CODE ? NULL : tl_zone_at((uint32_t)(place - TL_ZONE_CODE));

    return zone != NULL ? tl_zone_offset(zone, time_s) : place;
}

/* Seconds alone may be of the day before or after, wherever it was. */
static bool same_day(const struct tl_moment *moment, int32_t date)
{
    int64_t day = moment->time_s / 86400;

    if (moment->date != TL_DATE_NONE)
        return moment->date == date;
    return day >= (int64_t)date - 1 && day <= (int64_t)date + 1;
}

enum tl_status tl_moment_set(struct tl_entry *entry, const struct tl_moment *moment,
                             struct tl_why *why)
{
    if (entry->value_date == TL_DATE_NONE)
        entry->value_date = moment->date;
    entry->event_time_s = moment->time_s;
    entry->tz_offset_min = moment->offset_min;
    if (moment->time_s == 0 || entry->value_date == TL_DATE_NONE ||
        same_day(moment, entry->value_date))
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE, "the time does not fall on the entry's date, %s",
                      TL_DATE(entry->value_date));
}

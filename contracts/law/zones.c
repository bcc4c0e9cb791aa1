/* Time zones by name, and when their clocks are moved. */
#include "tl/zones.h"

#include "tl/check.h"

enum { DAY = 86400, HOUR = 3600, SUMMER_MIN = 60, KEPT_YEAR = 2026 };

static const struct tl_zone table[] = {
#define X(name, area, standard_min, summer) {name, area, standard_min, TL_SUMMER_##summer},
#include "tl/zones.def"
#undef X
};
enum { ZONES = sizeof table / sizeof table[0] };
static_assert(ZONES < 0x1000, "a zone's code is positive, and far from any offset");

const struct tl_zone *tl_zone_at(uint32_t index)
{
    return index < ZONES ? &table[index] : NULL;
}

/* The first Sunday from a day on. */
static int64_t sunday_from(int32_t year, int32_t month, int32_t day)
{
    int32_t date = tl_date_from_civil((struct tl_civil){year, month, day});

    return date + 6 - tl_weekday(date);
}

static int32_t day_of(int64_t time_s)
{
    return (int32_t)(time_s >= 0 ? time_s / DAY : -((-time_s + DAY - 1) / DAY));
}

/* From the second Sunday of March to the first of November, at two o'clock by the clock that
 * is moved. */
static bool summer_us(int64_t local_s, int32_t year)
{
    return local_s >= sunday_from(year, 3, 8) * DAY + 2 * HOUR &&
           local_s < sunday_from(year, 11, 1) * DAY + 1 * HOUR;
}

/* From the last Sunday of March to that of October, everywhere at one o'clock UTC. */
static bool summer_eu(int64_t time_s, int32_t year)
{
    return time_s >= sunday_from(year, 3, 25) * DAY + HOUR &&
           time_s < sunday_from(year, 10, 25) * DAY + HOUR;
}

/* Members state moments; what is out of the calendar has no summer. */
static bool in_calendar(int64_t time_s)
{
    return time_s >= (int64_t)TL_DATE_MIN * DAY && time_s <= (int64_t)TL_DATE_MAX * DAY;
}

static int16_t offset_at(const struct tl_zone *zone, int64_t time_s, bool before_2026)
{
    int64_t local_s = (in_calendar(time_s) ? time_s : 0) + (int64_t)zone->standard_min * 60;
    int32_t year = tl_date_to_civil(day_of(local_s)).year;
    bool summer = false;

    TL_CHECK(zone->summer <= TL_SUMMER_US_KEPT);
    if (zone->summer == TL_SUMMER_EU)
        summer = summer_eu(time_s, year);
    else if (zone->summer == TL_SUMMER_US_KEPT && !before_2026 && year >= KEPT_YEAR)
        summer = local_s >= sunday_from(KEPT_YEAR, 3, 8) * DAY + 2 * HOUR;
    else if (zone->summer != TL_SUMMER_NONE)
        summer = summer_us(local_s, year);
    return (int16_t)(zone->standard_min + (summer ? SUMMER_MIN : 0));
}

int16_t tl_zone_offset(const struct tl_zone *zone, int64_t time_s)
{
    return offset_at(zone, time_s, false);
}

/* ---- where somebody may be ---------------------------------------------- */

static void add(struct tl_clocks *clocks, int16_t offset_min)
{
    for (uint32_t i = 0; i < clocks->count; i++) {
        if (clocks->offset_min[i] == offset_min)
            return;
    }
    if (clocks->count == TL_ZONES_MAX)
        clocks->unknown = true;
    else
        clocks->offset_min[clocks->count++] = offset_min;
}

static bool in_country(const struct tl_zone *zone, struct tl_bytes area)
{
    return area.len >= 2 && area.ptr[0] == (uint8_t)zone->area[0] &&
           area.ptr[1] == (uint8_t)zone->area[1];
}

/* Whether a clock there showed that offset when it was noted, at noon. */
static bool showed(const struct tl_zone *zone, int16_t offset_min,
                   const struct tl_zone_noted *noted)
{
    if (noted->on != TL_DATE_NONE)
        return offset_at(zone, (int64_t)noted->on * DAY + DAY / 2, noted->before_2026) ==
               offset_min;
    return zone->standard_min == offset_min ||
           (zone->summer != TL_SUMMER_NONE && zone->standard_min + SUMMER_MIN == offset_min);
}

void tl_clocks_add(struct tl_clocks *clocks, int16_t code, const struct tl_zone_noted *noted,
                   int64_t time_s)
{
    bool found = false;

    if (code >= TL_ZONE_CODE) {
        const struct tl_zone *zone = tl_zone_at((uint32_t)(code - TL_ZONE_CODE));

        if (zone == NULL)
            clocks->unknown = true;
        else
            add(clocks, offset_at(zone, time_s, noted->before_2026));
        return;
    }
    for (uint32_t i = 0; i < ZONES; i++) {
        if (!in_country(&table[i], noted->area) || !showed(&table[i], code, noted))
            continue;
        add(clocks, offset_at(&table[i], time_s, noted->before_2026));
        found = true;
    }
    if (!found)
        add(clocks, code);
}

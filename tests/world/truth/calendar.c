/* Days, dates and short texts. */
#define _DEFAULT_SOURCE /* timegm */

#include "world.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define DAY_S        86400
#define FIRST_MONDAY 36677 /* 2070-06-02, in days since 1970 */

struct world *world;

const char *short_text(const char *pattern, ...)
{
    static thread_local char texts[32][96];
    static thread_local unsigned next;
    char *text = texts[next++ % 32u];
    va_list args;

    va_start(args, pattern);
    (void)vsnprintf(text, sizeof texts[0], pattern, args);
    va_end(args);
    return text;
}

int day_at(int moment)
{
    return moment / 24;
}

int this_day(void)
{
    return day_at(world->now);
}

int weekday_of(int day)
{
    return (day % 7 + 7) % 7;
}

bool is_weekday(int day)
{
    return weekday_of(day) < 5;
}

static int first_day(void)
{
    return FIRST_MONDAY + 7 * world->setup.week;
}

static struct tm civil(int day)
{
    const time_t time_s = (time_t)(first_day() + day) * DAY_S;
    struct tm date = {0};

    (void)gmtime_r(&time_s, &date);
    return date;
}

int day_of_month(int day)
{
    return civil(day).tm_mday;
}

bool begins_late_in_month(int week)
{
    const time_t time_s = (time_t)(FIRST_MONDAY + 7 * week) * DAY_S;
    struct tm date = {0};

    (void)gmtime_r(&time_s, &date);
    return date.tm_mday >= 20 && date.tm_mday <= 26;
}

const char *date_text(int day)
{
    const struct tm date = civil(day);

    return short_text("%04d-%02d-%02d", date.tm_year + 1900, date.tm_mon + 1, date.tm_mday);
}

static int number_at(const char *text)
{
    return (int)strtol(text, NULL, 10);
}

int day_named(const char *date)
{
    static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const char *month = strstr(months, short_text("%.3s", date));
    struct tm named = {0};

    if (month != NULL) {
        named.tm_mon = (int)(month - months) / 3;
        named.tm_mday = number_at(date + strcspn(date, " "));
        named.tm_year = number_at(date + strcspn(date, ",") + 1) - 1900;
    } else {
        named.tm_year = number_at(date) - 1900;
        named.tm_mon = number_at(date + 5) - 1;
        named.tm_mday = number_at(date + 8);
    }
    return (int)(timegm(&named) / DAY_S) - first_day();
}

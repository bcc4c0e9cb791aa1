/* date_read.h -- the one reader of dates and times in other people's files.
 *
 * A date is read by a format.  Where nobody states one, tl_date_readings_of takes it from the text,
 * and reads it both with the day first and with the month first.  It never chooses between them:
 * mapping/notation.h judges which one a whole file means.
 *
 * Formats are a small strict subset of strftime: %Y %m %d %b (a month's name) %y (1970..2069) %H %M
 * %S %z and literal characters; %* skips the rest of the text.  Digits are taken exactly: %m is two
 * digits, %-m one or two.  strptime is not used: it depends on the locale and forgives.  Pure. */
#ifndef TL_BASE_DATE_READ_H
#define TL_BASE_DATE_READ_H

#include "tl/entry.h"

/* TL_ERR_ENCODING: not of this format.  TL_ERR_RANGE: no such day. */
TL_MUST_USE enum tl_status tl_date_read(struct tl_bytes text, const char *format, int32_t *days);
/* tl_date_read_any reads by the first of the formats that fits.  Their list ends with NULL. */
TL_MUST_USE bool tl_date_read_any(struct tl_bytes text, const char *const *formats, int32_t *days);
/* tl_time_read reads the time of day, by the same formats and %p for AM and PM; a date beside
 * it must be there as the format says, and is passed over.  TL_ERR_RANGE: no such hour. */
struct tl_clock_time {
    int32_t hour;
    int32_t minute;
    int32_t second;
    bool has_offset; /* %z */
    int32_t offset_min;
};
TL_MUST_USE enum tl_status tl_time_read(struct tl_bytes text, const char *format,
                                        struct tl_clock_time *out);

/* tl_header_time_s reads the time of a mail or HTTP header, such as "Fri, 24 May 2019 17:44:46
 * +0000" or the same with GMT, as seconds since 1970.  0: it is not that. */
int64_t tl_header_time_s(struct tl_bytes text);

#define TL_DATE_TEXT   11u /* of tl_date_text */
#define TL_DATE_FORMAT 64u

/* A reading that is no date from 1900 to 2199 is TL_DATE_NONE.  Where the order plays no part, both
 * are the same. */
struct tl_date_readings {
    int32_t day_first;
    int32_t month_first;
    char format[TL_DATE_FORMAT]; /* of `day_first`, such as "%-d/%-m/%Y" */
    bool has_order;              /* it begins with two numbers, either of which may be the month */
    bool dotted;                 /* like 03.04.2026, which by custom has the day first */
    bool short_year;             /* 26 */
    bool short_number;           /* 3/4 instead of 03/04 */
};
/* Reads any usual form, also with a month's name or a time, by the calendar alone. */
struct tl_date_readings tl_date_readings_of(struct tl_bytes text);
/* The same, but a dotted date has the month first only if it cannot have the day first. */
struct tl_date_readings tl_date_readings_by_custom(struct tl_bytes text);
/* Whether the text is a date in one order at least. */
bool tl_is_date(struct tl_bytes text);
/* Puts the day and the month of a format in each other's place.  False: it does not have both. */
bool tl_date_format_turn(char *format);

/* The day with these numbers, or TL_DATE_NONE if there is none from 1900 to 2199. */
int32_t tl_date_of(int64_t year, int64_t month, int64_t day);
/* The English name of a month from 1 to 12.  Its first three letters are its short name. */
const char *tl_month_name(int32_t month);
/* The English name of a weekday, from 0 for Monday. */
const char *tl_weekday_name(size_t weekday);

#endif

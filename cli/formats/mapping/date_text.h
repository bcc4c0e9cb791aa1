/* date_text.h -- a date whose format nobody stated, read with the day first and with the month
 * first.  notation.h judges which reading a file means.  Pure. */
#ifndef TL_MAPPING_DATE_TEXT_H
#define TL_MAPPING_DATE_TEXT_H

#include "tl/bytes.h"

/* The three numbers of a date, in the order in which they are written. */
struct tl_date_digits {
    uint32_t number[3];
    size_t digits[3];
    char mark; /* between the numbers; 0: none, as in 20261130 */
    char tail; /* the blank or T that begins a time; 0: none */
};
/* False: the text is not a valid date in digits, in any order. */
bool tl_date_digits_read(struct tl_bytes text, struct tl_date_digits *day);

/* A reading that is no date is TL_DATE_NONE.  Where the order plays no part, both are the same. */
struct tl_date_readings {
    int32_t day_first;
    int32_t month_first;
    bool dotted; /* like 03.04.2026, which by custom has the day first */
};
/* Reads any usual form, also with a month's name or a time, by the calendar alone. */
struct tl_date_readings tl_date_readings_of(struct tl_bytes text);
/* The same, but a dotted date has the month first only if it cannot have the day first. */
struct tl_date_readings tl_date_readings_by_custom(struct tl_bytes text);
/* Whether the text is a date in one order at least. */
bool tl_is_date(struct tl_bytes text);

#endif

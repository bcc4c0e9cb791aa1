/* Takes a date apart without knowing its format, and reads it in both orders. */
#include "date_text.h"

#include "column_role.h"

#include "base/ascii.h"

#include "tl/entry.h"

#include <string.h>

static size_t number_take(struct tl_bytes *text, uint32_t *number, size_t most)
{
    size_t n = 0;

    *number = 0;
    while (n < most && n < text->len && tl_is_digit(text->ptr[n]))
        *number = *number * 10u + (uint32_t)(text->ptr[n++] - '0');
    if (n > 0) /* an empty cell has no address */
        *text = tl_bytes(text->ptr + n, text->len - n);
    return n;
}

static bool day_fits(const struct tl_date_digits *day)
{
    const uint32_t *n = day->number;
    uint32_t year = day->digits[0] == 4 ? n[0] : n[2];
    uint32_t one = day->digits[0] == 4 ? n[1] : n[0];
    uint32_t other = day->digits[0] == 4 ? n[2] : n[1];

    return one >= 1 && other >= 1 && one <= 31 && other <= 31 && (one <= 12 || other <= 12) &&
           (year < 100 || (year >= 1900 && year < 2200));
}

/* 20261130 */
static bool day_unmarked(struct tl_bytes text, struct tl_date_digits *day)
{
    *day = (struct tl_date_digits){.digits = {4, 2, 2}};
    return text.len == 8 && number_take(&text, &day->number[0], 4) == 4 &&
           number_take(&text, &day->number[1], 2) == 2 &&
           number_take(&text, &day->number[2], 2) == 2 && day->number[1] <= 12 && day_fits(day);
}

bool tl_date_digits_read(struct tl_bytes text, struct tl_date_digits *day)
{
    if (day_unmarked(text, day))
        return true;
    *day = (struct tl_date_digits){0};
    for (size_t i = 0; i < 3; i++) {
        day->digits[i] = number_take(&text, &day->number[i], 4);
        if (day->digits[i] == 0)
            return false;
        if (i == 2)
            break;
        if (text.len == 0 || !tl_is_one_of(text.ptr[0], "./-") ||
            (i == 1 && text.ptr[0] != (uint8_t)day->mark))
            return false;
        day->mark = (char)text.ptr[0];
        text = tl_bytes(text.ptr + 1, text.len - 1u);
    }
    day->tail = (char)(text.len > 0 ? text.ptr[0] : 0);
    if (day->tail != 0 && (text.len < 5 || (day->tail != ' ' && day->tail != 'T')))
        return false;
    if (day->digits[0] == 4)
        return day->digits[1] <= 2 && day->digits[2] <= 2 && day_fits(day);
    return day->digits[0] <= 2 && day->digits[1] <= 2 &&
           (day->digits[2] == 4 || day->digits[2] == 2) && day_fits(day);
}

static bool is_letter(uint8_t c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c >= 0x80;
}

/* 1 to 12, or 0. */
static uint32_t month_take(struct tl_bytes *text)
{
    static const char *const months[] = {"jan|january|januar|janv|ene",
                                         "feb|february|februar|fevr",
                                         "mar|march|marz|mrz|mars",
                                         "apr|april|avr|abr",
                                         "may|mai",
                                         "jun|june|juni|juin",
                                         "jul|july|juli|juil",
                                         "aug|august|aout|ago",
                                         "sep|sept|september",
                                         "oct|october|okt|oktober",
                                         "nov|november",
                                         "dec|december|dez|dezember|dic"};
    struct tl_bytes word = tl_bytes(text->ptr, 0);

    while (word.len < text->len && is_letter(text->ptr[word.len]))
        word.len++;
    *text = tl_bytes(text->ptr + word.len, text->len - word.len);
    for (uint32_t i = 0; i < 12 && word.len >= 3 && word.len <= 9; i++)
        if (tl_name_only_words(word, months[i]))
            return i + 1u;
    return 0;
}

static void gap_take(struct tl_bytes *text)
{
    while (text->len > 0 && tl_is_one_of(text->ptr[0], " ,.-/"))
        *text = tl_bytes(text->ptr + 1, text->len - 1u);
}

/* 30 November 2026, 30-NOV-26, Nov. 30, 2026: as day, month and year. */
static bool day_worded(struct tl_bytes text, struct tl_date_digits *day)
{
    *day = (struct tl_date_digits){0};
    if (text.len < 7 || !(tl_is_digit(text.ptr[text.len - 1u]) || memchr(text.ptr, ':', text.len)))
        return false;
    day->digits[0] = number_take(&text, &day->number[0], 2);
    gap_take(&text);
    day->number[1] = month_take(&text);
    gap_take(&text);
    if (day->digits[0] == 0) {
        day->digits[0] = number_take(&text, &day->number[0], 2);
        if (text.len == 0 || tl_is_digit(text.ptr[0]))
            return false;
        gap_take(&text);
    }
    day->digits[2] = number_take(&text, &day->number[2], 4);
    return (day->digits[2] == 2 || day->digits[2] == 4) && day_fits(day) &&
           (text.len == 0 || tl_is_one_of(text.ptr[0], " ,"));
}

static int32_t day_of(uint32_t year, uint32_t month, uint32_t day)
{
    const uint32_t century = year >= 100 ? 0u : year < 70 ? 2000u : 1900u;
    int32_t date;

    if (month > 12)
        return TL_DATE_NONE;
    date = tl_date_from_civil(
        (struct tl_civil){(int32_t)(century + year), (int32_t)month, (int32_t)day});
    return tl_date_to_civil(date).day == (int32_t)day ? date : TL_DATE_NONE;
}

struct tl_date_readings tl_date_readings_of(struct tl_bytes text)
{
    struct tl_date_digits day;
    const uint32_t *n = day.number;
    const bool in_digits = tl_date_digits_read(text, &day);
    int32_t date = TL_DATE_NONE;

    if (in_digits && day.digits[0] != 4)
        return (struct tl_date_readings){.day_first = day_of(n[2], n[1], n[0]),
                                         .month_first = day_of(n[2], n[0], n[1]),
                                         .dotted = day.mark == '.'};
    if (in_digits)
        date = day_of(n[0], n[1], n[2]);
    else if (day_worded(text, &day))
        date = day_of(n[2], n[1], n[0]);
    return (struct tl_date_readings){.day_first = date, .month_first = date};
}

struct tl_date_readings tl_date_readings_by_custom(struct tl_bytes text)
{
    struct tl_date_readings readings = tl_date_readings_of(text);

    if (readings.dotted && readings.day_first != TL_DATE_NONE)
        readings.month_first = TL_DATE_NONE;
    return readings;
}

bool tl_is_date(struct tl_bytes text)
{
    const struct tl_date_readings readings = tl_date_readings_of(text);

    return readings.day_first != TL_DATE_NONE || readings.month_first != TL_DATE_NONE;
}

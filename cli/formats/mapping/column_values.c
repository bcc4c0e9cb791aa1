/* Counting what the values of a column look like. */
#include "column_values.h"

#include "base/ascii.h"
#include "base/currency.h"
#include "base/date_read.h"
#include "base/decimal.h"
#include "base/fnv.h"
#include "base/words.h"

#include <stdio.h>
#include <string.h>

/* ---- days ---- */

struct day {
    uint32_t number[3];
    size_t digits[3];
    char mark;
    char tail;
};

static size_t number_take(struct tl_bytes *text, uint32_t *number, size_t most)
{
    size_t n = 0;

    *number = 0;
    while (n < most && n < text->len && tl_is_digit(text->ptr[n]))
        *number = *number * 10u + (uint32_t)(text->ptr[n++] - '0');
    *text = tl_bytes(text->ptr + n, text->len - n);
    return n;
}

static bool day_fits(const struct day *day)
{
    const uint32_t *n = day->number;
    uint32_t year = day->digits[0] == 4 ? n[0] : n[2];
    uint32_t one = day->digits[0] == 4 ? n[1] : n[0];
    uint32_t other = day->digits[0] == 4 ? n[2] : n[1];

    return one >= 1 && other >= 1 && one <= 31 && other <= 31 && (one <= 12 || other <= 12) &&
           (year < 100 || (year >= 1900 && year < 2200));
}

/* 20261130 */
static bool day_unmarked(struct tl_bytes text, struct day *day)
{
    *day = (struct day){.digits = {4, 2, 2}};
    return text.len == 8 && number_take(&text, &day->number[0], 4) == 4 &&
           number_take(&text, &day->number[1], 2) == 2 &&
           number_take(&text, &day->number[2], 2) == 2 && day->number[1] <= 12 && day_fits(day);
}

static bool day_read(struct tl_bytes text, struct day *day)
{
    if (day_unmarked(text, day))
        return true;
    *day = (struct day){0};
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

static bool named_add(struct tl_day_shapes *shapes, struct tl_bytes text)
{
    bool is_one = false;

    for (size_t i = 0; i < TL_DATE_FORMATS; i++) {
        int32_t day;
        bool fits = tl_date_formats[i].month_name &&
                    tl_date_read(text, tl_date_formats[i].format, &day) == TL_OK;

        shapes->named[i] += fits ? 1u : 0u;
        is_one = is_one || fits;
    }
    return is_one;
}

static bool day_add(struct tl_day_shapes *shapes, struct tl_bytes text)
{
    struct day day;
    size_t one;

    if (!day_read(text, &day)) {
        if (!named_add(shapes, text))
            return false;
        shapes->count++;
        return true;
    }
    one = day.digits[0] == 4 ? 1 : 0;
    shapes->mixed =
        shapes->mixed ||
        (shapes->count > 0 && (day.mark != shapes->mark || shapes->year_first != (one == 1)));
    shapes->mark = day.mark;
    shapes->year_first = one == 1;
    shapes->short_year = shapes->short_year || (one == 0 && day.digits[2] == 2);
    shapes->short_number =
        shapes->short_number || day.digits[one] == 1 || day.digits[one + 1u] == 1;
    shapes->tail = day.tail != 0 ? day.tail : shapes->tail;
    shapes->first = day.number[one] > shapes->first ? day.number[one] : shapes->first;
    shapes->second = day.number[one + 1u] > shapes->second ? day.number[one + 1u] : shapes->second;
    shapes->count++;
    return true;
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
static bool day_worded(struct tl_bytes text, struct day *day)
{
    *day = (struct day){0};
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
    char text[40];
    int32_t days;

    year += year >= 100 ? 0u : year < 70 ? 2000u : 1900u;
    (void)snprintf(text, sizeof text, "%04u-%02u-%02u", year, month, day);
    return tl_date_read(tl_bytes_str(text), "%Y-%m-%d", &days) == TL_OK ? days : TL_DATE_NONE;
}

bool tl_value_day(struct tl_bytes text, struct tl_day_readings *out)
{
    struct day day;
    const uint32_t *n = day.number;
    bool in_digits = day_read(text, &day);

    *out = (struct tl_day_readings){TL_DATE_NONE, TL_DATE_NONE};
    if (!in_digits && !day_worded(text, &day))
        return false;
    out->day_first = day.digits[0] == 4 ? day_of(n[0], n[1], n[2]) : day_of(n[2], n[1], n[0]);
    if (!in_digits || day.digits[0] == 4)
        out->month_first = out->day_first;
    else if (day.mark != '.' || out->day_first == TL_DATE_NONE)
        out->month_first = day_of(n[2], n[0], n[1]);
    return out->day_first != TL_DATE_NONE || out->month_first != TL_DATE_NONE;
}

/* ---- amounts ---- */

static enum tl_status read_by(struct tl_bytes text, char point, int64_t *out)
{
    const struct tl_decimal_style style = {.point = point, .group = TL_GROUP_ANY, .exponent = 4};

    return tl_decimal_parse(text, &style, out);
}

static void sign_keep(struct tl_column_values *values, struct tl_bytes text)
{
    while (text.len > 0 && values->sign[0] == '\0') {
        const uint8_t *at = text.ptr;

        if (tl_word_letter(tl_word_next(&text)) == TL_LETTER_MONEY &&
            (size_t)(text.ptr - at) < sizeof values->sign)
            (void)memcpy(values->sign, at, (size_t)(text.ptr - at));
    }
}

static bool number_add(struct tl_column_values *values, struct tl_bytes text)
{
    int64_t point = 0;
    int64_t comma = 0;
    enum tl_status by_point = read_by(text, '.', &point);
    enum tl_status by_comma = read_by(text, ',', &comma);

    if (by_point == TL_ERR_ENCODING && by_comma == TL_ERR_ENCODING)
        return false;
    values->numbers++;
    values->by_point += by_comma == TL_ERR_ENCODING ? 1u : 0u;
    values->by_comma += by_point == TL_ERR_ENCODING ? 1u : 0u;
    if (by_point != TL_ERR_ENCODING && by_comma != TL_ERR_ENCODING && point != comma)
        values->either++;
    if (memchr(text.ptr, '.', text.len) != NULL || memchr(text.ptr, ',', text.len) != NULL)
        values->decimals++;
    values->negative += (by_point == TL_OK ? point : comma) < 0 ? 1u : 0u;
    values->above_zero[0] += point > 0 ? (uint64_t)point : 0u;
    values->above_zero[1] += comma > 0 ? (uint64_t)comma : 0u;
    sign_keep(values, text);
    return true;
}

/* ---- texts ---- */

/* Two letters, two digits, and 11 to 30 more of either; blanks between groups. */
static bool is_iban(struct tl_bytes text)
{
    size_t len = 0;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.ptr[i];
        bool capital = c >= 'A' && c <= 'Z';

        if (c == ' ')
            continue;
        if (len < 2 ? !capital : len < 4 ? !tl_is_digit(c) : !capital && !tl_is_digit(c))
            return false;
        len++;
    }
    return len >= 15 && len <= 34;
}

static bool is_phone(struct tl_bytes text)
{
    size_t digits = 0;

    for (size_t i = 0; i < text.len; i++) {
        if (tl_is_digit(text.ptr[i]))
            digits++;
        else if (!tl_is_one_of(text.ptr[i], " +-/()."))
            return false;
    }
    return digits >= 6 && digits <= 15;
}

/* The short name of a state or province. */
static bool is_pair(struct tl_bytes text)
{
    return text.len == 2 && text.ptr[0] >= 'A' && text.ptr[0] <= 'Z' && text.ptr[1] >= 'A' &&
           text.ptr[1] <= 'Z';
}

static void currency_add(struct tl_column_values *values, struct tl_bytes text)
{
    char code[4] = {0};

    if (text.len != 3)
        return;
    (void)memcpy(code, text.ptr, 3);
    if (tl_currency_find(tl_bytes_str(code)) == NULL)
        return;
    values->currencies++;
    if (values->code[0] == '\0')
        (void)memcpy(values->code, code, sizeof code);
}

static void text_add(struct tl_column_values *values, struct tl_bytes text)
{
    size_t blanks = 0;
    size_t digits = 0;
    size_t letters = 0;

    for (struct tl_bytes rest = text; rest.len > 0;) {
        enum tl_letter_kind letter = tl_word_letter(tl_word_next(&rest));

        blanks += letter == TL_LETTER_BLANK ? 1u : 0u;
        digits += letter == TL_LETTER_DIGIT ? 1u : 0u;
        letters += letter == TL_LETTER_CAPITAL || letter == TL_LETTER_SMALL ||
                   letter == TL_LETTER_CASELESS;
    }
    values->tokens += blanks == 0 && text.len <= 64 ? 1u : 0u;
    values->codes += blanks <= 1 && digits > 0 && text.len <= 40 ? 1u : 0u;
    values->letters += letters > 1 ? 1u : 0u;
    currency_add(values, text);
    values->emails += memchr(text.ptr, '@', text.len) != NULL && blanks == 0 ? 1u : 0u;
    values->ibans += is_iban(text) ? 1u : 0u;
    values->phones += is_phone(text) ? 1u : 0u;
    values->pairs += is_pair(text) ? 1u : 0u;
}

static void kind_add(struct tl_column_values *values, struct tl_bytes text)
{
    uint64_t hash;

    if (values->kinds == TL_VALUES_KEPT)
        return;
    hash = tl_fnv(TL_FNV_START, text);
    values->looked++;
    for (size_t i = 0; i < values->kinds; i++)
        if (values->kept[i] == hash)
            return;
    values->kept[values->kinds++] = hash;
}

void tl_values_add(struct tl_column_values *values, struct tl_bytes text)
{
    text = tl_trimmed(text, TL_WHITESPACE, TL_WHITESPACE);
    if (text.len == 0)
        return;
    values->filled++;
    if (!day_add(&values->day, text))
        (void)number_add(values, text);
    text_add(values, text);
    kind_add(values, text);
}

bool tl_value_plain(struct tl_bytes text)
{
    struct tl_column_values values = {0};

    text = tl_trimmed(text, TL_WHITESPACE, TL_WHITESPACE);
    return text.len > 0 && (day_add(&values.day, text) || number_add(&values, text));
}

/* ---- what they can be ---- */

static bool most(size_t part, size_t whole)
{
    return whole > 0 && part * 10u >= whole * 9u;
}

/* An own account, a company's code: the same in every row. */
static bool is_constant(const struct tl_column_values *v, size_t rows)
{
    return rows >= 3 && v->kinds == 1 && v->filled >= 3;
}

bool tl_values_may_be_name_part(const struct tl_column_values *v)
{
    return (v->numbers + v->day.count + v->emails) * 2u <= v->filled;
}

bool tl_values_fit(const struct tl_column_values *v, enum tl_list_role role, size_t rows)
{
    bool text = !most(v->day.count, v->filled) && v->letters * 2u >= v->filled && v->filled > 0;

    switch (role) {
    case TL_LIST_ISSUED_ON:
    case TL_LIST_DUE_ON:
    case TL_LIST_VALUE_ON:
        return most(v->day.count, v->filled);
    case TL_LIST_REMINDED_ON:
        return v->filled > 0 && most(v->day.count, v->filled);
    case TL_LIST_REMINDER_LEVEL:
        return v->filled > 0 && most(v->numbers, v->filled) && v->decimals == 0;
    case TL_LIST_PAID_AMOUNT:
        return v->filled > 0 && most(v->numbers, v->filled);
    case TL_LIST_AMOUNT:
    case TL_LIST_OPEN_AMOUNT:
    case TL_LIST_BALANCE:
    case TL_LIST_DEBIT:
    case TL_LIST_CREDIT:
        return most(v->numbers, v->filled);
    case TL_LIST_REFERENCE:
        return most(v->filled, rows) && most(v->codes, v->filled) && v->day.count == 0 &&
               v->emails == 0 && !is_constant(v, rows);
    case TL_LIST_CUSTOMER_NUMBER:
        return most(v->tokens, v->filled) && v->day.count == 0 && v->emails == 0 &&
               !is_constant(v, rows);
    case TL_LIST_CUSTOMER_NAME:
        return text && v->emails == 0 && !is_constant(v, rows);
    case TL_LIST_CURRENCY:
        return v->currencies > 0 && v->decimals == 0;
    case TL_LIST_TEXT:
    case TL_LIST_STREET:
    case TL_LIST_CITY:
        return text && v->emails == 0;
    case TL_LIST_STATE:
        return most(v->pairs, v->filled);
    case TL_LIST_IBAN:
        return v->ibans * 2u >= v->filled && v->filled > 0 && !is_constant(v, rows);
    case TL_LIST_EMAIL:
        return v->emails * 2u >= v->filled && v->filled > 0;
    case TL_LIST_PHONE:
        return v->phones * 2u >= v->filled && v->filled > 0;
    case TL_LIST_POSTCODE:
        return v->filled > 0 && v->day.count == 0 && v->emails == 0;
    case TL_LIST_LINE_AMOUNT:
        return most(v->numbers, v->filled);
    case TL_LIST_AGE:
        return v->decimals == 0 && v->day.count == 0;
    case TL_LIST_KIND:
    case TL_LIST_STATUS:
    case TL_LIST_PAYMENT_STATUS:
    case TL_LIST_SIDE:
    case TL_LIST_COUNTRY:
        return v->day.count == 0 && v->numbers * 2u <= v->filled;
    case TL_LIST_CLEARED:
    case TL_LIST_APPLIES_TO:
        return v->decimals == 0;
    case TL_LIST_LINE_DETAIL:
    case TL_LIST_STREET_2:
        return true;
    case TL_LIST_ALL_ROLES:
        break;
    }
    return false;
}

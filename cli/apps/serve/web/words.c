/* Writes numbers, amounts and dates for pages. */
#include "words.h"

#include "base/currency.h"
#include "base/date_read.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/money_text.h"
#include "base/today.h"
#include "result/emit.h"
#include "tl/reg_f.h"

#include "tl/entry.h"

#include <glib.h>
#include <stdarg.h>

/* ---- text ---- */

struct tl_json *tl_say(const char *format, ...)
{
    va_list values;

    va_start(values, format);
    TL_SCOPED char *text = tl_text_print_list(format, values);
    va_end(values);
    return tl_json_str(text);
}

struct tl_json *tl_say_sentence(const char *text)
{
    if (text[0] == '\0')
        return tl_json_str("");
    return tl_say("%c%s%s", g_ascii_toupper(text[0]), text + 1,
                  strchr(".?!", text[strlen(text) - 1u]) != NULL ? "" : ".");
}

struct tl_json *tl_say_label(const char *word)
{
    struct tl_json *label;
    char *text;

    if (word == NULL)
        return NULL;
    text = tl_mem_copy(word, strlen(word));
    text[0] = (char)g_ascii_toupper(text[0]);
    for (char *at = strchr(text, '_'); at != NULL; at = strchr(at, '_'))
        *at = ' ';
    label = tl_json_str(text);
    tl_mem_free(text);
    return label;
}

/* ---- numbers ---- */

static const char *grouped(char out[TL_MONEY_TEXT], int64_t number)
{
    char digits[24];

    TL_FORMAT(digits, "%" PRId64, number);
    tl_money_digits(out, digits, &(struct tl_currency){.decimals = 0}, TL_MONEY_GROUPED);
    return out;
}

struct tl_json *tl_say_number(int64_t number)
{
    char text[TL_MONEY_TEXT];

    return tl_json_str(grouped(text, number));
}

struct tl_json *tl_say_count(int64_t number, const char *one, const char *many)
{
    char text[TL_MONEY_TEXT];

    return tl_say("%s %s", grouped(text, number), number == 1 ? one : many);
}

struct tl_json *tl_say_rate(int64_t basis_points)
{
    const int64_t tenths = basis_points / 10 + basis_points % 10 / 5;
    const int64_t size = tenths < 0 ? -tenths : tenths;
    char text[TL_MONEY_TEXT];

    return tl_say("%s%s.%d%%", tenths < 0 ? "−" : "", grouped(text, size / 10), (int)(size % 10));
}

static struct tl_json *money_of(const char *minor, const struct tl_currency *currency)
{
    const bool dollars = currency != NULL && currency->number == TL_USD;
    const bool below = minor[0] == '-';
    char text[TL_MONEY_TEXT];

    tl_money_digits(text, minor + below, currency, dollars ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    return tl_say("%s%s%s", below ? "−" : "", dollars ? "$" : "", text);
}

struct tl_json *tl_say_money(int64_t minor, int64_t currency)
{
    char digits[24];

    TL_FORMAT(digits, "%" PRId64, minor);
    return money_of(digits, tl_currency_numbered(currency));
}

struct tl_json *tl_say_amount(const struct tl_json *minor, const struct tl_json *currency)
{
    char room[TL_CELL_WORDS];
    char code[TL_CELL_WORDS];
    const char *digits = tl_cell_raw(room, minor);
    const struct tl_currency *found = NULL;
    int64_t number;

    if (tl_json_number(currency, &number))
        found = tl_currency_numbered(number);
    else if (currency != NULL)
        found = tl_currency_find(tl_bytes_str(tl_cell_raw(code, currency)));
    return digits[0] != '\0' ? money_of(digits, found) : NULL;
}

/* ---- dates ---- */

struct tl_json *tl_say_day(int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    if (civil.year == tl_date_to_civil(tl_today()).year)
        return tl_say("%.3s %d", tl_month_name(civil.month), (int)civil.day);
    return tl_say("%.3s %d, %d", tl_month_name(civil.month), (int)civil.day, (int)civil.year);
}

struct tl_json *tl_say_weekday(int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    return tl_say("%s, %s %d", tl_weekday_name(tl_weekday(day)), tl_month_name(civil.month),
                  (int)civil.day);
}

struct tl_json *tl_say_minute(int32_t minute)
{
    const int32_t hour = minute / 60 % 24;

    return tl_say("%d:%02d %s", (hour + 11) % 12 + 1, minute % 60, hour < 12 ? "am" : "pm");
}

struct tl_json *tl_say_clock(int64_t time_s)
{
    const struct tl_moment moment = tl_moment_of(time_s, tl_local_offset_min(time_s));

    return tl_say_minute(tl_moment_minute(&moment));
}

struct tl_json *tl_say_time(int64_t time_s)
{
    const int32_t date = tl_moment_of(time_s, tl_local_offset_min(time_s)).date;
    struct tl_json *day = date == tl_today() ? tl_json_str("Today") : tl_say_day(date);
    struct tl_json *clock = tl_say_clock(time_s);
    struct tl_json *both = tl_say("%s, %s", tl_json_chars(day), tl_json_chars(clock));

    tl_json_free(day);
    tl_json_free(clock);
    return both;
}

struct tl_json *tl_say_date(const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    struct tl_moment moment;
    char first[16];
    int32_t day;

    if (text == NULL)
        return NULL;
    if (tl_date_parse(tl_bytes_str(text), &day))
        return tl_say_day(day);
    if (tl_moment_read(tl_bytes_str(text), &moment) == TL_OK)
        return tl_say_time(moment.time_s);
    TL_FORMAT(first, "%.8s-01", text);
    if (tl_date_parse(tl_bytes_str(first), &day))
        return tl_say("%.3s %.4s", tl_month_name(tl_date_to_civil(day).month), text);
    return tl_json_str(text);
}

struct tl_json *tl_say_row_amount(const struct tl_json *row, const char *key)
{
    return tl_say_amount(tl_json_get(row, key), tl_json_get(row, "currency"));
}

void tl_say_choice(struct tl_json *choices, const char *value, const char *label)
{
    tl_json_add(choices, TL_OBJECT(TL_STR("value", value), TL_STR("label", label)));
}

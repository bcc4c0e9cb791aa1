/* words.h -- values as people read them on a page.
 *
 * Each gives the caller a text for a template's tree.  One that takes a value of a row gives NULL
 * if that is missing, and tl_json_set then sets nothing.  Times are on this machine's clock. */
#ifndef TL_SERVE_WORDS_H
#define TL_SERVE_WORDS_H

#include "tl/json.h"

struct tl_json *tl_say(const char *format, ...) TL_PRINTF(1, 2);
/* With a capital and a period, as the library's messages lack them. */
struct tl_json *tl_say_sentence(const char *text);
/* "charged_off" becomes "Charged off".  NULL gives NULL. */
struct tl_json *tl_say_label(const char *word);

/* 12,345 */
struct tl_json *tl_say_number(int64_t number);
/* 1 day, 1,200 days */
struct tl_json *tl_say_count(int64_t number, const char *one, const char *many);
/* 12.5% of basis points, rounded half away from zero. */
struct tl_json *tl_say_rate(int64_t basis_points);

/* $1,248.00, or 1,248.00 EUR.  `currency` is the ISO 4217 number. */
struct tl_json *tl_say_money(int64_t minor, int64_t currency);
/* Of a row's values: minor units as a number or digits, and a currency in any of its forms. */
struct tl_json *tl_say_amount(const struct tl_json *minor, const struct tl_json *currency);

/* Mar 9, or in another year Mar 9, 2026.  `day` counts from 1970-01-01. */
struct tl_json *tl_say_day(int32_t day);
/* Tuesday, March 9 */
struct tl_json *tl_say_weekday(int32_t day);
/* 10:58 am, of a minute of the day and of a Unix time. */
struct tl_json *tl_say_minute(int32_t minute);
struct tl_json *tl_say_clock(int64_t time_s);
/* Today, 9:47 am; or Mar 4, 5:20 pm */
struct tl_json *tl_say_time(int64_t time_s);
/* Of a row's 2027-03-09, 2027-03 or 2027-03-09T09:47-05:00.  Other text stays as it is. */
struct tl_json *tl_say_date(const struct tl_json *text);
/* A row's amount in the row's currency; NULL without one. */
struct tl_json *tl_say_row_amount(const struct tl_json *row, const char *key);
/* Adds a choice to those of a form's field. */
void tl_say_choice(struct tl_json *choices, const char *value, const char *label);

#endif

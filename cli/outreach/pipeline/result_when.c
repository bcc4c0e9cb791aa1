/* Tries the usual forms of days and times, and takes what has one meaning. */
#include "result_when.h"

#define SHOWN(text) (int)((text).len < 40 ? (text).len : 40), (const char *)(text).ptr

/* Other failures have the same field, so this one is known by its address. */
static const char two_dates[] = "date_order";

bool tl_result_has_two_dates(const struct tl_why *why)
{
    return why->field == two_dates;
}

static enum tl_status add_day(struct tl_result_when *when, struct tl_bytes text,
                              enum tl_results_order order, struct tl_why *why)
{
    const struct tl_date_readings date = tl_date_readings_of(text);
    int32_t found = order == TL_RESULTS_ORDER_MDY ? date.month_first : date.day_first;

    /* Without a stated order, a short year may come first, and dots put the day first. */
    if (order == TL_RESULTS_ORDER_UNKNOWN && date.short_year) {
        found = TL_DATE_NONE;
    } else if (order == TL_RESULTS_ORDER_UNKNOWN && !date.dotted) {
        if (tl_date_clue(date) == TL_CLUE_AMBIGUOUS)
            return tl_why_field(why, TL_ERR_ENCODING, two_dates,
                                "\"%.*s\" can be read as two different dates", SHOWN(text));
        found = found != TL_DATE_NONE ? found : date.month_first;
    }
    if (found == TL_DATE_NONE || strchr(date.format, '*') != NULL)
        return tl_why_field(why, TL_ERR_ENCODING, "date_order",
                            "\"%.*s\" is not a valid date or time: write 2025-06-02 and 14:30",
                            SHOWN(text));
    if (when->date != TL_DATE_NONE && when->date != found)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%.*s\" does not match the row's date",
                          SHOWN(text));
    when->date = found;
    return TL_OK;
}

static bool read_time(struct tl_bytes text, struct tl_clock_time *time)
{
    static const char *const formats[] = {"%-H:%M",       "%-H:%M:%S", "%-H:%M %p",
                                          "%-H:%M:%S %p", "%-H:%M%p",  "%-H:%M:%S%p"};

    for (size_t i = 0; i < TL_COUNT(formats); i++)
        if (tl_time_read(text, formats[i], time) == TL_OK)
            return true;
    return false;
}

static enum tl_status add_time(struct tl_result_when *when, struct tl_bytes text, bool dated,
                               struct tl_why *why)
{
    struct tl_clock_time time;

    if (!read_time(text, &time))
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "\"%.*s\" is not a valid time: write 14:30 or 2:30 PM, in the consumer's time zone",
            SHOWN(text));
    if (dated && time.hour + time.minute + time.second == 0)
        return TL_OK; /* how databases write a day alone */
    if (when->timed && (when->time.hour != time.hour || when->time.minute != time.minute))
        return tl_why_set(why, TL_ERR_ENCODING,
                          "\"%.*s\" does not match the time in the row's date", SHOWN(text));
    when->timed = true;
    when->time = time;
    return TL_OK;
}

/* Where the digits before the first colon begin; the end, where there is none. */
static size_t time_at(struct tl_bytes text)
{
    const uint8_t *colon = text.len > 0 ? memchr(text.ptr, ':', text.len) : NULL;
    size_t at = colon != NULL ? (size_t)(colon - text.ptr) : text.len;

    while (colon != NULL && at > 0 && text.ptr[at - 1u] >= '0' && text.ptr[at - 1u] <= '9')
        at--;
    return at;
}

/* A workbook keeps a time alone on the day from which it counts. */
static bool is_day_zero(struct tl_bytes day)
{
    return tl_bytes_eq(day, tl_bytes_str("1899-12-31")) ||
           tl_bytes_eq(day, tl_bytes_str("1904-01-01"));
}

/* The text before the time, or all of it. */
static struct tl_bytes day_part(struct tl_bytes text)
{
    struct tl_bytes day = tl_bytes(text.ptr, time_at(text));
    const bool timed = day.len < text.len;

    while (timed && day.len > 0 && strchr(" ,T", day.ptr[day.len - 1u]) != NULL)
        day.len--;
    return day;
}

enum tl_status tl_result_when_add(struct tl_result_when *when, struct tl_bytes text,
                                  enum tl_results_order order, struct tl_why *why)
{
    const size_t at = time_at(text);
    const struct tl_bytes day = day_part(text);
    const bool timed = at < text.len;
    enum tl_status status = TL_OK;

    if (day.len > 0 && !(timed && is_day_zero(day)))
        status = add_day(when, day, order, why);
    if (status == TL_OK && timed)
        status = add_time(when, tl_bytes(text.ptr + at, text.len - at), day.len > 0, why);
    return status;
}

/* Without a stated order, dotted dates are the only ambiguous ones that are read. */
void tl_result_dates_add(struct tl_notation *dates, struct tl_bytes text, size_t line,
                         enum tl_results_order order)
{
    const struct tl_bytes day = day_part(text);
    const struct tl_date_readings readings = tl_date_readings_of(day);

    if (order != TL_RESULTS_ORDER_UNKNOWN || readings.dotted)
        tl_notation_add(dates, tl_date_clue(readings), day, line);
}

enum tl_status tl_result_dates_check(const struct tl_notation *dates, enum tl_results_order order,
                                     struct tl_why *why)
{
    const enum tl_status status = tl_notation_check_order(
        dates, order == TL_RESULTS_ORDER_MDY ? TL_CLUE_MONTH_FIRST : TL_CLUE_DAY_FIRST, why);

    if (status != TL_OK)
        why->field = "date_order";
    return status;
}

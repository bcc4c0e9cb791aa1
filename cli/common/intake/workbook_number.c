/* Numbers and dates of cells, as text.  Excel keeps both as binary fractions. */
#include "private.h"

#include "base/date_read.h"

#include "tl/basics.h"

#include <math.h>

#define DAYS_TO_1970_FROM_1900 25569
#define DAYS_TO_1970_FROM_1904 24107
#define SERIAL_MAX             2958466.0 /* the year 10000 */

/* As many digits as Excel has, none of those that binary fractions add: 19.99 is stored as
 * 19.989999999999998. */
static void number_write(char out[TL_BOOK_NUMBER_MAX], double value, char point)
{
    char *at;

    /* A difference loses leading digits and keeps the error: 1234.56 - 1200 is 34.5599999999999. */
    if (snprintf(out, TL_BOOK_NUMBER_MAX, "%.15g", value) >= 13 && fabs(value) < 1e9 &&
        fabs(value - round(value * 1e4) / 1e4) < 2e-7)
        TL_FORMAT_INTO(out, TL_BOOK_NUMBER_MAX, "%.15g", round(value * 1e4) / 1e4 + 0.0);
    if (strchr(out, 'e') != NULL && fabs(value) < 1.0) {
        TL_FORMAT_INTO(out, TL_BOOK_NUMBER_MAX, "%.20f", value);
        for (at = out + strlen(out); at[-1] == '0'; at--)
            at[-1] = '\0';
    }
    at = strchr(out, 'e');
    if (at != NULL)
        *at = 'E';
    at = strchr(out, '.');
    if (at != NULL && point != '\0')
        *at = point;
}

/* One field of a date format; *len says how much of the format it was. */
static int field_write(char *out, size_t cap, const char *format, const char day[TL_DATE_TEXT],
                       int32_t second)
{
    int month = (day[5] - '0') * 10 + day[6] - '0';

    switch (format[0]) {
    case 'Y':
        return snprintf(out, cap, "%.4s", day);
    case 'y':
        return snprintf(out, cap, "%.2s", day + 2);
    case 'm':
        return snprintf(out, cap, "%.2s", day + 5);
    case 'd':
        return snprintf(out, cap, "%.2s", day + 8);
    case 'b':
        return snprintf(out, cap, "%.3s", tl_month_name(month));
    case 'H':
        return snprintf(out, cap, "%02d", (int)(second / 3600));
    case 'I':
        return snprintf(out, cap, "%02d", (int)((second / 3600 + 11) % 12 + 1));
    case 'p':
        return snprintf(out, cap, second < TL_DAY_S / 2 ? "AM" : "PM");
    case 'M':
        return snprintf(out, cap, "%02d", (int)(second / 60 % 60));
    case 'S':
        return snprintf(out, cap, "%02d", (int)(second % 60));
    case 'z':
        return snprintf(out, cap, "+0000");
    case '%':
        return snprintf(out, cap, "%%");
    default: /* %* and whatever else lets any text stand there */
        return 0;
    }
}

static void date_write(char out[TL_BOOK_NUMBER_MAX], const char *format,
                       const char day[TL_DATE_TEXT], int32_t second)
{
    const bool halves = strstr(format, "%p") != NULL;
    size_t at = 0;

    out[0] = '\0';
    for (; *format != '\0' && at + 8 < TL_BOOK_NUMBER_MAX; format++) {
        if (*format != '%') {
            out[at++] = *format;
            out[at] = '\0';
            continue;
        }
        format += format[1] == '-' ? 2 : 1;
        if (*format == '\0')
            return;
        at += (size_t)field_write(out + at, TL_BOOK_NUMBER_MAX - at,
                                  halves && *format == 'H' ? "I" : format, day, second);
    }
}

static void serial_write(char out[TL_BOOK_NUMBER_MAX], double value, bool since_1904,
                         const struct tl_book_style *style)
{
    double whole = floor(value);
    int32_t second = (int32_t)lround((value - whole) * TL_DAY_S);
    int32_t serial = (int32_t)whole + second / TL_DAY_S;
    /* Excel's year 1900 has a 29th of February, its serial 60. */
    int32_t days = since_1904 ? serial - DAYS_TO_1970_FROM_1904
                              : serial - DAYS_TO_1970_FROM_1900 + (serial < 60);
    const char *plain = second % TL_DAY_S == 0 ? "%Y-%m-%d" : "%Y-%m-%d %H:%M:%S";

    date_write(out, style->date_format != NULL ? style->date_format : plain, TL_DATE(days),
               second % TL_DAY_S);
}

void tl_workbook_number(char out[TL_BOOK_NUMBER_MAX], const char *value, bool date, bool since_1904,
                        const struct tl_book_style *style)
{
    char *end;
    double number = strtod(value, &end);

    if (*value == '\0' || *end != '\0' || !isfinite(number))
        tl_shorten(out, TL_BOOK_NUMBER_MAX, "%s", value); /* it is no number, cut or whole */
    else if (date && number >= 0 && number < SERIAL_MAX)
        serial_write(out, number, since_1904, style);
    else
        number_write(out, number, style->point);
}

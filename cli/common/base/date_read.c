/* Reads dates and times by a format, and finds the format of a date that has none stated. */
#include "date_read.h"

#include "ascii.h"
#include "latin.h"
#include "words.h"

#include <string.h>

/* ---- the calendar ---- */

static const struct {
    const char *name;
    const char *words; /* in lowercase and without accents, each between blanks */
} months[] = {{"January", " jan january januar janv ene enero "},
              {"February", " feb february februar fevr febrero "},
              {"March", " mar march marz mrz mars marzo "},
              {"April", " apr april avr abr abril "},
              {"May", " may mai mayo "},
              {"June", " jun june juni juin junio "},
              {"July", " jul july juli juil julio "},
              {"August", " aug august aout ago agosto "},
              {"September", " sep sept september septiembre setiembre "},
              {"October", " oct october okt oktober octubre "},
              {"November", " nov november noviembre "},
              {"December", " dec december dez dezember dic diciembre "}};

const char *tl_month_name(int32_t month)
{
    return months[month - 1].name;
}

const char *tl_weekday_name(size_t weekday)
{
    static const char *const names[] = {"Monday", "Tuesday",  "Wednesday", "Thursday",
                                        "Friday", "Saturday", "Sunday"};

    return names[weekday];
}

/* The month that a word names in English, German, French or Spanish, from 1; or 0. */
static int32_t month_named(struct tl_bytes word)
{
    char plain[16] = " ";
    size_t len = 1;

    while (word.len > 0 && len + 2u < sizeof plain) {
        const uint32_t c = tl_word_next(&word);

        if (tl_word_letter(c) != TL_LETTER_MARK)
            plain[len++] = c < 0x80 ? (char)(c | 0x20) : tl_latin_letter(c);
    }
    plain[len] = ' ';
    for (int32_t i = 0; i < 12 && word.len == 0 && strlen(plain) == len + 1u; i++)
        if (strstr(months[i].words, plain) != NULL)
            return i + 1;
    return 0;
}

/* A day exists when the calendar gives it back. */
static bool exists(struct tl_civil date)
{
    struct tl_civil back;

    if (date.year < 1 || date.month < 1 || date.month > 12 || date.day < 1 || date.day > 31)
        return false;
    back = tl_date_to_civil(tl_date_from_civil(date));
    return back.month == date.month && back.day == date.day;
}

int32_t tl_date_of(int64_t year, int64_t month, int64_t day)
{
    const struct tl_civil date = {(int32_t)year, (int32_t)month, (int32_t)day};

    return year >= 1900 && year <= 2199 && date.month == month && date.day == day && exists(date)
               ? tl_date_from_civil(date)
               : TL_DATE_NONE;
}

/* ---- by a format ---- */

struct scan {
    struct tl_bytes text;
    struct tl_civil date; /* year 0: none was read */
    struct tl_clock_time time;
    bool bad;
};

static int32_t scan_number(struct scan *s, size_t least, size_t most)
{
    int32_t value = 0;
    size_t n = 0;

    while (n < most && n < s->text.len && s->text.ptr[n] >= '0' && s->text.ptr[n] <= '9')
        value = value * 10 + (s->text.ptr[n++] - '0');
    if (n < least)
        s->bad = true;
    if (n > 0) /* an empty text may have no pointer */
        s->text = tl_bytes(s->text.ptr + n, s->text.len - n);
    return value;
}

static bool is_letter(uint8_t c)
{
    return ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c >= 0x80;
}

static int32_t scan_month_name(struct scan *s)
{
    size_t len = 0;
    int32_t month;

    while (len < s->text.len && is_letter(s->text.ptr[len]))
        len++;
    month = month_named(tl_bytes(s->text.ptr, len));
    if (month == 0)
        s->bad = true;
    else
        s->text = tl_bytes(s->text.ptr + len, s->text.len - len);
    return month;
}

/* Z, -05:00, -0500 or -05. */
static void scan_zone(struct scan *s)
{
    bool west = s->text.len > 0 && s->text.ptr[0] == '-';
    int32_t hours;
    int32_t minutes = 0;

    s->time.has_offset = true;
    if (s->text.len > 0 && s->text.ptr[0] == 'Z') {
        s->text = tl_bytes(s->text.ptr + 1, s->text.len - 1);
        return;
    }
    if (s->text.len == 0 || (s->text.ptr[0] != '+' && s->text.ptr[0] != '-')) {
        s->bad = true;
        return;
    }
    s->text = tl_bytes(s->text.ptr + 1, s->text.len - 1);
    hours = scan_number(s, 2, 2);
    if (s->text.len > 0 && s->text.ptr[0] == ':') {
        s->text = tl_bytes(s->text.ptr + 1, s->text.len - 1);
        minutes = scan_number(s, 2, 2);
    } else if (s->text.len > 0 && tl_is_digit(s->text.ptr[0])) {
        minutes = scan_number(s, 2, 2);
    }
    s->bad = s->bad || hours > 14 || minutes > 59;
    s->time.offset_min = 60 * hours + minutes;
    s->time.offset_min *= west ? -1 : 1;
}

/* AM or PM, which turns the hour before it. */
static void scan_half(struct scan *s)
{
    char half = (char)(s->text.len >= 2 ? s->text.ptr[0] | 0x20 : 0);

    if ((half != 'a' && half != 'p') || (s->text.ptr[1] | 0x20) != 'm' || s->time.hour > 12) {
        s->bad = true;
        return;
    }
    s->time.hour = s->time.hour % 12 + (half == 'p' ? 12 : 0);
    s->text = tl_bytes(s->text.ptr + 2, s->text.len - 2);
}

static void scan_directive(struct scan *s, char what, bool loose)
{
    size_t least = loose ? 1 : 2;

    if (what == 'Y')
        s->date.year = scan_number(s, 4, 4);
    else if (what == 'm')
        s->date.month = scan_number(s, least, 2);
    else if (what == 'd')
        s->date.day = scan_number(s, least, 2);
    else if (what == 'b')
        s->date.month = scan_month_name(s);
    else if (what == 'y') {
        int32_t two = scan_number(s, 2, 2);

        s->date.year = two < 70 ? 2000 + two : 1900 + two;
    } else if (what == 'H')
        s->time.hour = scan_number(s, least, 2);
    else if (what == 'M')
        s->time.minute = scan_number(s, least, 2);
    else if (what == 'S')
        s->time.second = scan_number(s, least, 2);
    else if (what == 'p')
        scan_half(s);
    else if (what == 'z')
        scan_zone(s);
    else if (what == '*')
        s->text.len = 0;
    else
        s->bad = true;
}

/* Reads the whole text by the whole format. */
static void scan_all(struct scan *s, const char *format)
{
    for (const char *f = format; *f != '\0' && !s->bad; f++) {
        if (*f == '%' && f[1] != '\0') {
            bool loose = f[1] == '-' && f[2] != '\0';

            f += loose ? 2 : 1;
            scan_directive(s, *f, loose);
        } else if (s->text.len > 0 && s->text.ptr[0] == (uint8_t)*f) {
            s->text = tl_bytes(s->text.ptr + 1, s->text.len - 1);
        } else {
            s->bad = true;
        }
    }
    s->bad = s->bad || s->text.len > 0;
}

enum tl_status tl_date_read(struct tl_bytes text, const char *format, int32_t *days)
{
    struct scan s = {.text = text};

    *days = 0;
    scan_all(&s, format);
    if (s.bad)
        return TL_ERR_ENCODING;
    if (!exists(s.date))
        return TL_ERR_RANGE;
    *days = tl_date_from_civil(s.date);
    return TL_OK;
}

bool tl_date_read_any(struct tl_bytes text, const char *const *formats, int32_t *days)
{
    for (; *formats != NULL; formats++)
        if (tl_date_read(text, *formats, days) == TL_OK)
            return true;
    return false;
}

enum tl_status tl_time_read(struct tl_bytes text, const char *format, struct tl_clock_time *out)
{
    struct scan s = {.text = text};

    scan_all(&s, format);
    *out = s.time;
    if (s.bad)
        return TL_ERR_ENCODING;
    return s.time.hour > 23 || s.time.minute > 59 || s.time.second > 59 ? TL_ERR_RANGE : TL_OK;
}

int64_t tl_header_time_s(struct tl_bytes text)
{
    const bool named = text.len > 5 && text.ptr[3] == ',';
    const struct tl_bytes rest = named ? tl_bytes(text.ptr + 5, text.len - 5u) : text;
    const char *format = rest.len > 0 && rest.ptr[rest.len - 1u] == 'T' ? "%-d %b %Y %H:%M:%S GMT"
                                                                        : "%-d %b %Y %H:%M:%S %z";
    struct tl_clock_time time;
    int32_t day;

    if (tl_date_read(rest, format, &day) != TL_OK || tl_time_read(rest, format, &time) != TL_OK)
        return 0;
    return (((int64_t)day * 24 + time.hour) * 60 + time.minute - time.offset_min) * 60 +
           time.second;
}

/* ---- without a stated format ---- */

bool tl_date_format_turn(char *format)
{
    bool day = false;
    bool month = false;

    for (char *at = strchr(format, '%'); at != NULL; at = strchr(at, '%')) {
        at += at[1] == '-' ? 2 : 1;
        day = day || *at == 'd';
        month = month || *at == 'm';
        if (*at == 'd' || *at == 'm')
            *at = *at == 'd' ? 'm' : 'd';
    }
    return day && month;
}

/* A number or a word of a date, and the signs behind it. */
struct part {
    size_t digits; /* 0: a word */
    char gap[4];
};

/* Takes the next part off the text.  The last one has no gap.  False: there is none. */
static bool part_take(struct part *part, struct tl_bytes *text, bool last)
{
    size_t len = 0;

    *part = (struct part){0};
    while (len < text->len && tl_is_digit(text->ptr[len]))
        part->digits = ++len;
    while (part->digits == 0 && len < text->len && is_letter(text->ptr[len]))
        len++;
    if (len == 0)
        return false;
    for (size_t i = 0; !last && i < 3 && len < text->len && tl_is_one_of(text->ptr[len], " ,.-/");
         i++)
        part->gap[i] = (char)text->ptr[len++];
    *text = tl_bytes(text->ptr + len, text->len - len);
    return true;
}

/* What follows a date must look like a time, or after a month's name like a further number. */
static bool may_follow_date(struct tl_bytes rest, bool worded)
{
    if (!worded)
        return tl_is_one_of(rest.ptr[0], " T") && rest.len >= 5;
    return tl_is_one_of(rest.ptr[0], " ,") &&
           (tl_is_digit(rest.ptr[rest.len - 1u]) || memchr(rest.ptr, ':', rest.len) != NULL);
}

/* Writes the format of a date in three parts, such as 2026-11-30, 30/11/26 14:30, 30-NOV-26 or
 * Nov. 30, 2026.  False: the text has another shape. */
static bool format_find(struct tl_date_readings *out, struct tl_bytes text)
{
    const char *field[3] = {"%-d", "%-m", "%Y"};
    char *end = out->format;
    struct part p[3];
    bool worded;

    if (!part_take(&p[0], &text, false) || !part_take(&p[1], &text, false) ||
        !part_take(&p[2], &text, true) || p[2].digits == 0)
        return false;
    worded = p[0].digits == 0 || p[1].digits == 0;
    if (!worded && (strlen(p[0].gap) != 1 || !tl_is_one_of((uint8_t)p[0].gap[0], "./-") ||
                    strcmp(p[0].gap, p[1].gap) != 0))
        return false;
    if (text.len > 0 && !may_follow_date(text, worded))
        return false;
    if (!worded && p[0].digits == 4) {
        field[0] = "%Y";
        field[2] = "%-d";
    } else {
        out->has_order = !worded;
        out->dotted = !worded && p[0].gap[0] == '.';
        out->short_year = p[2].digits == 2;
        field[2] = out->short_year ? "%y" : "%Y";
    }
    if (worded) {
        field[1] = "%-d";
        field[p[0].digits != 0] = "%b";
    }
    out->short_number = worded || p[0].digits == 1 || p[1].digits == 1 || p[2].digits == 1;
    for (size_t i = 0; i < 3; i++)
        end = stpcpy(stpcpy(end, field[i]), p[i].gap);
    if (text.len > 0)
        (void)memcpy(end, (const char[]){(char)text.ptr[0], '%', '*', '\0'}, 4);
    return true;
}

static int32_t reading_by(struct tl_bytes text, const char *format)
{
    int32_t day;

    return tl_date_read(text, format, &day) == TL_OK && day >= TL_DATE_MIN && day <= TL_DATE_MAX
               ? day
               : TL_DATE_NONE;
}

struct tl_date_readings tl_date_readings_of(struct tl_bytes text)
{
    struct tl_date_readings out = {.format = "%Y%m%d"};

    if (format_find(&out, text) || text.len == 8)
        out.day_first = out.month_first = reading_by(text, out.format);
    else
        out.day_first = out.month_first = TL_DATE_NONE;
    if (out.has_order) {
        struct tl_date_readings turned = out;

        (void)tl_date_format_turn(turned.format);
        out.month_first = reading_by(text, turned.format);
    }
    return out;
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

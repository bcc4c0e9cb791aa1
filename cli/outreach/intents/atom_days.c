/* Reads days, and the weeks and months that stand in for one. */
#include "private.h"

#include "base/ascii.h"

#include "tl/basics.h"
#include "tl/entry.h"
#include "tl/reg_f.h"

#define FRIDAY    4
#define NEAR_DAYS 90 /* within which a date in figures is likely meant */
#define NEXT      "next|proximo"
/* "The first" is no day before these. */
#define COUNTED                                                                                    \
    "pay*|pmt|pymt|one|instal*|<share>|part|week|month|check|time|thing|option|plan|invoice|"      \
    "notice|reminder|quarter|party|place|pago|cuota|abono|semana|mes|vez|<amount>"

/* ---- the calendar ---- */

static int32_t month_start(int32_t day, int32_t later)
{
    const struct tl_civil civil = tl_date_to_civil(day);
    const int32_t months = civil.year * 12 + civil.month - 1 + later;

    return tl_date_from_civil((struct tl_civil){months / 12, months % 12 + 1, 1});
}

int32_t tl_months_later(int32_t day, int32_t months)
{
    const int32_t same = month_start(day, months) + tl_date_to_civil(day).day - 1;
    const int32_t last = month_start(day, months + 1) - 1;

    return same < last ? same : last;
}

static int32_t day_in(int32_t start, int32_t number)
{
    return number >= 1 && start + number - 1 < month_start(start, 1) ? start + number - 1
                                                                     : TL_DATE_NONE;
}

static int32_t monday_of(int32_t day)
{
    return day - tl_weekday(day);
}

static bool exact(struct tl_atom *out, int32_t day)
{
    *out = (struct tl_atom){
        .kind = TL_ATOM_DAY, .on = day, .past_on = day, .unsure = day == TL_DATE_NONE};
    return true;
}

static bool window(struct tl_atom *out, int32_t from, int32_t until)
{
    *out = (struct tl_atom){.kind = TL_ATOM_WINDOW, .on = from, .past_on = from, .until_on = until};
    return true;
}

/* The nearest such day in a direction, from today on.  `month` is 0 for any. */
static int32_t nearest(int32_t today, int32_t month, int32_t number, int32_t step)
{
    for (int32_t i = 0; i <= 12; i++) {
        const int32_t start = month_start(today, i * step);
        const int32_t day = day_in(start, number);

        if (day != TL_DATE_NONE && (day - today) * step >= 0 &&
            (month == 0 || tl_date_to_civil(start).month == month))
            return day;
    }
    return TL_DATE_NONE;
}

static bool dated(struct tl_atom *out, int32_t today, struct tl_civil named)
{
    if (named.year != 0)
        return exact(out,
                     named.year < 1970
                         ? TL_DATE_NONE
                         : day_in(tl_date_from_civil((struct tl_civil){named.year, named.month, 1}),
                                  named.day));
    (void)exact(out, nearest(today, named.month, named.day, 1));
    out->past_on = nearest(today, named.month, named.day, -1);
    out->form = named.month == 0 ? TL_DAY_OF_MONTH : TL_DAY_EXACT;
    out->unsure |= named.month == 0 && out->on == today;
    return true;
}

/* ---- names ---- */

/* From 1; or 0. */
static int32_t take_month(struct tl_atom_cursor *c)
{
    static const char *const months[] = {"january|jan|enero",
                                         "february|feb|febrero",
                                         "march|marzo",
                                         "april|abril|abr",
                                         "may|mayo",
                                         "june|jun|junio",
                                         "july|jul|julio",
                                         "august|aug|agosto",
                                         "september|sep|sept|septiembre|setiembre",
                                         "october|oct|octubre",
                                         "november|nov|noviembre",
                                         "december|dec|diciembre|dic"};

    for (int32_t i = 0; i < 12; i++)
        if (tl_cursor_take(c, months[i]))
            return i + 1;
    return 0;
}

/* From 0 for Monday; or -1. */
static int32_t take_weekday(struct tl_atom_cursor *c)
{
    static const char *const days[] = {"monday|lunes",    "tuesday|martes", "wednesday|miercoles",
                                       "thursday|jueves", "friday|viernes", "saturday|sabado",
                                       "sunday|domingo"};

    for (int32_t i = 0; i < 7; i++)
        if (tl_cursor_take(c, days[i]))
            return i;
    return -1;
}

/* The first day of "April", "next month" or "este mes"; or TL_DATE_NONE. */
static int32_t take_which_month(struct tl_atom_cursor *c)
{
    int32_t month;

    if (tl_cursor_take(c, "the|el? " NEXT " month|mes") ||
        tl_cursor_take(c, "el? mes que viene|entra") || tl_cursor_take(c, "el? mes proximo"))
        return month_start(c->today, 1);
    if (tl_cursor_take(c, "this|este month|mes"))
        return month_start(c->today, 0);
    if (tl_cursor_take(c, "last month") || tl_cursor_take(c, "el? mes pasado"))
        return month_start(c->today, -1);
    month = take_month(c);
    return month == 0 ? TL_DATE_NONE
                      : month_start(c->today, (month - tl_date_to_civil(c->today).month + 12) % 12);
}

/* The Monday of "next week"; or TL_DATE_NONE. */
static int32_t take_which_week(struct tl_atom_cursor *c)
{
    const int32_t monday = monday_of(c->today);

    if (tl_cursor_take(c, "the? week after next"))
        return monday + 14;
    if (tl_cursor_take(c, "la? " NEXT " week|weeks|semana") ||
        tl_cursor_take(c, "la otra semana") || tl_cursor_take(c, "la? semana que viene|entra") ||
        tl_cursor_take(c, "la? semana proximo"))
        return monday + 7;
    if (tl_cursor_take(c, "this|esta week|weeks|semana"))
        return monday;
    return tl_cursor_take(c, "last week|weeks") || tl_cursor_take(c, "la? semana pasada")
               ? monday - 7
               : TL_DATE_NONE;
}

static int32_t take_year(struct tl_atom_cursor *c)
{
    const int32_t now = tl_date_to_civil(c->today).year;
    struct tl_atom_cursor next = *c;
    int32_t year;

    (void)tl_cursor_take(&next, ",|de|del");
    year = tl_cursor_number(&next, now + 5);
    if (year < now - 10)
        return 0;
    *c = next;
    return year;
}

/* ---- dates ---- */

static int32_t take_day_number(struct tl_atom_cursor *c)
{
    return tl_cursor_take(c, TL_ATOM_ORDINAL) ? c->all->item[c->at - 1u].count
                                              : tl_cursor_number(c, 31);
}

static bool is_near(int32_t today, int32_t month, int32_t number)
{
    const int32_t day = month >= 1 && month <= 12 ? nearest(today, month, number, 1) : TL_DATE_NONE;

    return day != TL_DATE_NONE && day - today <= NEAR_DAYS;
}

/* The month comes first, as in the United States, unless that cannot be. */
static bool read_figures(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool spanish = tl_cursor_take(c, "el") || tl_atom_is(c->all, c->at - 1u, "el");
    const struct tl_atom *f;
    bool swapped;

    if (!tl_cursor_take(c, "the? " TL_ATOM_FIGURES))
        return false;
    f = &c->all->item[c->at - 1u];
    if (f->count == 0 || f->of == 0 || (f->count > 12 && f->of > 12))
        return false;
    if (f->cents == 0 && f->count == 1 && f->of <= 4 && f->of > 1 && !is_near(c->today, 1, f->of)) {
        *out = (struct tl_atom){.kind = TL_ATOM_SHARE, .count = 1, .of = f->of};
        return true;
    }
    swapped = f->count > 12 || (spanish && is_near(c->today, f->of, f->count) &&
                                !is_near(c->today, f->count, f->of));
    (void)dated(out, c->today,
                (struct tl_civil){(int32_t)f->cents, swapped ? f->of : f->count,
                                  swapped ? f->count : f->of});
    out->unsure |= spanish && !swapped && f->count != f->of && is_near(c->today, f->of, f->count);
    return true;
}

static bool read_month_first(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const int32_t month = take_month(c);
    int32_t number;

    (void)tl_cursor_take(c, ".? the?");
    number = month > 0 ? take_day_number(c) : 0;
    return number > 0 && dated(out, c->today, (struct tl_civil){take_year(c), month, number});
}

/* "The 3 invoices" and "the two that you sent" name no day. */
static bool is_count(const struct tl_atom_cursor *c, bool in_words)
{
    return (in_words && c->all->item[c->at - 1u].cents < 1000 &&
            tl_atom_is(c->all, c->at - 2u, "the")) ||
           tl_cursor_sees(c, "pay*|instal*|month*|week*|day*|pagos|meses|semanas|dias|a|per|al|"
                             "inv*|bills|checks|items|accounts|ones|open|outstanding|overdue|past|"
                             "unpaid|remaining|other*|old*|small*|big*|larg*|missing");
}

/* In words, the first three are more often the first payment, or a second try. */
static bool is_lone_day(const struct tl_atom_cursor *c, bool article)
{
    const struct tl_atom *number = &c->all->item[c->at - 1u];
    const bool in_words = !tl_is_digit(number->text.ptr[0]);

    if (number->kind == TL_ATOM_AMOUNT)
        return article && !is_count(c, in_words);
    /* "March 23 for the first" */
    if (in_words && tl_atom_is(c->all, c->at - 3u, "for|as") &&
        tl_atom_is(c->all, c->at - 4u, "<*|today|tomorrow|" TL_WEEKDAY_WORDS) &&
        number->count == 1 && !tl_atom_is(c->all, c->at - 5u, "$|pay|do|send"))
        return false;
    if (number->count > 3)
        return article || !in_words;
    if (!in_words)
        return !tl_cursor_sees(c, COUNTED) || (article && tl_cursor_sees(c, "<amount>"));
    return article &&
           !tl_cursor_sees(
               c, COUNTED
               "|on|is|isnt|be|sea|can|could|should|being|will|would|due|by|in|this|next|to|"
               "today|tomorrow|el|este|seria|sera|hoy|manana|"
               "para|" TL_WEEKDAY_WORDS);
}

static bool read_day_first(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool article = tl_cursor_take(c, "el|los? dia|dias") || tl_cursor_take(c, "the|el|del") ||
                         tl_atom_is(c->all, c->at - 1u, "every|each|cada|" TL_WEEKDAY_WORDS);
    const int32_t number = take_day_number(c);
    struct tl_atom_cursor next = *c;
    const bool of = tl_cursor_take(&next, "day? of|de|del");
    struct tl_atom_cursor named = next;
    const int32_t month = !of && tl_cursor_sees(c, "may") && !article ? 0 : take_month(&named);
    int32_t start;

    if (number == 0)
        return false;
    /* In "25 March 15", the first is an amount. */
    if (month > 0 && (of || take_day_number(&(struct tl_atom_cursor){c->all, named.at, 0}) == 0)) {
        *c = named;
        return dated(out, c->today, (struct tl_civil){take_year(c), month, number});
    }
    start = month == 0 && (of || article) ? take_which_month(&next) : TL_DATE_NONE;
    if (start != TL_DATE_NONE) {
        *c = next;
        return exact(out, day_in(start, number));
    }
    return (tl_cursor_take(c, "of the month") || is_lone_day(c, article) ||
            (of && tl_cursor_sees(&next, "every|each|cada"))) &&
           dated(out, c->today, (struct tl_civil){0, 0, number});
}

static bool attempt(tl_atom_pass *read, struct tl_atom_cursor *c, struct tl_atom *out)
{
    struct tl_atom_cursor next = *c;

    if (!read(&next, out))
        return false;
    *c = next;
    return true;
}

static bool read_date(struct tl_atom_cursor *c, struct tl_atom *out)
{
    return attempt(read_figures, c, out) || attempt(read_month_first, c, out) ||
           attempt(read_day_first, c, out);
}

/* ---- weekdays ---- */

/* "Friday the 12th".  A date on another weekday is a slip of one or the other. */
static bool read_dated_weekday(struct tl_atom_cursor *c, int32_t weekday, struct tl_atom *out)
{
    struct tl_atom_cursor next = *c;
    const bool comma = tl_cursor_take(&next, ",|.");
    const bool bare = tl_cursor_sees(&next, "<amount>");

    if (!read_date(&next, out) || out->kind != TL_ATOM_DAY)
        return false;
    out->unsure = out->on == TL_DATE_NONE ||
                  (tl_weekday(out->on) != weekday &&
                   (out->past_on == TL_DATE_NONE || out->past_on < c->today - NEAR_DAYS ||
                    tl_weekday(out->past_on) != weekday));
    if (out->unsure && bare && comma)
        return false;
    if (!out->unsure && tl_weekday(out->on) != weekday)
        out->on = out->past_on;
    out->form = TL_DAY_EXACT;
    *c = next;
    return true;
}

static bool read_weekday(struct tl_atom_cursor *c, struct tl_atom *out)
{
    int32_t monday = take_which_week(c);
    bool next = tl_cursor_take(c, ",? on|el? " NEXT);
    const bool last = tl_cursor_take(c, "last|past");
    const bool near = tl_cursor_take(c, "this|este coming|proximo?") || tl_cursor_take(c, "coming");
    const int32_t weekday =
        tl_cursor_take(c, monday != TL_DATE_NONE ? ",? on|el?" : "el?") ? take_weekday(c) : -1;
    const int32_t ahead = c->today + (weekday - tl_weekday(c->today) + 13) % 7 + 1;
    const int32_t back = c->today - (tl_weekday(c->today) - weekday + 13) % 7 - 1;
    struct tl_atom_cursor after = *c;

    if (weekday < 0)
        return false;
    next |= tl_cursor_take(c, "que viene|entra") || tl_cursor_take(c, "proximo");
    if (read_dated_weekday(c, weekday, out))
        return true;
    (void)tl_cursor_take(&after, "of|de");
    if (monday == TL_DATE_NONE && (monday = take_which_week(&after)) != TL_DATE_NONE)
        *c = after;
    if (monday != TL_DATE_NONE)
        return exact(out, monday + weekday);
    if (last || tl_cursor_take(c, "pasado"))
        return exact(out, back);
    if (tl_cursor_take(c, "after next"))
        return exact(out, ahead + 7);
    (void)exact(out, ahead);
    out->past_on = back;
    out->form = next || near ? TL_DAY_EXACT : TL_DAY_OF_WEEK;
    /* While this week still has a Friday, people differ on which is the next. */
    if (next && monday_of(ahead) == monday_of(c->today)) {
        out->on = ahead + 7;
        out->unsure = true;
    }
    return true;
}

/* "the second Friday of April" */
static bool read_nth_weekday(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool last = tl_cursor_take(c, "the|el? last|ultimo");
    const int32_t nth = last                              ? 5
                        : tl_cursor_take(c, "el? primer") ? 1
                        : tl_cursor_take(c, "the? " TL_ATOM_ORDINAL)
                            ? c->all->item[c->at - 1u].count
                            : 0;
    const int32_t weekday = take_weekday(c);
    int32_t start;
    int32_t day;

    if (nth == 0 || nth > 5 || weekday < 0 || !tl_cursor_take(c, "of|in|de|del"))
        return false;
    start = take_which_month(c);
    if (start == TL_DATE_NONE)
        return exact(out, TL_DATE_NONE);
    day = start + (weekday - tl_weekday(start) + 7) % 7 + (nth - 1) * 7;
    return exact(out, day < month_start(start, 1) ? day : last ? day - 7 : TL_DATE_NONE);
}

/* ---- days from today ---- */

static bool read_near(struct tl_atom_cursor *c, struct tl_atom *out)
{
    static const struct {
        const char *words;
        int32_t days;
    } near[] = {{"the? day after tomorrow", 2},
                {"pasado manana", 2},
                {"the? day before yesterday", -2},
                {"anteayer|antier", -2},
                {"today|hoy mismo?", 0},
                {"this morning|afternoon|evening", 0},
                {"esta manana|tarde|noche", 0},
                {"end of the? day", 0},
                {"eod", 0},
                {"tomorrow|manana mismo?", 1},
                {"yesterday|ayer|anoche", -1},
                {"last night", -1}};

    if (tl_atom_is(c->all, c->at - 1u, "la"))
        return false;
    for (size_t i = 0; i < TL_COUNT(near); i++) {
        struct tl_atom_cursor next;
        struct tl_atom same;

        if (!tl_cursor_take(c, near[i].words))
            continue;
        next = *c;
        if (tl_cursor_take(&next, ",?") &&
            (attempt(read_weekday, &next, &same) || read_date(&next, &same)) &&
            same.kind == TL_ATOM_DAY && same.on == c->today + near[i].days)
            *c = next;
        return exact(out, c->today + near[i].days);
    }
    return false;
}

static int32_t moved(int32_t day, const struct tl_atom *span, int32_t sign)
{
    return span->unit == TL_UNIT_MONTH
               ? tl_months_later(day, sign * span->count)
               : day + sign * span->count * (span->unit == TL_UNIT_WEEK ? 7 : 1);
}

static bool read_distance(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool back = tl_cursor_take(c, "hace");
    const bool spanish = tl_cursor_take(c, "en") || tl_cursor_take(c, "dentro de");
    const bool ahead = spanish || tl_cursor_take(c, "in|within the? next?");
    struct tl_atom span = {.count = 0};

    /* "50 a month from Friday" says how often. */
    if (tl_cursor_sees(c, "a") && tl_atom_is(c->all, c->at - 1u, "<amount>") &&
        !tl_atom_is(c->all, c->at - 2u, "whole|full|entire|all"))
        return false;
    if (!tl_cursor_span(c, &span))
        return false;
    if (back || tl_cursor_take(c, "ago"))
        return exact(out, moved(c->today, &span, -1));
    if (!tl_cursor_take(c, "from now|today")) {
        struct tl_atom_cursor next = *c;

        if (tl_cursor_take(&next, "from") &&
            (attempt(read_near, &next, out) || read_weekday(&next, out)) && !out->unsure) {
            *c = next;
            return exact(out, moved(out->on, &span, 1));
        }
        if (!ahead)
            return false;
    }
    (void)exact(out, moved(c->today, &span, 1));
    out->form = TL_DAY_AHEAD;
    out->count = span.count;
    out->unit = span.unit;
    /* These also mean one week and two. */
    out->unsure = spanish && span.unit == TL_UNIT_DAY && (span.count == 8 || span.count == 15);
    return true;
}

/* ---- weeks and months ---- */

static bool read_end(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const int32_t friday = c->today + (FRIDAY - tl_weekday(c->today) + 7) % 7;
    int32_t start;

    if (tl_cursor_take(c, "eom") || tl_cursor_take(c, "month end"))
        return exact(out, month_start(c->today, 1) - 1);
    if (tl_cursor_take(c, "eow") || tl_cursor_take(c, "weeks end"))
        return exact(out, friday);
    if (!tl_cursor_take(c, "the? end of") && !tl_cursor_take(c, "the? last day of") &&
        !tl_cursor_take(c, "a|al|el? fin|final|finales|fines de|del") &&
        !tl_cursor_take(c, "el? ultimo dia? de|del"))
        return false;
    if ((start = take_which_month(c)) != TL_DATE_NONE)
        return exact(out, month_start(start, 1) - 1);
    if ((start = take_which_week(c)) != TL_DATE_NONE)
        return exact(out, start + FRIDAY);
    if (tl_cursor_take(c, "the? month|mes") || tl_cursor_sees(c, "every|each|cada"))
        return exact(out, month_start(c->today, 1) - 1);
    if (tl_cursor_take(c, "semana"))
        return window(out, monday_of(c->today) + 5, monday_of(c->today) + 6);
    return tl_cursor_take(c, "the|la? week|semana") && exact(out, friday);
}

static bool read_window(struct tl_atom_cursor *c, struct tl_atom *out)
{
    int32_t start;

    if (tl_cursor_take(c, "the? week of") && read_date(c, out) && !out->unsure &&
        out->kind == TL_ATOM_DAY)
        return window(out, out->on, out->on + 6);
    if (tl_cursor_take(c, "this|the weekend"))
        return window(out, monday_of(c->today) + 5, monday_of(c->today) + 6);
    if ((start = take_which_week(c)) != TL_DATE_NONE)
        return window(out, start, start + 6);
    /* These are also a verb and first names. */
    if (tl_cursor_sees(c, "may|jan|june|julio") &&
        !tl_atom_is(c->all, c->at - 1u, "in|until|till|by|of|mid|early|late|starting|en|de|hasta"))
        return false;
    start = take_which_month(c);
    return start != TL_DATE_NONE && window(out, start, month_start(start, 1) - 1);
}

bool tl_day_read(struct tl_atom_cursor *c, struct tl_atom *out)
{
    static tl_atom_pass *const forms[] = {read_near,    read_distance, read_end,   read_nth_weekday,
                                          read_weekday, read_date,     read_window};

    if (c->all->item[c->at].kind == TL_ATOM_BREAK || tl_cursor_sees(c, "on"))
        return false;
    for (size_t i = 0; i < TL_COUNT(forms); i++)
        if (attempt(forms[i], c, out))
            return true;
    return false;
}

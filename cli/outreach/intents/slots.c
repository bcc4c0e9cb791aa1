/* Reads amounts and days.  Whatever could mean two things gives no value. */
#include "slots.h"

static const char *const near_days[] = {"yesterday", "today", "tomorrow", "ayer", "hoy", "manana"};
static const char *const weekdays[] = {"monday",   "tuesday", "wednesday", "thursday", "friday",
                                       "saturday", "sunday",  "lunes",     "martes",   "miercoles",
                                       "jueves",   "viernes", "sabado",    "domingo"};
static const char *const months[] = {"january",    "february", "march",     "april",     "may",
                                     "june",       "july",     "august",    "september", "october",
                                     "november",   "december", "enero",     "febrero",   "marzo",
                                     "abril",      "mayo",     "junio",     "julio",     "agosto",
                                     "septiembre", "octubre",  "noviembre", "diciembre"};

/* The word's place, from 1, in a list that is English and then Spanish; or 0. */
static int place_of(const struct tl_lexeme *lexeme, const char *const *words, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (tl_lexeme_is(lexeme, words[i]))
            return (int)(i % (count / 2u)) + 1;
    return 0;
}

static void read_day_word(struct tl_named_day *day, const struct tl_lexeme *lexeme)
{
    const int near = place_of(lexeme, near_days, TL_COUNT(near_days));
    const int weekday = place_of(lexeme, weekdays, TL_COUNT(weekdays));
    const int month = place_of(lexeme, months, TL_COUNT(months));

    if (near > 0) {
        *day = (struct tl_named_day){.kind = TL_NAMED_IN_DAYS, .number = near - 2};
    } else if (weekday > 0) {
        *day = (struct tl_named_day){.kind = TL_NAMED_WEEKDAY, .number = weekday};
    } else if (month > 0) {
        day->month = month;
    } else if (lexeme->hundredths > 0 && lexeme->hundredths <= 3100 &&
               lexeme->hundredths % 100 == 0) {
        day->kind = TL_NAMED_DAY_OF_MONTH;
        day->number = (int)(lexeme->hundredths / 100);
    }
}

static bool is_real(const struct tl_named_day *day)
{
    static const int longest[] = {31, 31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};

    return day->kind != TL_NAMED_NONE && day->number <= longest[day->month];
}

static uint64_t words_of(const struct tl_window *window, const char *name)
{
    return tl_window_matched(window, tl_grammar_class(window->grammar, name));
}

/* The words of a time are those from `first` on that are in `times`. */
static struct tl_named_day day_at(const struct tl_window *window, size_t first, uint64_t times)
{
    const uint64_t simple = tl_window_match(
        window, tl_grammar_class(window->grammar, "@simple_day"), UINT64_C(1) << first);
    struct tl_named_day day = {0};
    size_t at = first;

    for (; (times >> at & 1u) != 0; at++)
        read_day_word(&day, &window->lexeme[at]);
    return (simple >> at & 1u) != 0 && is_real(&day) ? day : (struct tl_named_day){0};
}

void tl_slots_add(struct tl_slots *slots, const struct tl_window *window, uint64_t covered)
{
    const uint64_t times = words_of(window, "@when") | words_of(window, "@lately");
    const uint64_t others = times | words_of(window, "@no_amount");
    const uint64_t amounts = words_of(window, "@quantity") & ~others;

    for (size_t i = 0; i < TL_WINDOW_LEXEMES; i++) {
        const bool sure = (tl_window_clauses(window, UINT64_C(1) << i) & covered) != 0;

        if ((amounts >> i & 1u) != 0) {
            slots->amounts++;
            slots->amount_cents = sure ? window->lexeme[i].hundredths : 0;
        }
        if (((times & ~(times << 1)) >> i & 1u) != 0) {
            slots->days++;
            slots->day = sure ? day_at(window, i, times) : (struct tl_named_day){0};
        }
    }
}

/* Knows the banking days of ACH and SEPA, and checks their numbers. */
#include "scheme.h"

#include "base/ascii.h"
#include "base/holidays.h"
#include "base/latin.h"
#include "base/words.h"

#include "tl/basics.h"
#include "tl/reg_f.h"

#define DIGITS   "0123456789"
#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define LATIN    DIGITS CAPITALS "abcdefghijklmnopqrstuvwxyz/-?:().,'+ "

const char *const tl_scheme_names[TL_SCHEMES] = {"ach", "sepa"};

uint16_t tl_scheme_currency(enum tl_scheme scheme)
{
    return scheme == TL_SCHEME_ACH ? 840 : 978;
}

bool tl_scheme_of(enum tl_scheme *out, int64_t currency)
{
    *out = currency == tl_scheme_currency(TL_SCHEME_ACH) ? TL_SCHEME_ACH : TL_SCHEME_SEPA;
    return currency == tl_scheme_currency(*out);
}

int64_t tl_scheme_most(enum tl_scheme scheme)
{
    return scheme == TL_SCHEME_ACH ? INT64_C(9999999999) : INT64_C(99999999999);
}

/* ---- banking days ---- */

enum { MONDAY = 0, SATURDAY = 5 };

/* The Federal Reserve closes on the Monday after a Sunday holiday, but not before a Saturday's. */
static bool is_federal_holiday(int32_t day)
{
    return tl_holiday_on(tl_federal_holidays, TL_FEDERAL_HOLIDAYS, day, tl_weekday(day) == MONDAY);
}

/* Gauss's rule, with Lichtenberg's correction. */
static int32_t easter_of(int32_t year)
{
    const int32_t century = year / 100;
    const int32_t moon = 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25;
    const int32_t seed = (19 * (year % 19) + moon) % 30;
    const int32_t full = 21 + seed - (seed + year % 19 / 11) / 29; /* a day of March */
    const int32_t full_on = tl_date_from_civil((struct tl_civil){year, 3, 1}) + full - 1;

    return full_on + 7 - (tl_weekday(full_on) + 1) % 7;
}

static bool is_target_holiday(int32_t day)
{
    static const struct tl_holiday days[] = {{.month = 1, .day = 1},
                                             {.month = 5, .day = 1},
                                             {.month = 12, .day = 25},
                                             {.month = 12, .day = 26}};
    const int32_t easter = easter_of(tl_date_to_civil(day).year);

    return day == easter - 2 || day == easter + 1 ||
           tl_holiday_on(days, TL_COUNT(days), day, false);
}

int32_t tl_scheme_day_from(enum tl_scheme scheme, int32_t day)
{
    while (day < TL_DATE_MAX &&
           (tl_weekday(day) >= SATURDAY ||
            (scheme == TL_SCHEME_ACH ? is_federal_holiday(day) : is_target_holiday(day))))
        day++;
    return day;
}

int32_t tl_scheme_days_after(enum tl_scheme scheme, int32_t day, uint32_t days)
{
    for (; days > 0 && day < TL_DATE_MAX; days--)
        day = tl_scheme_day_from(scheme, day + 1);
    return day;
}

/* ---- numbers ---- */

static bool is_made_of(const char *text, const char *set, size_t least, size_t most)
{
    const size_t len = strspn(text, set);

    return text[len] == '\0' && len >= least && len <= most;
}

bool tl_routing_ok(const char *routing)
{
    static const int weights[] = {3, 7, 1};
    int sum = 0;

    if (!is_made_of(routing, DIGITS, 9, 9))
        return false;
    for (size_t i = 0; i < 9; i++)
        sum += (routing[i] - '0') * weights[i % 3];
    return sum != 0 && sum % 10 == 0;
}

bool tl_ach_account_ok(const char *account)
{
    return is_made_of(account, DIGITS CAPITALS, 4, 17) && strpbrk(account, "123456789") != NULL &&
           strstr(account, "XX") == NULL; /* as statements mask a number */
}

static uint32_t mod97(uint32_t rest, const char *text, size_t len)
{
    for (size_t i = 0; i < len; i++)
        rest = tl_is_digit((uint8_t)text[i]) ? (rest * 10u + (uint32_t)(text[i] - '0')) % 97u
                                             : (rest * 100u + (uint32_t)(text[i] - 'A' + 10)) % 97u;
    return rest;
}

/* ISO 7064 over a country, two check digits, and what follows from `from` on. */
static bool has_check_digits(const char *text, size_t from)
{
    return strspn(text, CAPITALS) == 2 && strspn(text + 2, DIGITS) >= 2 &&
           mod97(mod97(0, text + from, strlen(text + from)), text, 4) == 1;
}

bool tl_iban_ok(const char *iban)
{
    return is_made_of(iban, DIGITS CAPITALS, 15, 34) && has_check_digits(iban, 4);
}

/* The check digits leave out the business code, characters 5 to 7. */
bool tl_creditor_id_ok(const char *id)
{
    return is_made_of(id, DIGITS CAPITALS, 8, 35) && has_check_digits(id, 7);
}

bool tl_bic_ok(const char *bic)
{
    return (is_made_of(bic, DIGITS CAPITALS, 8, 8) || is_made_of(bic, DIGITS CAPITALS, 11, 11)) &&
           strspn(bic + 4, CAPITALS) >= 2;
}

bool tl_mandate_id_ok(const char *id)
{
    return is_made_of(id, LATIN, 1, 35) && !tl_is_one_of((uint8_t)id[0], "/ ") &&
           !tl_is_one_of((uint8_t)id[strlen(id) - 1u], "/ ") && strstr(id, "//") == NULL;
}

bool tl_scheme_number(char *out, size_t cap, struct tl_bytes typed)
{
    size_t len = 0;

    while (typed.len > 0 && len < cap) {
        const uint32_t c = tl_word_next(&typed);

        if (c == '-' || (c < ' ' && c != 0) || tl_word_letter(c) == TL_LETTER_BLANK)
            continue;
        out[len++] = (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c > ' ' && c < 0x7f ? c : '?');
    }
    out[len < cap ? len : 0] = '\0';
    return len < cap;
}

/* ---- texts ---- */

/* What stands for a character that the schemes lack. */
static const char *spelled(uint32_t c)
{
    const char *spelling = c == '&' ? "+" : c == 0x2019 ? "'" : tl_latin_spelling(c);

    if (spelling != NULL)
        return spelling;
    return tl_word_letter(c) == TL_LETTER_MARK ? "" : " ";
}

void tl_scheme_text(char *out, size_t cap, struct tl_bytes text)
{
    size_t len = 0;

    while (text.len > 0) {
        const uint32_t c = tl_word_base(tl_word_next(&text));
        const char plain[] = {(char)c, '\0'};
        const char *as = c > 0 && c < 0x7f && strchr(LATIN, (int)c) != NULL ? plain : spelled(c);

        for (; *as != '\0' && len + 1u < cap; as++)
            if (*as != ' ' || (len > 0 && out[len - 1u] != ' '))
                out[len++] = *as;
    }
    len -= len > 0 && out[len - 1u] == ' ';
    out[len] = '\0';
}

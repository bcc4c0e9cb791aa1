/* Writes minor units as an amount of their currency. */
#include "money_text.h"

#include "tl/basics.h"
#include "tl/check.h"

#define DIGITS_MAX 48u

void tl_money_digits(char out[TL_MONEY_TEXT], const char *minor, const struct tl_currency *currency,
                     enum tl_money_style style)
{
    const char *digits = minor + (minor[0] == '-');
    size_t given = strlen(digits);
    size_t at = 0;

    TL_CHECK(given <= DIGITS_MAX);
    if (currency == NULL) {
        TL_FORMAT_INTO(out, TL_MONEY_TEXT, "%.49s minor units", minor);
        return;
    }
    if (digits != minor)
        out[at++] = '-';
    /* `left` counts the places still to write; zeros fill those that the digits do not reach. */
    for (size_t left = given > currency->decimals ? given : currency->decimals + 1u; left-- > 0;) {
        out[at++] = (char)(left < given ? digits[given - 1u - left] : '0');
        if (left == currency->decimals && left > 0)
            out[at++] = '.';
        if (left > currency->decimals && (left - currency->decimals) % 3u == 0 &&
            style != TL_MONEY_PLAIN)
            out[at++] = ',';
    }
    out[at] = '\0';
    if (style == TL_MONEY_FULL)
        TL_FORMAT_INTO(out + at, TL_MONEY_TEXT - at, " %s", currency->code);
}

const char *tl_money_text(char out[TL_MONEY_TEXT], int64_t minor, int64_t currency,
                          enum tl_money_style style)
{
    char digits[24];

    TL_FORMAT(digits, "%" PRId64, minor);
    tl_money_digits(out, digits, tl_currency_numbered(currency), style);
    return out;
}

/* Reads amounts digit by digit into whole minor units, and prints them. */
#include "decimal.h"

#include "tl/basics.h"

#include "ascii.h"
#include "currency.h"
#include "words.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* A number as read: digits · 10^scale. */
struct number {
    bool negative;
    bool overflow;
    bool point; /* there is a decimal point, and no power of ten behind it */
    int64_t digits;
    int32_t scale;
};

static void digit_push(struct number *n, uint8_t c)
{
    int64_t digit = c - '0';

    if (n->digits > (INT64_MAX - digit) / 10)
        n->overflow = true;
    else
        n->digits = n->digits * 10 + digit;
}

static bool sign_read(struct tl_bytes *text)
{
    bool negative = text->len > 0 && text->ptr[0] == '-';

    if (text->len > 0 && (text->ptr[0] == '-' || text->ptr[0] == '+'))
        *text = tl_bytes(text->ptr + 1, text->len - 1);
    return negative;
}

static bool is_group(uint8_t c, char *group, char point)
{
    if (*group == TL_GROUP_ANY && c != (uint8_t)point && c != '\0' && strchr(",. '", c) != NULL)
        *group = (char)c;
    return *group != 0 && c == (uint8_t)*group;
}

/* A group separator stands only between digits, before the point, and with
 * exactly three digits between it and the next or the point. */
/* NOLINTNEXTLINE(readability-function-cognitive-complexity): one loop, one grammar */
static bool mantissa_read(struct number *n, struct tl_bytes *text,
                          const struct tl_decimal_style *style)
{
    char group = style->group;
    size_t seen = 0;
    size_t run = 0;
    bool grouped = false;
    size_t i = 0;

    for (; i < text->len; i++) {
        uint8_t c = text->ptr[i];

        if (tl_is_digit(c)) {
            digit_push(n, c);
            seen++;
            run++;
            n->scale -= n->point ? 1 : 0;
        } else if (c == (uint8_t)style->point && !n->point) {
            if (grouped && run != 3)
                return false;
            n->point = true;
        } else if (!n->point && is_group(c, &group, style->point)) {
            if (run == 0 || run > 3 || (grouped && run != 3))
                return false;
            grouped = true;
            run = 0;
        } else {
            break;
        }
    }
    if (grouped && !n->point && run != 3)
        return false;
    *text = tl_bytes(text->ptr + i, text->len - i);
    return seen > 0;
}

static bool exponent_read(struct number *n, struct tl_bytes text)
{
    int32_t value = 0;
    bool negative;

    if (text.len == 0)
        return true;
    if (text.ptr[0] != 'e' && text.ptr[0] != 'E')
        return false;
    text = tl_bytes(text.ptr + 1, text.len - 1);
    negative = sign_read(&text);
    if (text.len == 0 || text.len > 3)
        return false;
    for (size_t i = 0; i < text.len; i++) {
        if (!tl_is_digit(text.ptr[i]))
            return false;
        value = value * 10 + (text.ptr[i] - '0');
    }
    n->scale += negative ? -value : value;
    n->point = false;
    return true;
}

/* ---- what is printed around a number ---- */

#define PLAIN_MAX 96u

/* What stands for a character in ASCII; 0: no amount has it. */
static char plain_of(uint32_t c)
{
    if (c > 0 && c < 0x80)
        return (char)c;
    if (c == 0x2212 || c == 0x2013)
        return '-';
    if (c == 0x2019 || c == 0x02bc)
        return '\'';
    if (tl_word_letter(c) == TL_LETTER_BLANK)
        return ' ';
    return (char)(tl_word_letter(c) == TL_LETTER_MONEY ? '$' : 0);
}

static bool plain_write(uint8_t out[PLAIN_MAX], struct tl_bytes *text)
{
    struct tl_bytes rest = *text;
    size_t len = 0;

    while (rest.len > 0) {
        char c = plain_of(tl_word_next(&rest));

        if (c == 0 || len == PLAIN_MAX)
            return false;
        out[len++] = (uint8_t)c;
    }
    *text = tl_bytes(out, len);
    return true;
}

/* A number and how much of what was around it is off. */
struct dress {
    struct tl_bytes text;
    bool negative;
    uint32_t signs;
    uint32_t currencies;
};

static bool take_sign(struct dress *d, size_t front, size_t back, bool negative)
{
    d->text = tl_bytes(d->text.ptr + front, d->text.len - front - back);
    d->negative = negative;
    d->signs++;
    return true;
}

static bool take_currency(struct dress *d, size_t front, size_t back)
{
    d->text = tl_bytes(d->text.ptr + front, d->text.len - front - back);
    d->currencies++;
    return true;
}

static bool is_code(const uint8_t *at)
{
    return tl_currency_coded(tl_bytes(at, 3)) != NULL;
}

static bool ends_with(struct tl_bytes text, char a, char b)
{
    return text.len > 2 && (text.ptr[text.len - 2u] | 0x20) == a &&
           (text.ptr[text.len - 1u] | 0x20) == b;
}

/* Takes one thing off the number; false: nothing is left around it. */
static bool undress(struct dress *d, bool credit)
{
    struct tl_bytes t = d->text;
    uint8_t first = t.len > 0 ? t.ptr[0] : 0;
    uint8_t last = t.len > 0 ? t.ptr[t.len - 1u] : 0;

    if (first == ' ' || last == ' ') {
        d->text = tl_bytes(t.ptr + (first == ' '), t.len - 1u);
        return true;
    }
    if (first == '(' && last == ')' && t.len > 1)
        return take_sign(d, 1, 1, true);
    if (first == '-' || first == '+')
        return take_sign(d, 1, 0, first == '-');
    if (last == '-' || last == '+')
        return take_sign(d, 0, 1, last == '-');
    if (ends_with(t, 'c', 'r') || ends_with(t, 'd', 'r'))
        return take_sign(d, 0, 2, ends_with(t, 'c', 'r') != credit);
    if (first == '$' || last == '$')
        return take_currency(d, first == '$', first != '$');
    if (t.len > 3 && t.ptr[1] == 'S' && t.ptr[2] == '$' && first == 'U')
        return take_currency(d, 3, 0);
    if (t.len > 3 && is_code(t.ptr))
        return take_currency(d, 3, 0);
    return t.len > 3 && is_code(t.ptr + t.len - 3u) && take_currency(d, 0, 3);
}

static enum tl_status number_read(struct number *n, struct tl_bytes text,
                                  const struct tl_decimal_style *style)
{
    uint8_t plain[PLAIN_MAX];
    struct dress d = {0};

    *n = (struct number){0};
    if (!plain_write(plain, &text))
        return TL_ERR_ENCODING;
    d.text = text;
    while (undress(&d, style->credit))
        continue;
    n->negative = d.negative;
    if (d.signs > 1 || d.currencies > 2 || !mantissa_read(n, &d.text, style) ||
        !exponent_read(n, d.text))
        return TL_ERR_ENCODING;
    return n->overflow ? TL_ERR_RANGE : TL_OK;
}

char tl_decimal_mark(struct tl_bytes text)
{
    char mark = text.len == 0 ? (char)0 : plain_of(tl_word_next(&text));

    return text.len == 0 && !tl_is_digit((uint8_t)mark) && mark != TL_GROUP_ANY ? mark : (char)0;
}

enum tl_status tl_decimal_above(struct tl_bytes text, const struct tl_decimal_style *style,
                                int64_t limit, bool *above)
{
    struct number n;
    bool rest = false; /* digits behind the point */
    enum tl_status status = number_read(&n, text, style);

    *above = false;
    if (status != TL_OK)
        return status;
    for (; n.scale < 0 && n.digits != 0; n.scale++) {
        rest = rest || n.digits % 10 != 0;
        n.digits /= 10;
    }
    for (; n.scale > 0 && n.digits != 0; n.scale--) {
        if (n.digits > INT64_MAX / 10)
            return TL_ERR_RANGE;
        n.digits *= 10;
    }
    if (n.negative)
        *above = -n.digits > limit;
    else
        *above = n.digits > limit || (n.digits == limit && rest);
    return TL_OK;
}

enum tl_status tl_decimal_parse(struct tl_bytes text, const struct tl_decimal_style *style,
                                int64_t *out)
{
    struct number n;
    enum tl_status status = number_read(&n, text, style);

    *out = 0;
    if (status != TL_OK)
        return status;
    if (style->minor && n.point)
        return TL_ERR_RANGE;
    n.scale += (int32_t)style->exponent;
    for (; n.scale > 0 && n.digits != 0; n.scale--) {
        if (n.digits > INT64_MAX / 10)
            return TL_ERR_RANGE;
        n.digits *= 10;
    }
    for (; n.scale < 0 && n.digits != 0; n.scale++) {
        if (n.digits % 10 != 0)
            return TL_ERR_RANGE;
        n.digits /= 10;
    }
    *out = n.negative ? -n.digits : n.digits;
    return TL_OK;
}

void tl_decimal_print(char out[TL_DECIMAL_TEXT], int64_t minor, uint32_t exponent)
{
    uint64_t value = minor < 0 ? 0u - (uint64_t)minor : (uint64_t)minor;
    const char *sign = minor < 0 ? "-" : "";
    uint64_t unit = 1;

    for (uint32_t i = 0; i < exponent && i < 18; i++)
        unit *= 10u;
    if (exponent == 0)
        TL_FORMAT_INTO(out, TL_DECIMAL_TEXT, "%s%" PRIu64, sign, value);
    else
        TL_FORMAT_INTO(out, TL_DECIMAL_TEXT, "%s%" PRIu64 ".%0*" PRIu64, sign, value / unit,
                       (int)exponent, value % unit);
}

/* Long division by ten, 32 bits at a time. */
void tl_decimal_whole(char out[TL_DECIMAL_TEXT], uint64_t hi, uint64_t lo)
{
    uint32_t part[4] = {(uint32_t)(hi >> 32), (uint32_t)hi, (uint32_t)(lo >> 32), (uint32_t)lo};
    char backwards[TL_DECIMAL_TEXT];
    size_t len = 0;

    do {
        uint64_t rest = 0;

        for (size_t i = 0; i < 4; i++) {
            rest = rest << 32 | part[i];
            part[i] = (uint32_t)(rest / 10u);
            rest %= 10u;
        }
        backwards[len++] = (char)('0' + rest);
    } while ((part[0] | part[1] | part[2] | part[3]) != 0);
    for (size_t i = 0; i < len; i++)
        out[i] = backwards[len - 1u - i];
    out[len] = '\0';
}

/* Reads an amount that a person typed. */
#include "currency.h"
#include "decimal.h"

#include "tl/basics.h"

struct typed_amount {
    struct tl_bytes digits;
    char mark[16]; /* what stands around them, without blanks and a dollar sign */
    bool dollar;
};

static struct typed_amount typed_of(const char *text)
{
    const size_t start = strcspn(text, "0123456789.,");
    const size_t end = start + strspn(text + start, "0123456789.,");
    struct typed_amount typed = {.digits = tl_bytes(text + start, end - start)};
    size_t len = 0;

    for (size_t i = 0; text[i] != '\0' && len + 1u < sizeof typed.mark; i++) {
        typed.dollar = typed.dollar || text[i] == '$';
        if ((i < start || i >= end) && text[i] != ' ' && text[i] != '$')
            typed.mark[len++] = text[i];
    }
    if (typed.dollar && strcmp(typed.mark, "US") == 0)
        typed.mark[2] = 'D';
    return typed;
}

/* A number would also be taken for a currency. */
static const struct tl_currency *currency_named(const char *text)
{
    return strpbrk(text, "0123456789") == NULL ? tl_currency_find(tl_bytes_str(text)) : NULL;
}

bool tl_amount_typed_currency(const char *text, uint16_t *currency)
{
    const struct typed_amount typed = typed_of(text);
    const struct tl_currency *marked = typed.mark[0] != '\0' ? currency_named(typed.mark) : NULL;

    *currency = marked != NULL ? (uint16_t)marked->number : 0;
    return typed.mark[0] == '\0' || marked != NULL;
}

enum tl_status tl_amount_typed(const char *text, uint16_t currency, int64_t *minor,
                               struct tl_why *why)
{
    const struct tl_currency *unit = tl_currency_numbered(currency);
    const struct typed_amount typed = typed_of(text);
    const uint8_t *point = memchr(typed.digits.ptr, '.', typed.digits.len);
    struct tl_decimal_style style = {.point = '.', .group = ','};
    uint16_t marked;

    if (unit == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "amount",
                            "the decimals of currency %03u are not known", (unsigned)currency);
    style.exponent = unit->decimals;
    if (!tl_amount_typed_currency(text, &marked) || (marked != 0 && marked != currency))
        return tl_why_field(why, TL_ERR_USAGE, "amount", "'%s' is not an amount in %s",
                            TL_BRIEF(40, text), unit->code);
    if (typed.dollar && strstr("USD CAD AUD NZD MXN SGD HKD TWD ARS CLP COP", unit->code) == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "amount", "the debt is in %s, not in dollars",
                            unit->code);
    if (point != NULL &&
        (size_t)(typed.digits.ptr + typed.digits.len - point) > style.exponent + 1u)
        return tl_why_field(why, TL_ERR_USAGE, "amount", "'%s' has too many decimals: %s has %u",
                            TL_BRIEF(40, text), unit->code, (unsigned)style.exponent);
    if (tl_decimal_parse(typed.digits, &style, minor) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "amount", "'%s' is not an amount like 1,500.00",
                            TL_BRIEF(40, text));
    return TL_OK;
}

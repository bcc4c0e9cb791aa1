/* Tells amounts from dates, times, phone numbers and addresses. */
#include "private.h"

#include "base/ascii.h"

#define ADDRESS_MAX      100u
#define AMOUNT_DIGITS    9u
#define CARD_DIGITS_MIN  13u
#define PHONE_DIGITS_MIN 7u

struct digits {
    size_t len;
    size_t count;
    size_t groups;
    size_t last;  /* digits in the last group */
    uint8_t sign; /* before the last group */
    bool uneven;  /* a group in the middle is no group of thousands */
    int64_t value;
};

static struct digits digits_of(struct tl_bytes text)
{
    struct digits d = {.groups = 1};

    for (; d.len < text.len; d.len++) {
        const uint8_t c = text.ptr[d.len];

        if (tl_is_digit(c)) {
            d.value = d.count++ < AMOUNT_DIGITS ? d.value * 10 + (c - '0') : 0;
            d.last++;
        } else if (tl_is_one_of(c, ".,:/-") && d.len + 1u < text.len &&
                   tl_is_digit(text.ptr[d.len + 1u])) {
            d.uneven |= d.groups++ > 1 && (d.last != 3 || !tl_is_one_of(d.sign, ".,"));
            d.sign = c;
            d.last = 0;
        } else {
            break;
        }
    }
    return d;
}

static struct tl_reply_figure amount_of(const struct digits *d)
{
    const bool cents = d->groups > 1 && d->last < 3;
    struct tl_reply_figure out = {.len = d->len, .kind = "<number>"};

    if (d->value == 0)
        out.kind = "<zero>";
    else if (d->groups == 1 && d->count == 4 && d->value >= 1990 && d->value < 2050)
        out.also = "<year>";
    /* "1.500" is read differently in English and in Spanish. */
    if (!d->uneven && d->last <= (d->groups == 1 ? AMOUNT_DIGITS : d->sign == ',' ? 3u : 2u))
        out.hundredths = d->value * (!cents ? 100 : d->last == 1 ? 10 : 1);
    return out;
}

static const char *kind_of(const struct digits *d)
{
    if (d->count >= CARD_DIGITS_MIN)
        return "<unknown>";
    if (d->sign == ':')
        return "<clock>";
    if (d->sign == '/' || (d->sign == '-' && d->groups == 3 && d->count <= 8))
        return "<date>";
    if (d->count > AMOUNT_DIGITS || (d->count >= PHONE_DIGITS_MIN && d->groups > 1 && d->last == 4))
        return "<phone>";
    return d->sign == '-' ? "<range>" : NULL;
}

struct tl_reply_figure tl_figure_number(struct tl_bytes text)
{
    struct digits d;

    if (!tl_is_digit(text.ptr[0]))
        return (struct tl_reply_figure){0};
    d = digits_of(text);
    return kind_of(&d) != NULL ? (struct tl_reply_figure){.len = d.len, .kind = kind_of(&d)}
                               : amount_of(&d);
}

static bool is_in_address(uint8_t c)
{
    return ((c | 0x20u) >= 'a' && (c | 0x20u) <= 'z') || tl_is_digit(c) || tl_is_one_of(c, "@._+-");
}

struct tl_reply_figure tl_figure_address(struct tl_bytes text)
{
    const uint8_t *at;
    size_t len = 0;

    while (len < text.len && len < ADDRESS_MAX && is_in_address(text.ptr[len]))
        len++;
    text = tl_trimmed(tl_bytes(text.ptr, len), "", ".-");
    at = text.len > 0 ? memchr(text.ptr, '@', text.len) : NULL;
    if (at == NULL || at == text.ptr || memchr(at, '.', text.len - (size_t)(at - text.ptr)) == NULL)
        return (struct tl_reply_figure){0};
    return (struct tl_reply_figure){.len = text.len, .kind = "<email>"};
}

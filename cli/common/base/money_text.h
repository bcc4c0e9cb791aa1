/* money_text.h -- the one way to write an amount: with the decimals of its currency.  Pure. */
#ifndef TL_MONEY_TEXT_H
#define TL_MONEY_TEXT_H

#include "currency.h"

enum tl_money_style {
    TL_MONEY_PLAIN,   /* 1500.00, for files that other programs read */
    TL_MONEY_GROUPED, /* 1,500.00, where the currency stands nearby */
    TL_MONEY_FULL     /* 1,500.00 USD */
};

/* The decimals of an unknown currency are never guessed: the text is "150000 minor units". */
#define TL_MONEY_TEXT 96u
/* `currency` is the ISO 4217 number.  Returns `out`. */
const char *tl_money_text(char out[TL_MONEY_TEXT], int64_t minor, int64_t currency,
                          enum tl_money_style style);
/* The same text, which lives until the end of the block. */
#define TL_MONEY(...) tl_money_text((char[TL_MONEY_TEXT]){0}, __VA_ARGS__)
/* The same for minor units as text: a minus sign or none, then at most 48 digits. */
void tl_money_digits(char out[TL_MONEY_TEXT], const char *minor, const struct tl_currency *currency,
                     enum tl_money_style style);

#endif

/* decimal.h -- amounts as people write them, without ever being approximate.
 *
 * "12.50", "-3", "1.234,56", "2.00E+05": each is read digit by digit into an
 * integer and a power of ten; what does not come out as a whole number of minor
 * units, or does not fit, is refused.  No floating point.  Pure.
 *
 * So is what ledgers and banks print around a number: $1,234.50, 1.234,50 €, USD 45.00,
 * 1'234.50, (45.00), 45.00-, 45.00 CR. */
#ifndef TL_DECIMAL_H
#define TL_DECIMAL_H

#include "tl/bytes.h"
#include "tl/why.h"

struct tl_decimal_style {
    char point;        /* '.' or ',' */
    char group;        /* thousands separator, 0 for none, or TL_GROUP_ANY */
    uint32_t exponent; /* minor units are 10^-exponent of what is written */
    bool minor;        /* these are minor units already: with decimals it is none of them */
    bool credit;       /* CR adds and DR takes away, as with payments; else it is the reverse */
};
#define TL_GROUP_ANY '*' /* comma, point, blank or apostrophe, but one of them in a number */

/* TL_ERR_ENCODING: no number.  TL_ERR_RANGE: not whole minor units, or more
 * than fits. */
TL_MUST_USE enum tl_status tl_decimal_parse(struct tl_bytes text,
                                            const struct tl_decimal_style *style, int64_t *out);

/* The one reader of amounts that a person types: 1500, 1,500.00, $25, 25 EUR.  TL_ERR_USAGE, with
 * the field "amount": it has a sign, another currency, or more decimals than its currency. */
TL_MUST_USE enum tl_status tl_amount_typed(const char *text, uint16_t currency, int64_t *minor,
                                           struct tl_why *why);
/* The currency that such a text names, or 0.  False: what stands around its digits is none. */
TL_MUST_USE bool tl_amount_typed_currency(const char *text, uint16_t *currency);

/* tl_decimal_above compares the number as it is written, whatever its unit and however
 * many decimals it has.  Fails as tl_decimal_parse does. */
TL_MUST_USE enum tl_status tl_decimal_above(struct tl_bytes text,
                                            const struct tl_decimal_style *style, int64_t limit,
                                            bool *above);

/* tl_decimal_mark is the one character of `text` as a style has it; 0: it is not one. */
char tl_decimal_mark(struct tl_bytes text);

/* tl_decimal_print writes minor units with `exponent` decimals. */
#define TL_DECIMAL_TEXT 64u
void tl_decimal_print(char out[TL_DECIMAL_TEXT], int64_t minor, uint32_t exponent);
/* tl_decimal_whole writes all digits of hi * 2^64 + lo. */
void tl_decimal_whole(char out[TL_DECIMAL_TEXT], uint64_t hi, uint64_t lo);

#endif

/* currency.h -- currencies by their codes, numbers and signs (ISO 4217). */
#ifndef TL_CURRENCY_H
#define TL_CURRENCY_H

#include "tl/bytes.h"

#define TL_USD 840

struct tl_currency {
    char code[4];
    uint32_t number;
    uint32_t decimals;
};

/* tl_currency_find takes "EUR", "978" or "€"; NULL: none of those known here.  A sign that
 * several countries have, like $, is none. */
const struct tl_currency *tl_currency_find(struct tl_bytes text);
/* tl_currency_coded takes only the code, in capitals. */
const struct tl_currency *tl_currency_coded(struct tl_bytes code);
/* tl_currency_in finds a code or sign within a text: "900.00 EUR", "Amount (€)". */
const struct tl_currency *tl_currency_in(struct tl_bytes text);
/* tl_currency_beside also takes ¥ beside an amount for the yen, and then sets *or_yuan. */
const struct tl_currency *tl_currency_beside(struct tl_bytes amount, bool *or_yuan);
/* tl_currency_numbered takes the number the ledger keeps. */
const struct tl_currency *tl_currency_numbered(int64_t number);

#endif

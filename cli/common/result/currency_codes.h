/* currency_codes.h -- turns currencies into their codes, such as USD, where a result leaves.
 *
 * Inside the programs a row has its currency's ISO 4217 number, as the ledger does.  Whatever
 * writes rows for a person or another program calls one of these, so no operation has to. */
#ifndef TL_CURRENCY_CODES_H
#define TL_CURRENCY_CODES_H

#include "tl/json.h"

/* Gives the currency's code.  A number without a known code comes as its digits, and 0, which means
 * no currency, as "".  The text of TL_CURRENCY lives until the end of the block. */
#define TL_CURRENCY_TEXT 24u
const char *tl_currency_text(char room[TL_CURRENCY_TEXT], int64_t number);
#define TL_CURRENCY(...) tl_currency_text((char[TL_CURRENCY_TEXT]){0}, __VA_ARGS__)

/* Gives the caller a copy of the value in which each member "currency" has that text.  The "body"
 * of a ledger record keeps its number, because it shows what its author signed. */
struct tl_json *tl_json_with_codes(const struct tl_json *value);

#endif

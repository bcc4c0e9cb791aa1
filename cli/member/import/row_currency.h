/* row_currency.h -- keeps a row from being recorded in another currency, or with other decimals,
 * than its debt has.
 *
 * A payment entry has no currency of its own, so the contract cannot check this. */
#ifndef TL_ROW_CURRENCY_H
#define TL_ROW_CURRENCY_H

#include "client/client.h"
#include "lists/texts.h"
#include "opened.h"

struct tl_row_currency {
    struct tl_client *client; /* NULL: only the cases of this file are known */
    const struct tl_listener *listener;
    bool warned;
    bool blind;                 /* the key may not read cases */
    int column;                 /* of currencies; -1: none */
    struct tl_text_index cases; /* the currency of each that was seen */
    struct tl_opened *opened;   /* borrowed */
};

/* `header` is NULL where the file has none. */
void tl_row_currency_bind(struct tl_row_currency *check, const struct tl_csv_row *header);
/* Sets result->currency to what the row states.  TL_ERR_REFUSED: the row does not fit the currency
 * of its debt, and result->why says so.  Other errors are the node's, in `why`. */
TL_MUST_USE enum tl_status tl_row_currency_check(struct tl_row_currency *check,
                                                 const struct tl_csv_row *row,
                                                 struct tl_map_result *result, struct tl_why *why);
void tl_row_currency_free(struct tl_row_currency *check);

#endif

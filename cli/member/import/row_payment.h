/* row_payment.h -- what can go wrong when a mapping turns a bank's rows into payments.
 *
 * A payment from before its debt was taken over is already in the open amount.  A returned payment
 * is money out, which such a mapping skips.  A reference may publish the account's balance. */
#ifndef TL_ROW_PAYMENT_H
#define TL_ROW_PAYMENT_H

#include "client/client.h"
#include "lists/texts.h"
#include "opened.h"

struct tl_row_payment {
    const struct tl_map *map;
    struct tl_client *client; /* NULL: no debt is known to be taken over */
    const struct tl_listener *listener;
    struct tl_text_index cases; /* each that was seen, with its take-over day */
    struct tl_opened *opened;   /* borrowed */
    size_t returns;
    bool blind; /* the key may not read cases */
};

/* TL_ERR_REFUSED: the row must wait for a person, and result->why says why.  Other errors are the
 * node's, in `why`. */
TL_MUST_USE enum tl_status tl_row_payment_check(struct tl_row_payment *check,
                                                const struct tl_csv_row *row,
                                                struct tl_map_result *result, struct tl_why *why);
/* Gives the warnings that concern the whole file. */
void tl_row_payment_report(const struct tl_row_payment *check);
void tl_row_payment_free(struct tl_row_payment *check);

#endif

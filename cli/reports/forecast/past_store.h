/* past_store.h -- stores past invoices, from whatever source. */
#ifndef TL_FORECAST_PAST_STORE_H
#define TL_FORECAST_PAST_STORE_H

#include "records/past_invoices.h"

#include "tl/forecast.h"

struct tl_past_row {
    const char *key;                /* the customer's number, or its name */
    const char *name;               /* or the same again */
    struct tl_past_invoice invoice; /* without `customer` and `nth` */
    size_t place;                   /* private */
};

/* With `source` NULL, a customer may be of any.  It reorders the rows.  After a failure some may be
 * stored, and storing them again adds the rest.
 */
TL_MUST_USE enum tl_status tl_past_store(struct tl_workspace *ws, const char *source,
                                         struct tl_past_row *rows, size_t count,
                                         struct tl_past_change *change, struct tl_why *why);

#endif

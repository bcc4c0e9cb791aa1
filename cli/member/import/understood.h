/* understood.h -- what a file would record, for a person to check before anything is sent. */
#ifndef TL_UNDERSTOOD_H
#define TL_UNDERSTOOD_H

#include "batch.h"
#include "tl/json.h"

/* Sets first_day and last_day, if there are entries. */
void tl_understood_dates(struct tl_json *row, const struct tl_batch *batch);
/* A row for each type of entry and currency.  Where the file has no currency, as a list of payments
 * has none, amounts have the decimals of the mapping's `money`. */
struct tl_json *tl_understood_sums(const struct tl_batch *batch,
                                   const struct tl_decimal_style *money);
/* The first three entries, in words. */
struct tl_json *tl_understood_examples(const struct tl_batch *batch);

#endif

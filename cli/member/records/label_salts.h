/* label_salts.h -- the salts that the labels up to a place have, so that nobody reads them all.
 *
 * Failures stay in the handle. */
#ifndef TL_RECORDS_LABEL_SALTS_H
#define TL_RECORDS_LABEL_SALTS_H

#include "records.h"

#include "tl/json.h"

/* `salts` is an array of hex digits.  Not in a transaction. */
void tl_label_salts_put(struct tl_records *records, int64_t place, const struct tl_json *salts);
/* 0: nothing is stored. */
int64_t tl_label_salts_place(struct tl_records *records);
/* The caller's array, or NULL. */
struct tl_json *tl_label_salts_get(struct tl_records *records, int64_t place);

#endif

/* row_paid.h -- notes the rows that open a debt with less than the amount that stands beside it
 * (records/paid_before.h). */
#ifndef TL_ROW_PAID_H
#define TL_ROW_PAID_H

#include "batch.h"
#include "records/paid_before.h"

/* Zeroed at first. */
struct tl_row_paid {
    const struct tl_map_value *open; /* NULL: the mapping or the file does not tell */
    size_t amount;                   /* the column of the whole */
    struct tl_paid_before *debt;
    size_t count;
    size_t cap;
};

/* After tl_map_bind. */
void tl_row_paid_bind(struct tl_row_paid *p, const struct tl_map *map,
                      const struct tl_csv_row *header);
void tl_row_paid_note(struct tl_row_paid *p, const struct tl_map *map, const struct tl_csv_row *row,
                      const struct tl_map_result *result);
/* After the batch is sent, it stores the debts that were new. */
TL_MUST_USE enum tl_status tl_row_paid_keep(struct tl_row_paid *p, const struct tl_batch *batch,
                                            struct tl_records *records, struct tl_why *why);
void tl_row_paid_free(struct tl_row_paid *p);

#endif

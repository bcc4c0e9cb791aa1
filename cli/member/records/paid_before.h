/* paid_before.h -- debts that were imported with their open amount, after a part had been paid.
 *
 * The ledger has nothing of that money.  A payment of the days before the import may be it.
 * Failures stay in the database handle, where no status is returned. */
#ifndef TL_RECORDS_PAID_BEFORE_H
#define TL_RECORDS_PAID_BEFORE_H

#include "records.h"

#include "tl/entry.h"

struct tl_paid_before {
    struct tl_id case_id;
    int32_t on; /* of the import */
    int64_t minor;
};

/* Not in a transaction. */
TL_MUST_USE enum tl_status tl_paid_before_keep(struct tl_records *records,
                                               const struct tl_paid_before *debts, size_t count,
                                               struct tl_why *why);
/* The debt's first amount may already allow for this payment. */
bool tl_paid_before_holds(struct tl_db *db, const struct tl_id *case_id, int32_t on, int64_t minor);

#endif

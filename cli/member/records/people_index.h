/* people_index.h -- the tables by which the member remembers people (accounts/people/index.h).
 *
 * They hold keyed hashes and random keys, outlive a debt, and go with its erasure.  Failures stay
 * in records->db, where no status is returned. */
#ifndef TL_RECORDS_PEOPLE_INDEX_H
#define TL_RECORDS_PEOPLE_INDEX_H

#include "records.h"

/* These two are for a transaction.  The first drops a record that no debtor has any more. */
void tl_people_record_prune(struct tl_records *records, int64_t record);
void tl_people_tables_erase(struct tl_records *records, const struct tl_id *id);

#endif

/* data_terms.h -- the cases whose source forbids training models on them.
 *
 * A connector declares that (connector.h), and the vault field TL_FIELD_DATA_TERMS tells each
 * member that gets the case.  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_DATA_TERMS_H
#define TL_RECORDS_DATA_TERMS_H

#include "records.h"

#include "case_ids.h"
#include "tl/entry.h"

/* In a transaction.  The mark outlasts the connection. */
void tl_data_terms_forbid(struct tl_records *records, const struct tl_id *id);
/* Gives the id of each such case, perhaps twice.  The caller frees them. */
struct tl_case_ids tl_data_terms_cases(struct tl_records *records);

#endif

/* search.h -- the tables of the search index (tl/search.h).  Failures stay in records->db. */
#ifndef TL_RECORDS_SEARCH_H
#define TL_RECORDS_SEARCH_H

#include "records.h"

/* In a transaction, takes a case out of the index. */
void tl_search_tables_erase(struct tl_records *records, const struct tl_id *id);

#endif

/* exported.h -- the part of the records that says which letters, emails and calls were exported.
 *
 * pipeline/exported.h uses the tables.  Here is what a takeover and an erasure need of them. */
#ifndef TL_RECORDS_EXPORTED_H
#define TL_RECORDS_EXPORTED_H

#include "records.h"

/* These two run in the caller's transaction; failures stay in the handles.  `old` is a file of
 * release 0.2.0. */
void tl_exported_take(struct tl_records *records, struct tl_db *old);
void tl_exported_erase(struct tl_records *records, const struct tl_id *id);

#endif

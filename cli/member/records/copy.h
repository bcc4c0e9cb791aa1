/* copy.h -- copies a member's records for a backup, and merges other records into them.
 *
 * Both hold the source's write lock, so the copy is of one moment.  A merge can be repeated: a row
 * that is already there stays. */
#ifndef TL_RECORDS_COPY_H
#define TL_RECORDS_COPY_H

#include "records.h"

/* tl_records_copy writes the records at `location` to a new SQLite file, and needs no key.
 * TL_ERR_NOT_FOUND: they have not been begun. */
TL_MUST_USE enum tl_status tl_records_copy(const char *location, const char *path,
                                           struct tl_why *why);
/* tl_records_check reads an SQLite copy.  TL_ERR_CORRUPT: it is damaged. */
TL_MUST_USE enum tl_status tl_records_check(const char *path, struct tl_why *why);
/* tl_records_take merges the records in a file, if it is there, and removes the file. */
TL_MUST_USE enum tl_status tl_records_take(struct tl_records *to,
                                           const struct tl_records_owner *owner, const char *path,
                                           struct tl_why *why);
/* tl_records_copy_rows adds the rows of a query to a table, by the names of its columns.  Failures
 * stay in the handles. */
void tl_records_copy_rows(struct tl_db *to, const char *table, struct tl_db *from,
                          const char *query);

#endif

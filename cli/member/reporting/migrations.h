/* migrations.h -- takes the reporting databases of earlier releases to today's shape. */
#ifndef TL_BOOK_MIGRATIONS_H
#define TL_BOOK_MIGRATIONS_H

#include "casebook.h"
#include "sight.h"

#define TL_BOOK_FORMAT_OLDEST 12 /* that of release 0.2.0 */

/* Runs the migrations that the database lacks, in one transaction.  It drops no data. */
TL_MUST_USE enum tl_status tl_book_migrate(struct tl_casebook *book, struct tl_why *why);
/* Up to 0.4.0, each key had a database of its own.  The one that has come furthest becomes its
 * sight's, and the others are removed.  The caller holds the folder's lock. */
TL_MUST_USE enum tl_status tl_book_files_migrate(const struct tl_sight_folder *f,
                                                 struct tl_why *why);

#endif

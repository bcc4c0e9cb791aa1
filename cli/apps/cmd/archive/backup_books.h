/* backup_books.h -- reporting databases in the backup of a pruned ledger, which cannot rebuild
 * them.
 *
 * They go in as records/book-*.db, without account numbers: those return from the member's records,
 * where an erasure reaches them.  One thread. */
#ifndef TL_ARCHIVE_BACKUP_BOOKS_H
#define TL_ARCHIVE_BACKUP_BOOKS_H

#include "tl/backup_file.h"

/* Whether an entry of a backup is such a database. */
TL_MUST_USE bool tl_backup_is_book(const char *entry);
/* tl_backup_books_add adds those of the member in `dir`, if the store in `data` lacks its first
 * records.  No node may have that store open.  It warns of a damaged database, and leaves it out.
 */
TL_MUST_USE enum tl_status tl_backup_books_add(struct tl_backup_writer *writer, const char *dir,
                                               const char *data, uint64_t *files,
                                               struct tl_why *why);

#endif

/* backup_records.h -- tells lost records from those that nobody has begun (backup_make.h).
 *
 * The first command after a loss begins new records, so only their id shows it.  DIR/backup-records
 * names the records of the last backup or restore: "file ID" or "server ID".  It lies outside the
 * records' folder, which can be lost whole.  One thread; errors as in tl/file.h. */
#ifndef TL_ARCHIVE_BACKUP_RECORDS_H
#define TL_ARCHIVE_BACKUP_RECORDS_H

#include "tl/file.h"

#define TL_WHOLE_RECORDS_MARK "backup-records"

struct tl_whole_records {
    char line[64]; /* empty: there are no records */
};

/* tl_whole_records_name reads the id in an SQLite copy of the records. */
TL_MUST_USE enum tl_status tl_whole_records_name(struct tl_whole_records *out, const char *copy,
                                                 bool of_server, struct tl_why *why);
/* tl_whole_records_lost: the member had other records than `now`, or the mark is unreadable. */
bool tl_whole_records_lost(const struct tl_whole_records *now, const char *dir);
TL_MUST_USE enum tl_status tl_whole_records_note(const struct tl_whole_records *now,
                                                 const char *dir, struct tl_why *why);

#endif

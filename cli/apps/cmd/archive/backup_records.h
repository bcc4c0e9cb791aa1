/* backup_records.h -- tells lost records from those that nobody has begun (backup_make.h).
 *
 * Their witness shows a loss.  For one from before they had a witness, DIR/backup-records names the
 * records of the last backup or restore: "file ID" or "server ID".  One thread; errors as in
 * tl/file.h. */
#ifndef TL_ARCHIVE_BACKUP_RECORDS_H
#define TL_ARCHIVE_BACKUP_RECORDS_H

#include "tl/file.h"
#include "tl/records_witness.h"

struct tl_backup_records {
    char line[64];                /* empty: there are no records */
    struct tl_records_mark known; /* the witness, read before they were copied */
    bool current;                 /* a copy has all that it knows */
};

/* tl_backup_records_name reads the id in an SQLite copy of the records. */
TL_MUST_USE enum tl_status tl_backup_records_name(struct tl_backup_records *out, const char *copy,
                                                  bool of_server, struct tl_why *why);
/* tl_backup_records_lost: the member had other records than `now`, or the mark is unreadable. */
bool tl_backup_records_lost(const struct tl_backup_records *now, const char *dir);
TL_MUST_USE enum tl_status tl_backup_records_note(const struct tl_backup_records *now,
                                                  const char *dir, struct tl_why *why);

#endif

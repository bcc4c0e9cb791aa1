/* backup_restore.h -- a member's directory out of its backup (backup_make.h).
 *
 * The file is held to its sum before anything is written.  Everything goes where the tallyd.conf
 * in it says; what is there already is never replaced.  The directory is marked first, so that
 * the member cannot vote as if nothing had happened, and gets its genesis file last, so that
 * nothing starts in a directory that is not complete. */
#ifndef TL_ARCHIVE_BACKUP_RESTORE_H
#define TL_ARCHIVE_BACKUP_RESTORE_H

#include "tl/json.h"
#include "tl/keyfile.h"

struct tl_backup_restore {
    const char *file;
    const char *dir; /* empty, or not there */
    const struct tl_keyfile *key;
    bool alone; /* somebody says that no other member has a vote */
};
struct tl_backup_restored {
    char member[TL_MEMBER_ID_MAX + 1];
    char made[32];
    uint64_t files;
    uint64_t height;
    bool incomplete; /* as `backup make` found */
    bool lost_records;
    /* After a restore, sentences about what it could not bring back.  The caller frees the array.
     */
    struct tl_json *missing;
};
TL_MUST_USE enum tl_status tl_backup_restore(const struct tl_backup_restore *plan,
                                             struct tl_backup_restored *restored,
                                             struct tl_why *why);
/* tl_full_backup_read opens and reads all of a backup and checks the records in a temporary file.
 */
TL_MUST_USE enum tl_status tl_full_backup_read(const char *file, const struct tl_keyfile *key,
                                               struct tl_backup_restored *read, struct tl_why *why);
/* tl_backup_records_save writes only the member's records, to a new SQLite file. */
TL_MUST_USE enum tl_status tl_backup_records_save(const char *file, const struct tl_keyfile *key,
                                                  const char *to, struct tl_backup_restored *read,
                                                  struct tl_why *why);
/* Warns of an incomplete backup, and says so in the result's row too. */
void tl_backup_tell_incomplete(const struct tl_backup_restored *read, struct tl_json *row);

#endif

/* backup_retention.h -- where a new backup goes, and which old ones it makes unnecessary.
 *
 *   DIR/MEMBER-2026-09-01T0230Z.backup, then ...0230Z_2.backup in the same minute
 *
 * Only its label (tl/backup_file.h) says whose backup a file is and which of two is older.  A new
 * backup's sequence is the time, or one above the member's highest in the directory if that is
 * more, so the order holds whatever the clock does.
 *
 * Retention considers a regular file with a generated name and this ledger and member in its
 * label.  It leaves everything else alone, including backups that a person named, and
 * incomplete ones, which are named ...0230Z-incomplete.backup.
 *
 * One thread; the caller keeps other backups of the member out.  Errors as in tl/file.h. */
#ifndef TL_ARCHIVE_BACKUP_RETENTION_H
#define TL_ARCHIVE_BACKUP_RETENTION_H

#include "tl/backup_file.h"

struct tl_backup_target {
    const char *given;  /* a directory, or the file's name; borrowed */
    const char *member; /* borrowed */
    struct tl_backup_label label;
    bool is_dir;
    bool incomplete; /* set by the caller: the new backup replaces and removes no other */
    char dir[TL_PATH_MAX];
    char path[TL_PATH_MAX];  /* final after tl_full_backup_publish */
    char aside[TL_PATH_MAX]; /* where the file that had this name went; empty: none did */
};

/* tl_backup_target_init chooses name and label.  TL_ERR_CONFLICT: `given` names a file that is not
 * an earlier backup of this ledger and member. */
TL_MUST_USE enum tl_status tl_backup_target_init(struct tl_backup_target *target, const char *given,
                                                 const struct tl_hash *ledger, const char *member,
                                                 uint64_t now_ms, struct tl_why *why);
/* tl_full_backup_publish names a completed backup.  In a directory it takes a free name.  Under a
 * given file name it succeeds the member's earlier backup, and moves one of unknown origin aside.
 */
TL_MUST_USE enum tl_status tl_full_backup_publish(struct tl_backup_target *target,
                                                  struct tl_backup_writer *writer,
                                                  struct tl_why *why);

struct tl_backup_retention {
    uint32_t removed;
    uint32_t unknown; /* kept: no label, or not readable */
    uint32_t damaged; /* kept, and not counted as a backup */
    char a_damaged[TL_PATH_MAX];
};
/* tl_backup_retain runs after tl_full_backup_publish.  It keeps the newest `keep` backups that
 * verify, the new one first, and removes the older ones.  0 keeps all. */
TL_MUST_USE enum tl_status tl_backup_retain(const struct tl_backup_target *target, uint32_t keep,
                                            struct tl_backup_retention *done, struct tl_why *why);

#endif

/* backup_settings.h -- a member's settings in a backup (backup_make.h), as member_settings.h finds
 * them.
 *
 * Their entries are "send/" and the path from the folder of the settings.  Passwords and keys are
 * among them: the backup is encrypted, and a restore makes every file private.  Mail, letters,
 * invoices and dropped files are not settings, and stay out.  One thread. */
#ifndef TL_ARCHIVE_BACKUP_SETTINGS_H
#define TL_ARCHIVE_BACKUP_SETTINGS_H

#include "tl/backup_file.h"
#include "tl/file.h"
#include "tl/json.h"

/* tl_backup_settings_add counts its entries in *files.  It warns of a file that lies outside the
 * folder or cannot be read, and leaves it out: the ledger's backup must not fail for that. */
TL_MUST_USE enum tl_status tl_backup_settings_add(struct tl_backup_writer *writer,
                                                  const char *genesis, uint64_t *files,
                                                  struct tl_why *why);
/* tl_backup_settings_place gives where an entry belongs.  False: it is not one of these, or its
 * name would lead out of the folder. */
TL_MUST_USE bool tl_backup_settings_place(char out[TL_PATH_MAX], const char *genesis,
                                          const char *entry);
/* tl_backup_settings_open_up gives restored settings the modes that other users' services need. */
void tl_backup_settings_open_up(const char *genesis);
/* tl_backup_settings_missing gives a new array with a sentence for each thing that the restored
 * settings need, and that the backup did not bring. */
struct tl_json *tl_backup_settings_missing(const char *genesis);

#endif

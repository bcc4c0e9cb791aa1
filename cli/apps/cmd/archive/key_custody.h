/* key_custody.h -- a member's backup key, from its making until the owner has it (ADR 161).
 *
 *   DIR/backup.key.pub           the key that backups are encrypted with
 *   DIR/backup-FINGERPRINT.key   its secret half, with mode 0, until somebody proves a copy
 *   DIR/backup.key.offered       an admin's public key, until the operator confirms it
 *
 * No setting names a secret half, so no backup has one.  Keys go by their public half in hex.  One
 * thread; errors as in tl/file.h. */
#ifndef TL_ARCHIVE_KEY_CUSTODY_H
#define TL_ARCHIVE_KEY_CUSTODY_H

#include "office_settings/backups.h"

#define TL_BACKUP_KEY_FILE    "backup.key.pub"
#define TL_BACKUP_KEY_OFFERED "backup.key.offered"
/* Releases up to 0.5.0 used an admin's key at once, and left this file beside it.  While it is
 * there, no backup leaves the machine. */
#define TL_BACKUP_KEY_UNCONFIRMED "backup.key.unconfirmed"
#define TL_BACKUP_FINGERPRINT     16 /* hex digits of the public key */

/* tl_custody_begin makes a key, unless the member has one.  If root calls it, the secret half stays
 * root's. */
TL_MUST_USE enum tl_status tl_custody_begin(const char *dir, struct tl_why *why);
/* Reads the public key in the file `name` of `dir`.  Without `dir`, `name` is a whole path. */
TL_MUST_USE enum tl_status tl_custody_read(char hex[TL_BACKUP_KEY_HEX], const char *dir,
                                           const char *name, struct tl_why *why);
/* Whether this machine has the key's secret half.  `path` is its place in either case. */
bool tl_custody_has_secret(char path[TL_PATH_MAX], const char *dir, const char *hex);
/* tl_custody_offer keeps a key for the operator to confirm. */
TL_MUST_USE enum tl_status tl_custody_offer(const char *dir, const char *hex, struct tl_why *why);
/* tl_custody_hand_over is for a key of which the owner has proved a copy.  It becomes the member's
 * key, and its secret half leaves the machine. */
TL_MUST_USE enum tl_status tl_custody_hand_over(const char *dir, const char *hex,
                                                struct tl_why *why);
/* tl_custody_retire removes the secret half of each key other than `in_use`, once none of the
 * backups in `folder`, nor one from before new rules, needs it.  That of DIR/backup.key.pub stays,
 * because it counts again if the settings stop naming another. */
void tl_custody_retire(const char *dir, const char *folder, const char *in_use);

#endif

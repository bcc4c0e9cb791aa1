/* backup_keys.h -- whether the last backup has the keys and the genesis file of today.
 *
 * The note of a backup has a digest of both.  Any thread. */
#ifndef TL_MEMBERS_BACKUP_KEYS_H
#define TL_MEMBERS_BACKUP_KEYS_H

#include "tl/genesis_schema.h"

#define TL_NEW_KEYS_NEED_BACKUP "make a new backup now: earlier ones lack the new keys"
#define TL_BACKUP_KEYS_LINE     (sizeof "keys \n" + 2u * TL_HASH_BYTES)

/* Of those without which a member cannot work: its node's, and those that may govern. */
bool tl_member_has_same_keys(const struct tl_member *a, const struct tl_member *b);
/* The line for the note; empty if this user cannot read the member's public files. */
void tl_backup_keys_line(char out[TL_BACKUP_KEYS_LINE], const char *dir);
/* False also if that cannot be told, because the backup's note does not name its keys. */
bool tl_backup_lacks_keys(const char *dir);

#endif

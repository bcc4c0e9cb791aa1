/* backups.h -- backups as an admin handles them on a page: the key, and one file to download.
 *
 * The pages store no secret key.  tl/workspace.h has the rules for errors, ownership and threads.
 */
#ifndef TL_SETTINGS_BACKUPS_H
#define TL_SETTINGS_BACKUPS_H

#include "tl/json.h"
#include "tl/keyfile.h"
#include "tl/workspace.h"

/* The routine leaves a backup under this name in the folder of the records, for a day. */
#define TL_BACKUP_HANDOUT "backup.download"
/* With records in PostgreSQL it is also this item (records/items.h), for servers on other machines.
 */
#define TL_BACKUP_HANDOUT_ITEM  ((struct tl_item_name){"handout", "backup"})
#define TL_BACKUP_HANDOUT_BYTES ((size_t)512 << 20)
#define TL_BACKUP_KEY_HEX       (2u * TL_PUBKEY_BYTES + 1u)
#define TL_BACKUP_KEY_TEXT      256u

/* The form for shipping, and the file of its password, by which the routine knows its settings. */
#define TL_SHIP_FORM          "ship"
#define TL_SHIP_PASSWORD_FILE "backup-sftp.secret"

/* tl_backup_key_new gives the text of a new secret key file, which the caller wipes, and its public
 * key. */
TL_MUST_USE enum tl_status tl_backup_key_new(char text[TL_BACKUP_KEY_TEXT],
                                             char hex[TL_BACKUP_KEY_HEX], struct tl_why *why);
/* tl_backup_key_public reads a secret key file.  TL_ERR_USAGE: it is none, or is damaged. */
TL_MUST_USE enum tl_status tl_backup_key_public(struct tl_bytes file, char hex[TL_BACKUP_KEY_HEX],
                                                struct tl_why *why);
/* The public key file.  False: `hex` is no key. */
TL_MUST_USE bool tl_backup_key_text(char text[TL_BACKUP_KEY_TEXT], const char *hex);

/* tl_backups_show gives the caller the flags `on`, `key_on_machine` and `key_offered`, and if there
 * are such: `risk`, `made_s`, `trouble`, and `handout` with the name of the backup that can be
 * downloaded. */
TL_MUST_USE enum tl_status tl_backups_show(struct tl_workspace *ws, struct tl_json **out,
                                           struct tl_why *why);
/* TL_ERR_NOT_FOUND: the routine has left none. */
TL_MUST_USE enum tl_status tl_backup_handout_write(struct tl_workspace *ws, FILE *to,
                                                   struct tl_why *why);

#endif

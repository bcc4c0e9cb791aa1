/* tl/records_place.h -- where a member's records are, and the key to them (ADR 42).
 *
 *   KEYS/records.key   the member's secret: its salt, and the key of personal data in the records
 *   DIR/records/       the records, unless a server has them, and the default reporting databases
 *   DIR/records/place  a tl_records_place, written at each start of the node
 *
 * The node never opens the records.  It makes the folder and tells its member's clients, by that
 * file and by the method RECORDS.  Whoever can write to the folder may use the records.  No state;
 * any thread.  Failure: as in tl/file.h. */
#ifndef TL_RECORDS_PLACE_H
#define TL_RECORDS_PLACE_H

#include "tl/api.h"
#include "tl/config.h"
#include "tl/vault_record.h"

#define TL_RECORDS_FOLDER "records"
#define TL_RECORDS_FILE   "records.db"
/* Among the node's keys, out of the portal's sight.  Asked for this name by a key with the right
 * `submit`, the method RECORDS answers with a zero byte and the file's 32 bytes. */
#define TL_RECORDS_SECRETS_KEY "connections.secret"
#define TL_RECORDS_RESTORED    "restored.db" /* of a server; the first client puts it back */
#define TL_RECORDS_KEY_BYTES   32u

/* `run` is random for each start, so that a copy of the folder on another machine is not taken for
 * it.  `server` is PostgreSQL, or empty.  RECORDS gives `key` only to keys that write entries or
 * use the vault. */
#define TL_RECORDS_PLACE_FIELDS(FIELD, T)                                                          \
    FIELD(T, HASH, ledger, 0, NULL)                                                                \
    FIELD(T, STR, member, TL_MEMBER_ID_MAX, NULL)                                                  \
    FIELD(T, U64, run, UINT64_MAX, NULL)                                                           \
    FIELD(T, STR, folder, TL_PATH_MAX - 1u, NULL)                                                  \
    FIELD(T, STR, server, TL_PATH_MAX - 1u, NULL)                                                  \
    FIELD(T, BIN, key, TL_RECORDS_KEY_BYTES, NULL)
TL_DECLARE_RECORD(tl_records_place, TL_RECORDS_PLACE_FIELDS)

/* VAULTS: the tl_vault records that ever reached the key's member.  With `from` 0 all, by id behind
 * `after`; else those that changed from that leaf on.  TL_ERR_PRUNED: ask for all. */
#define TL_VAULTS_QUERY_FIELDS(FIELD, T)                                                           \
    FIELD(T, U64, from, UINT64_MAX, NULL)                                                          \
    FIELD(T, ID, after, 0, NULL)
#define TL_VAULTS_PAGE_FIELDS(FIELD, T)                                                            \
    FIELD(T, LIST, cases, TL_API_PAGE_MAX, &tl_case_item_record)                                   \
    FIELD(T, BOOL, more, 0, NULL)                                                                  \
    FIELD(T, U64, from, UINT64_MAX, NULL) /* of the next page */                                   \
    FIELD(T, ID, after, 0, NULL)
TL_DECLARE_RECORD(tl_vaults_query, TL_VAULTS_QUERY_FIELDS)
TL_DECLARE_RECORD(tl_vaults_page, TL_VAULTS_PAGE_FIELDS)

/* What the records keep of one case, encrypted. */
#define TL_LABEL_TEXTS_FIELDS(FIELD, T)                                                            \
    FIELD(T, BIN, number, TL_VAULT_VALUE_MAX, NULL)                                                \
    FIELD(T, BIN, customer, TL_VAULT_VALUE_MAX, NULL)                                              \
    FIELD(T, BIN, creditor, TL_VAULT_VALUE_MAX, NULL)                                              \
    FIELD(T, BIN, salt, TL_VAULT_VALUE_MAX, NULL)
TL_DECLARE_RECORD(tl_label_texts, TL_LABEL_TEXTS_FIELDS)

/* tl_records_place_make makes the key and the folder where they are missing, and writes the file.
 */
TL_MUST_USE enum tl_status tl_records_place_make(const struct tl_config *config,
                                                 const struct tl_hash *ledger, const char *member,
                                                 struct tl_why *why);
/* tl_records_place_read reads the file in a records folder.  *place borrows from *file, which the
 * caller frees, also after a failure. */
TL_MUST_USE enum tl_status tl_records_place_read(struct tl_records_place *place,
                                                 struct tl_file_bytes *file, const char *folder,
                                                 struct tl_why *why);
/* tl_records_file_make creates an empty file in a records folder, unless it is there.  It is open
 * to those the folder is open to, whatever the umask, and root creates it for the folder's owner.
 */
TL_MUST_USE enum tl_status tl_records_file_make(const char *folder, const char *name,
                                                struct tl_why *why);
/* tl_records_are_shared: a group may write the records, and the control socket gets that group. */
bool tl_records_are_shared(const struct tl_config *config);

#endif

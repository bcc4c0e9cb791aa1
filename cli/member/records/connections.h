/* connections.h -- a member's connections to its books and banks, in its records.
 *
 * A connection is a name with slots, and each slot holds one JSON value, encrypted under the
 * records' key.  The secrets in its settings and tokens are locked once more, under a key that the
 * portal never gets (tl_workspace_records_unlocked), and bound to the addresses that they go to.  A
 * value lacks them if the records lack that key, or if the key or an address has changed.
 * Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_CONNECTIONS_H
#define TL_RECORDS_CONNECTIONS_H

#include "records.h"

#include "tl/json.h"

#define TL_SLOT_SETTINGS     "settings"
#define TL_SLOT_TOKENS       "tokens"
#define TL_SLOT_DRAFT        "draft"
#define TL_SLOT_DRAFT_TOKENS "draft-tokens"

/* Locks the secrets that an earlier release stored.  It needs the key, and no transaction. */
TL_MUST_USE enum tl_status tl_connection_secrets_lock(struct tl_records *records,
                                                      struct tl_why *why);

/* The caller owns the value.  NULL: the slot is empty. */
struct tl_json *tl_connection_slot_read(struct tl_records *records, const char *name,
                                        const char *slot);
bool tl_connection_has_slot(struct tl_records *records, const char *name, const char *slot);
/* Inside the caller's transaction.  NULL empties the slot. */
void tl_connection_slot_put(struct tl_records *records, const char *name, const char *slot,
                            const struct tl_json *value);
/* The same in a durable transaction of its own. */
TL_MUST_USE enum tl_status tl_connection_slot_write(struct tl_records *records, const char *name,
                                                    const char *slot, const struct tl_json *value,
                                                    struct tl_why *why);
/* The caller owns this array of the names that have the slot, in order.
 */
struct tl_json *tl_connection_names(struct tl_records *records, const char *slot);

/* Opens what TL_SEALED made for another table of a connection, with the same `bound`.  A blob that
 * does not open fails the handle, and gives NULL. */
struct tl_json *tl_connection_unseal(struct tl_records *records, const char *bound,
                                     struct tl_bytes blob);

#endif

/* connection_holds.h -- the holds that a connection or a feed has stored (gate_holds.h).
 *
 * Their subject is "connection NAME", and for a single record "connection NAME: RECORD".  Failures
 * stay in records->db.  One thread. */
#ifndef TL_RECORDS_CONNECTION_HOLDS_H
#define TL_RECORDS_CONNECTION_HOLDS_H

#include "gate_holds.h"

#include "tl/json.h"

#define TL_CONNECTION_SUBJECT 200u
/* `record` may be NULL.  Gives `out`. */
const char *tl_connection_subject(char out[TL_CONNECTION_SUBJECT], const char *name,
                                  const char *record);

/* In a transaction, makes the connection's holds of unreadable records equal these.  `unreadable`
 * has {text, debts} under each record's key; `debts` is an array of ids in hex, and may be empty.
 */
void tl_unreadable_holds_set(struct tl_records *records, const char *name,
                             const struct tl_json *unreadable);
/* In a transaction, for a connection that is removed. */
void tl_connection_holds_drop(struct tl_records *records, const char *name);

#endif

/* records.h -- a member's working records: one database for all its people and programs (ADR 42).
 *
 * It is SQLite or PostgreSQL, so write SQL that both take (db/db.h).  Its tables are declared
 * in tables/tables.h.  One thread. */
#ifndef TL_RECORDS_H
#define TL_RECORDS_H

#include "db/db.h"

#include "tl/hash.h"
#include "tl/vault_box.h"

struct tl_records {
    struct tl_db *db;
    struct tl_vault_data_key key;         /* for personal data */
    struct tl_vault_data_key secrets_key; /* records/connections.h */
    bool has_secrets_key;
    char id[17]; /* random; reporting databases note what they copied from it */
};

struct tl_records_owner {
    struct tl_hash ledger;
    const char *member;
    struct tl_bytes key; /* the member's (tl/records_place.h); empty: not known here */
};

/* tl_records_open opens a file or a PostgreSQL database, and begins the records in an empty one.
 * Records begun without the member's key keep a key of their own.  TL_ERR_WRONG_CHAIN: they are of
 * another ledger, member or key.  TL_ERR_DENIED: they need the key.  TL_ERR_ENCODING: the database
 * holds something else. */
TL_MUST_USE enum tl_status tl_records_open(struct tl_records *records, const char *location,
                                           const struct tl_records_owner *owner,
                                           struct tl_why *why);
void tl_records_close(struct tl_records *records);
/* tl_records_connect opens the database alone.  In PostgreSQL the schema is tallystick_records,
 * unless the connection string names one. */
TL_MUST_USE enum tl_status tl_records_connect(struct tl_db **db, const char *location,
                                              struct tl_why *why);
/* tl_records_derive gives a secret for one purpose, and one value of it. */
void tl_records_derive(struct tl_hash *out, struct tl_bytes key, const char *purpose,
                       struct tl_bytes value);
/* tl_records_commit ends a transaction, and rolls it back if anything in it failed. */
TL_MUST_USE enum tl_status tl_records_commit(struct tl_db *db, struct tl_why *why);
/* In a transaction, applies the rule of every table to a case. */
void tl_records_erase(struct tl_records *records, const struct tl_id *id);
/* tl_records_scrub rewrites an SQLite file and empties its log, so that deleted rows are in
 * neither.  TL_ERR_FULL: another program is reading.  It does nothing on a server. */
TL_MUST_USE enum tl_status tl_records_scrub(struct tl_db *db, struct tl_why *why);
/* tl_records_remove removes an SQLite file with those beside it. */
TL_MUST_USE enum tl_status tl_records_remove(const char *path, struct tl_why *why);

#endif

/* inside.h -- what operations take from a workspace (tl/workspace.h).
 *
 * Each part is opened when it is first asked for, and is lent until the workspace is freed. */
#ifndef TL_WORKSPACE_INSIDE_H
#define TL_WORKSPACE_INSIDE_H

#include "client/client.h"
#include "records/records.h"
#include "records/security_log.h"
#include "replay/past.h"
#include "reporting/casebook.h"

#include "tl/records_place.h"
#include "tl/workspace.h"

/* What the member's node says of its records. */
struct tl_workspace_place {
    bool exists;
    bool has_key;
    char folder[TL_PATH_MAX]; /* empty: out of this user's reach */
    char server[TL_PATH_MAX];
    uint8_t key[TL_RECORDS_KEY_BYTES];
};

/* The salts of the member's labels, so that an unknown number need not read all labels again. */
#define TL_WORKSPACE_SALTS 64u /* each costs a question to the node */
struct tl_workspace_salts {
    int64_t seen; /* the last label's place */
    size_t count;
    char *salt[TL_WORKSPACE_SALTS];
    size_t len[TL_WORKSPACE_SALTS];
};

/* What the queue of calls keeps between operations (pipeline/unmatched.c). */
struct tl_workspace_kept {
    void *what;
    void (*free)(void *what);
};

struct tl_workspace {
    struct tl_workspace_config
        config; /* its texts are the workspace's, and its defaults filled in */
    struct tl_genesis_file genesis;
    struct tl_keyfile key;
    bool has_key;
    struct tl_pubkey book_key;
    struct tl_client *client;
    uint32_t guest; /* that it acts for; 0: none */
    struct tl_party_name guest_name;
    struct tl_actor actor; /* a server sets it for each request */
    bool impatient;        /* a person waits: an operation that finds the node gone fails at once */
    struct tl_workspace_place place;
    struct tl_records records;
    struct tl_workspace_salts salts;
    bool labeled; /* an import saved labels that the vault may lack */
    struct tl_casebook book;
    char book_path[TL_PATH_MAX];
    bool has_lock; /* locks.h */
    uint32_t lock;
    int64_t proven_s; /* when the node was last shown to be current (gate/current.h); or 0 */
    struct tl_workspace_kept kept;
};

/* tl_workspace_release frees a workspace whose reporting database is closed. */
void tl_workspace_release(struct tl_workspace *ws);
const struct tl_listener *tl_workspace_listener(const struct tl_workspace *ws);
/* tl_workspace_self is the id of the party that acts: the guest, or else the key's member. */
const char *tl_workspace_self(const struct tl_workspace *ws);
TL_MUST_USE enum tl_status tl_workspace_genesis(struct tl_workspace *ws,
                                                const struct tl_genesis_file **genesis,
                                                struct tl_why *why);
TL_MUST_USE enum tl_status tl_workspace_client(struct tl_workspace *ws, struct tl_client **client,
                                               struct tl_why *why);

/* tl_workspace_reach is tl_workspace_connect for a caller that must not wait for a node to come
 * back.  A connection that exists retries until the timeout, but a new one is refused at once. */
TL_MUST_USE enum tl_status tl_workspace_reach(struct tl_workspace *ws, struct tl_why *why);
/* tl_workspace_identity reads the genesis and key files. */
TL_MUST_USE enum tl_status tl_workspace_identity(struct tl_workspace *ws, struct tl_why *why);
/* tl_workspace_place fills in ws->place as far as it can be found. */
TL_MUST_USE enum tl_status tl_workspace_place(struct tl_workspace *ws, struct tl_why *why);
/* tl_workspace_records starts an operation on the member's records: it rolls back an open
 * transaction and forgets the last failure.  The caller does not close records->db.
 * TL_ERR_DENIED, with the field "records": this user cannot reach them. */
TL_MUST_USE enum tl_status tl_workspace_records(struct tl_workspace *ws,
                                                struct tl_records **records, struct tl_why *why);

/* tl_workspace_records, with the key of the connections' secrets, which only the node has.
 * TL_ERR_DENIED: the workspace's key lacks the right `submit`. */
TL_MUST_USE enum tl_status tl_workspace_records_unlocked(struct tl_workspace *ws,
                                                         struct tl_records **records,
                                                         struct tl_why *why);
/* As tl_workspace_records, for records that are on this machine, named by the user, or already
 * open.  NULL: they are elsewhere, or do not open. */
struct tl_records *tl_workspace_own_records(struct tl_workspace *ws);
/* tl_workspace_book brings the reporting database up to date, and warns of what it finds.  Call it
 * once in each operation. */
TL_MUST_USE enum tl_status tl_workspace_book(struct tl_workspace *ws, struct tl_casebook **book,
                                             struct tl_why *why);
/* tl_workspace_records, and then tl_workspace_book. */
TL_MUST_USE enum tl_status tl_workspace_databases(struct tl_workspace *ws,
                                                  struct tl_records **records,
                                                  struct tl_casebook **book, struct tl_why *why);
/* tl_workspace_book_if_any is for an operation that has another way.  Where the default database
 * cannot be had (no space, or the node lacks the ledger's beginning), it returns TL_OK with *book
 * NULL and the cause in `absent`. */
TL_MUST_USE enum tl_status tl_workspace_book_if_any(struct tl_workspace *ws,
                                                    struct tl_casebook **book,
                                                    struct tl_why *absent, struct tl_why *why);
/* tl_workspace_book_as_is does not update it; after an update of its own, the caller calls
 * tl_workspace_book_warn. */
TL_MUST_USE enum tl_status tl_workspace_book_as_is(struct tl_workspace *ws,
                                                   struct tl_casebook **book, struct tl_why *why);
void tl_workspace_book_warn(const struct tl_workspace *ws);
/* tl_workspace_book_path sets ws->book_path to the default, which depends on the members and their
 * keys' rights in `names`. */
TL_MUST_USE enum tl_status tl_workspace_book_path(struct tl_workspace *ws,
                                                  const struct tl_genesis *names,
                                                  struct tl_why *why);
void tl_workspace_book_close(struct tl_workspace *ws);

/* tl_workspace_past prepares a walk (replay/past.h). */
TL_MUST_USE enum tl_status tl_workspace_past(struct tl_workspace *ws,
                                             const struct tl_ledger_source *source,
                                             struct tl_past_source *past, struct tl_why *why);

#endif

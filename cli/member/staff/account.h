/* account.h -- an account's row in the member's records, with its seat's key and its proof. */
#ifndef TL_STAFF_ACCOUNT_H
#define TL_STAFF_ACCOUNT_H

#include "password.h"
#include "totp.h"
#include "workspace/inside.h"

#include "tl/security.h"
#include "tl/staff.h"

#define TL_STAFF_BY_PROVIDER "provider:"
/* The secret of a link from a shell begins with this digit, and no other does. */
#define TL_SHELL_LINK 'f'
#define TL_SEAT_TEXT  (TL_MEMBER_ID_MAX + 1u)

/* One operation on the staff's tables: the member's, or those of the workspace's guest.
 *
 * All guests' accounts are in tables of their own, so that no query for the member's staff finds
 * one.  They have the guest's id for a seat, and the server's key makes their proofs. */
struct tl_staff_directory {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_db *db;
    int64_t now_s;
    int64_t restored_s; /* the last restore */
    uint32_t guest;     /* 0: the member */
    char guest_id[TL_SEAT_TEXT];
    const struct tl_keyfile *former_key; /* stands in for the server's key; usually NULL */
};
/* A statement whose first table is the roster's. */
#define TL_ROSTER_SQL(ROSTER, VERB, REST)                                                          \
    ((ROSTER)->guest != 0 ? VERB " guest_" REST : VERB " " REST)
TL_MUST_USE enum tl_status tl_roster_open(struct tl_staff_directory *roster,
                                          struct tl_workspace *ws, struct tl_why *why);
/* Commits the transaction if `status` is TL_OK, and else rolls it back. */
TL_MUST_USE enum tl_status tl_roster_end(const struct tl_staff_directory *roster,
                                         enum tl_status status, struct tl_why *why);

/* Wipe it when done. */
struct tl_staff_account {
    struct tl_staff_member is;
    char seat[TL_SEAT_TEXT];
    /* Its hash, or TL_STAFF_BY_PROVIDER and the hash of an identity; empty: neither yet. */
    char password[TL_PASSWORD_HASH_TEXT];
    uint8_t totp[TL_TOTP_KEY_BYTES + TL_VAULT_OVERHEAD]; /* encrypted */
    int64_t totp_step;                                   /* of the last code that counted */
    struct tl_hash link;
    int64_t link_ends_s; /* 0: there is no link */
    int64_t restored_s;  /* the last restore when it last got a link */
    int64_t removed_s;
    int64_t made_s;
    int64_t signed_in_s;
    struct tl_keyfile key;
    bool has_key;
    bool proven; /* the holder of the seat's key wrote all of this */
};

/* Loops over the accounts that `where` (SQL after FROM staff) selects, with one value or none. */
#define TL_STAFF_ACCOUNTS(account, roster, where, cell)                                            \
    TL_OPENED_RECORDS(struct tl_staff_account, account,                                            \
                      tl_staff_accounts_open(roster, where, cell, &(struct tl_staff_query){}))
#define TL_STAFF_QUERY_TEXT  640u
#define TL_STAFF_QUERY_CELLS 4u
struct tl_staff_query {
    char sql[TL_STAFF_QUERY_TEXT];
    struct tl_cell cells[TL_STAFF_QUERY_CELLS];
};
const void *tl_staff_accounts_open(const struct tl_staff_directory *roster, const char *where,
                                   const struct tl_cell *cell, struct tl_staff_query *room);
/* The number of accounts that `where` selects. */
int64_t tl_staff_accounts_count(const struct tl_staff_directory *roster, const char *where,
                                const struct tl_cell *cells, size_t count);
/* Finds the first such account.  False: there is none, or the database has failed. */
bool tl_staff_account_find(const struct tl_staff_directory *roster, const char *where,
                           struct tl_cell cell, struct tl_staff_account *out);
/* It is proven, not removed, and not from before a restore. */
bool tl_staff_account_is_open(const struct tl_staff_directory *roster,
                              const struct tl_staff_account *account);
/* What removes an account at a time.  Without its proof, the row cannot be opened again by clearing
 * that time. */
#define TL_STAFF_REMOVED                                                                           \
    "removed_s = ?, password = '', totp = NULL, link_ends_s = 0, proof = public_key"
/* Inserts or updates it, with a new proof.  It must have its key. */
void tl_staff_account_save(const struct tl_staff_directory *roster,
                           struct tl_staff_account *account);
void tl_staff_account_end_sessions(const struct tl_staff_directory *roster,
                                   const struct tl_staff_account *account);

/* An event of the security log about the account.  `more` may be empty. */
void tl_staff_account_note(const struct tl_staff_directory *roster, const char *act,
                           const struct tl_staff_account *account, const char *more);

/* Loads the key of account->seat; false: the file is missing, or is not account->is.key. */
bool tl_staff_account_load_key(const struct tl_staff_directory *roster,
                               struct tl_staff_account *account);
/* A secret that only the holder of the seat's key can derive. */
void tl_staff_account_derive(struct tl_hash *out, const struct tl_staff_account *account,
                             const char *purpose, struct tl_bytes value);
/* In constant time. */
bool tl_proof_is(const struct tl_hash *proof, const struct tl_cell *cell);

/* The secret of a link or a session, and what is stored of it. */
void tl_staff_secret_new(char secret[TL_SESSION_TEXT]);
void tl_staff_secret_hash(struct tl_hash *out, const char *secret);
struct tl_cell tl_cell_hash(const struct tl_hash *hash);

/* Both put what was typed into its one form, and name their field if they refuse it. */
enum tl_status tl_login_read(char out[TL_STAFF_LOGIN_TEXT], const char *typed, struct tl_why *why);
TL_MUST_USE enum tl_status tl_staff_name_read(char out[TL_STAFF_NAME_TEXT], const char *typed,
                                              struct tl_why *why);
/* TL_ERR_CONFLICT: an account that is not removed has it. */
TL_MUST_USE enum tl_status tl_login_is_free(const struct tl_staff_directory *roster,
                                            const char *login, struct tl_why *why);

#endif

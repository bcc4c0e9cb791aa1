/* casebook.h -- a member's own cases in a local database, which follows the ledger.
 *
 * Whoever reads the book brings it up to date first, so no other program has to run.  Leaves come
 * in pages of the feed (FEED in api.h); what a page leads to and the number of the next leaf are
 * one transaction, so each leaf is in the book once, whatever is switched off in between, and two
 * programs may follow at the same time.  A case that comes to its member later brings its past.
 *
 * All of it follows from the ledger: a book that is lost is made again, and so is one that follows
 * another history than the ledger's.  On a server no transaction is open while the node
 * is asked.  A record that does not decode fails the operation; a failure does not affect the next
 * operation on the same handle.  One thread. */
#ifndef TL_CASEBOOK_H
#define TL_CASEBOOK_H

#include "base/keyed.h"
#include "base/moment.h"
#include "client/client.h"
#include "client/history.h"

#include "db/db.h"

/* The last leaf, and the entry that what follows at once may come from. */
struct tl_book_last {
    uint64_t leaf;
    uint64_t entry; /* UINT64_MAX: none */
    uint32_t author;
};

struct tl_book_policy;  /* policies.c */
struct tl_book_records; /* seen_cases.c */
struct tl_supposed;     /* pipeline/supposed.h */

struct tl_casebook {
    struct tl_pubkey key;   /* the client's, or one that sees the same */
    struct tl_pubkey owner; /* that key, or its sight (sight.h) */
    struct tl_db *db;
    struct tl_client *client;
    const struct tl_genesis *names;
    struct tl_keyed parties;       /* the ids that were found there */
    char recorded[TL_MOMENT_TEXT]; /* the text of recorded_ms; "": none yet */
    uint64_t recorded_ms;
    uint64_t next;         /* leaf to go on with */
    uint64_t height;       /* of the last page; after an update, of the book */
    uint64_t began_ms;     /* the transaction */
    uint64_t signers_next; /* signers.h */
    struct tl_book_last last;
    struct tl_block_mark stored;  /* in the book, when last read */
    struct tl_block_mark checked; /* a stored one that the node is known to have */
    struct tl_block_mark seen;    /* the node's newest block, when last asked */
    int32_t closed_on;            /* the last day that is over */
    /* While this is set, `closed_on` may be a day to come, and the book is not updated. */
    struct tl_supposed *supposed;
    struct tl_book_policy *policies;
    struct tl_book_records *records; /* while much is read */
    bool unindexed;                  /* a first build dropped indexes; only speed depends on it */
    bool past_missing;               /* the node has not all of a case that came later */
    bool ahead;                      /* it has leaves that the node has not */
    bool unconfirmed;                /* the node was restored, and waits for the other members */
    bool foreign;                    /* the key now sees other debts than it holds */
    bool rebuilt;                    /* by the last update: it followed another history */
};

/* tl_casebook_open makes the book or opens it; no path: one that is gone when it is closed.  A new
 * one is for `key` alone, or with `shared` for its sight.  TL_ERR_WRONG_CHAIN: the book is for
 * another key, sight or ledger.
 */
TL_MUST_USE enum tl_status tl_casebook_open(struct tl_casebook *book, const char *path,
                                            struct tl_client *client, const struct tl_pubkey *key,
                                            bool shared, struct tl_why *why);
void tl_casebook_close(struct tl_casebook *book);
/* tl_casebook_update follows at least to the ledger's present end, and stops after a whole block
 *.  A node that is behind changes nothing.  TL_ERR_PRUNED: the node lacks leaves that are
 * needed.  TL_ERR_STALE: it is behind a book that is not complete.  TL_ERR_FORK: programs write the
 * book from nodes with different histories.  TL_ERR_WRONG_CHAIN: see `foreign`. */
TL_MUST_USE enum tl_status tl_casebook_update(struct tl_casebook *book, struct tl_why *why);

/* The days from the last closed day, to which the book counts, to today; at least 0. */
int64_t tl_casebook_lag(const struct tl_casebook *book);

/* tl_casebook_status says how the reads of this operation went. */
TL_MUST_USE enum tl_status tl_casebook_status(const struct tl_casebook *book, struct tl_why *why);
/* The same after reading the records too. */
TL_MUST_USE enum tl_status tl_databases_status(const struct tl_casebook *book,
                                               const struct tl_db *records, struct tl_why *why);

/* tl_casebook_own adds the member's own `number` and `customer` to a row about a `case`, where the
 * book has them. */
struct tl_json;
void tl_casebook_own(struct tl_casebook *book, struct tl_json *row);

/* tl_casebook_stored_height is the height of the last records that any program stored. */
uint64_t tl_casebook_stored_height(struct tl_casebook *book);
/* tl_casebook_accounts is the height that the members' accounts are as of; -1: the book has them
 * not, as they are too many or too large. */
int64_t tl_casebook_accounts(struct tl_casebook *book);

/* tl_casebook_check holds every case to what the node has of it, and each case's payments to their
 * sum there.  The book follows meanwhile. */
struct tl_casebook_checked {
    int64_t cases;
    int64_t differ;          /* cases that are missing, too many, or not as at the node */
    int64_t payments_differ; /* cases whose payments do not come to what the ledger says was paid */
    int64_t accounts_height; /* tl_casebook_accounts */
    int64_t refunded;        /* cases where money was paid out, whose sums are not compared */
};
TL_MUST_USE enum tl_status tl_casebook_check(struct tl_casebook *book,
                                             struct tl_casebook_checked *out, struct tl_why *why);

#endif

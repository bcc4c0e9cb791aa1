/* backup_make.h -- everything a member is, into one encrypted file (tl/backup_file.h).
 *
 *   about             text: whose it is, and of when
 *   tallyd.conf, member.txt, tls.crt, tls.next.crt, peers.tally, keys/NAME
 *   records/NAME      the member's records; of a pruned ledger also its reporting databases
 *   data/NAME         the ledger's store
 *   vault/blobs/HH/NAME, vault/reads.log...
 *   vault-keys        a backup file of its own, to the same key (tl/backup_stage.h)
 *   send/PATH         the settings of the sender and the routine
 *   genesis.tally     last: without it nothing starts, so what was put back in part does not
 *
 * Never the signer's journal: an old one has forgotten votes (PROTOCOL A.8).
 *
 * A running node puts ledger and vault aside at one moment and goes on; a stopped one's are
 * read where they are.  One thread; one backup of a member at a time.  Root works in the
 * member's directory as its owner (base/owner.h). */
#ifndef TL_ARCHIVE_BACKUP_MAKE_H
#define TL_ARCHIVE_BACKUP_MAKE_H

#include "backup_retention.h"
#include "backup_vault.h"
#include "series.h"

#include "tl/file.h"
#include "tl/sign.h"
#include "tl/why.h"

struct tl_backup_request {
    const char *dir;    /* the member's */
    const char *target; /* a file, or a directory in which a new one gets member and time as name */
    const char *key;    /* that asks the node; NULL: author-main.key */
    struct tl_pubkey to;
    uint32_t keep;            /* in a directory, the newest so many of the member stay; 0: all */
    uint32_t timeout_ms;      /* of the node's answer */
    struct tl_series *series; /* if the caller has it open; else NULL */
};
struct tl_backup_made {
    char path[TL_PATH_MAX];
    uint64_t bytes;
    uint64_t files;
    struct tl_backup_retention old;
    char aside[TL_PATH_MAX]; /* where the earlier backup of that name went, or empty */
    bool in_dir;             /* the target is a directory */
    bool written;            /* set also when a later step fails */
    bool running;
    struct tl_backup_losses lost;
    bool lost_records;
    bool incomplete; /* by either of those two, so every earlier backup stays */
};
TL_MUST_USE enum tl_status tl_full_backup_make(const struct tl_backup_request *plan,
                                               struct tl_backup_made *made, struct tl_why *why);

/* The id of the member in that directory. */
TL_MUST_USE enum tl_status tl_backup_member(const char *dir, char id[TL_MEMBER_ID_MAX + 1],
                                            struct tl_why *why);
/* cmd_backup_make.c: the value of --for, which may be NULL. */
TL_MUST_USE enum tl_status tl_backup_key_load(const char *path, struct tl_pubkey *to,
                                              struct tl_why *why);
/* Writes the next changes of plan->series to its file `waiting`.  The node must run. */
TL_MUST_USE enum tl_status tl_backup_changes_make(const struct tl_backup_request *plan,
                                                  struct tl_backup_made *made, struct tl_why *why);

#endif

/* private.h -- what only the files of apps/cmd/audit share. */
#ifndef TL_CMD_AUDIT_PRIVATE_H
#define TL_CMD_AUDIT_PRIVATE_H

#include "audit_run.h"

#include "client/client.h"
#include "client/genesis_file.h"

#include "tl/audit.h"
#include "tl/blame.h"
#include "tl/epoch.h"
#include "tl/keyfile.h"
#include "tl/position.h"
#include "tl/receipt.h"
#include "tl/store_rocksdb.h"
#include "tl/tlog_policy.h"
#include "tl/why.h"
#include "tl/witness.h"
#include "tl/workspace.h"

/* ---- blame.c ----
 * Two stories of one ledger that cannot both be true: who told both.
 *
 * A story is an export, or a receipt.  Nothing in either is believed before its
 * signatures verify under the genesis file and the epochs it leads to; then the
 * members are named by pairs of their own signatures (PROTOCOL A.9).  Two
 * receipts are enough when their certificates are of one view; otherwise the
 * ancestry of the later block is needed, which only an export has. */

/* tl_blame_words names the two messages that contradict each other. */
const char *tl_blame_words(uint32_t kind);

struct tl_blame_verdict {
    uint64_t height; /* of the first blocks that differ; of receipts: of the lower one */
    uint64_t epoch;
    uint32_t count; /* of evidence: one for each member that is named */
    struct tl_evidence evidence[TL_MEMBERS_MAX];
    char member[TL_MEMBERS_MAX][TL_MEMBER_ID_MAX + 1]; /* names, one for each evidence */
};

/* TL_ERR_NOT_FOUND: the two do not contradict each other.  Other statuses: one of
 * them is not what it claims, or not enough. */
TL_MUST_USE enum tl_status tl_blame_files(struct tl_blame_verdict *out,
                                          const struct tl_genesis_file *genesis, const char *a,
                                          const char *b, struct tl_why *why);

/* ---- feed.c ----
 * A node's ledger as a live source for an audit (audit.h).
 *
 * Blocks are fetched page by page from the one after the replica's tip on.  Every
 * poll begins with the block at the tip itself: a node that shows another one
 * there, with a quorum's certificate, forked, and the feed ends with TL_ERR_FORK; a
 * node that has ended before what was final for longer than the patience was rolled
 * back, TL_ERR_ROLLBACK.  A node that does not answer is no alarm: it is asked
 * again.  What a node shows is only compared and passed on; the audit judges it.
 *
 * One thread; borrows all it is given. */

/* A final header in memory of its own, with the epochs that lead to its signers. */
struct tl_feed_final {
    uint64_t height;
    uint32_t signers;
    uint8_t *bytes; /* encoded tl_final */
    size_t len;
};

struct tl_feed {
    struct tl_client *client;
    struct tl_store *store;               /* the replica's: what was found right */
    const struct tl_audit_report *report; /* of the audit that is fed */
    uint64_t floor;                       /* height that was final at the last run */
    uint32_t poll_ms;
    uint32_t patience_ms;
    bool once;             /* a node that does not answer is a failure */
    bool (*stopped)(void); /* somebody asked to end */

    struct tl_why why;
    /* After TL_ERR_FORK: what contradicts each other (tl_feed_close frees both). */
    struct tl_feed_final ours;
    struct tl_feed_final theirs;

    bool started;
    bool polled;
    uint64_t next;      /* height to ask for; 0: begin a poll */
    uint64_t tip;       /* the node's */
    uint64_t behind_ms; /* when the node was first seen behind; 0: it is not */
    struct tl_list blocks;
    struct tl_block_item item;
    struct tl_bytes decisions; /* of the item, not yet given */
    bool seal_due;
    bool cert_due;
};

struct tl_audit_source tl_feed_source(struct tl_feed *feed);
void tl_feed_close(struct tl_feed *feed);

/* tl_feed_hash gives the hash of the replica's block at a height. */
TL_MUST_USE enum tl_status tl_feed_hash(struct tl_store *store, uint64_t height,
                                        struct tl_hash *hash);

/* ---- follow.c ----
 * An auditor's non-voting replica that verifies as it goes.
 *
 *   DIR/genesis.tally   the ledger it follows
 *   DIR/data/           the whole ledger as replayed here: blocks, certificates,
 *                       leaves, state; as a stopped node's, so that `tally audit`,
 *                       `tally export --dir` and `tally tiles --dir` take it
 *   DIR/cosign.key      the auditor's own key, made at the first start
 *   DIR/position        the last certified block replayed, signed (position.h)
 *   DIR/checkpoint      the same as a cosigned checkpoint for tools of others
 *   DIR/alarms/         evidence: both sides of a fork or rollback, broken promises
 *
 * Alarms end it: TL_ERR_ROLLBACK, TL_ERR_FORK, TL_ERR_DIVERGED and
 * TL_ERR_BROKEN_PROMISE, each with its exit code; anything else that does not
 * verify ends it as the audit of a file would.  A node that does not answer is
 * waited for.  Started again it goes on at its position, and holds the node to it. */

struct tl_follow_plan {
    const char *dir;
    const char *promises; /* directory of inclusion promises to watch, or NULL */
    bool once;            /* end when the node has no more */
    uint32_t poll_ms;
    uint32_t patience_ms; /* how long a node may be behind its own past */
};

/* tl_follow_run follows until it is stopped by a signal, has caught up (once), or
 * raises an alarm, which *why tells.  The workspace must be connected. */
TL_MUST_USE enum tl_status tl_follow_run(const struct tl_follow_plan *plan, struct tl_workspace *ws,
                                         struct tl_audit_outcome *outcome, struct tl_why *why);

/* follow_dir.c: the directory of an auditor's replica: files, key, position. */

struct tl_follow_dir {
    const char *path;
    const struct tl_genesis_file *genesis;
    struct tl_dirlock lock;
    struct tl_keyfile key;
    struct tl_store *store;
    struct tl_position position; /* height 0: none yet */
    uint8_t seen[TL_NOTE_BYTES_MAX];
};

/* tl_follow_dir_open makes the directory at the first start, and afterwards holds
 * it to the genesis and its position to the key. */
TL_MUST_USE enum tl_status tl_follow_dir_open(struct tl_follow_dir *dir, const char *path,
                                              const struct tl_genesis_file *genesis,
                                              struct tl_why *why);
void tl_follow_dir_close(struct tl_follow_dir *dir);
/* tl_follow_dir_seen remembers a checkpoint of the node in the position. */
void tl_follow_dir_seen(struct tl_follow_dir *dir, struct tl_bytes note, uint64_t time_s,
                        uint64_t size);
/* tl_follow_dir_save writes position and checkpoint; the store is synced first. */
TL_MUST_USE enum tl_status tl_follow_dir_save(struct tl_follow_dir *dir, struct tl_why *why);
/* tl_follow_dir_alarm writes a piece of evidence to alarms/NAME. */
TL_MUST_USE enum tl_status tl_follow_dir_alarm(const struct tl_follow_dir *dir, const char *name,
                                               struct tl_bytes bytes, struct tl_why *why);

/* ---- witness_dir.c ----
 * What a witness keeps, and how it judges with it.
 *
 *   DIR/name            what it cosigns under, one line
 *   DIR/cosign.key      its key
 *   DIR/logs/HASH.note  for each log the checkpoint it cosigned last, with its own
 *                       cosignature; HASH is SHA-256 of the origin, in hex
 *
 * A checkpoint is on disk, and its name too, before its cosignature leaves: after
 * any crash the witness knows everything it ever signed.  A file that its own key
 * did not sign stops it: a witness without its memory must not sign. */

#define TL_WITNESS_LOGS_MAX 64u

struct tl_witness_dir {
    const char *path;
    struct tl_dirlock lock;
    struct tl_keyfile key;
    char name[TL_NOTE_NAME_MAX + 1];
    struct tl_note_key own;
    uint32_t count;
    struct tl_witness_log log[TL_WITNESS_LOGS_MAX];
    struct tl_note_key *keys[TL_WITNESS_LOGS_MAX]; /* owned; the same as log[i].keys */
    /* Owned: the policies that name logs and their keys. */
    uint32_t policies;
    struct tl_file_bytes text[TL_WITNESS_LOGS_MAX];
    struct tl_tlog_policy *policy[TL_WITNESS_LOGS_MAX];
};

/* tl_witness_dir_open makes the directory at the first start, when `name` must be
 * given; later it must be the same or NULL. */
TL_MUST_USE enum tl_status tl_witness_dir_open(struct tl_witness_dir *dir, const char *path,
                                               const char *name, struct tl_why *why);
void tl_witness_dir_close(struct tl_witness_dir *dir);
/* tl_witness_dir_add takes the `log` lines of a tlog-policy: keys of one name speak
 * for one log.  What was cosigned of it before is read. */
TL_MUST_USE enum tl_status tl_witness_dir_add(struct tl_witness_dir *dir, const char *policy,
                                              struct tl_why *why);
/* tl_witness_dir_answer answers an add-checkpoint: the code, and the body to send.
 * When the disk fails the answer is 500 and nothing was cosigned. */
uint16_t tl_witness_dir_answer(struct tl_witness_dir *dir, struct tl_bytes request, uint64_t time_s,
                               struct tl_buf *body, struct tl_why *why);

#endif

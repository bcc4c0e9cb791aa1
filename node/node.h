/* node.h -- the state of a running node, owned by one loop.
 *
 * One thread (loop.c) takes mail and calls the files below; none of them blocks
 * and none is called from another thread, except the run functions of jobs
 * (agree/verify.c on the signature pool, state/disk_write.c on the disk thread), which
 * touch only what is marked shared here.  Each file calls those below it, or beside it
 * in its folder, and none of them calls back.
 *
 *   start.c       opening a node, and closing it
 *   loop.c        mail in, work out, timers
 *   epoch.c       which epoch is in force, and turning to the next
 *   scrub.c       looks for damage; state/damage.h has the files that repair it
 *   checks.c      mail through the signature pool, and what that found
 *
 *   api/          requests.c   what clients ask, in turn (turns.h)
 *                 submit.c     envelopes from clients and members
 *                 query.c      questions that read (most of them: tl/readable.h)
 *                 feed.c       leaves in order, and who waits for the next
 *                 report.c     STATUS
 *                 health.c     whether an entry can be recorded now (health.h)
 *                 access.c     who may ask what (access.h)
 *   vault/        personal data (vault.h)
 *   sync/         catchup.c    final blocks from others after being away
 *                 snapshot_fetch.c  another's snapshot for us, after being away for long
 *                 rejoin.c     coming back without the signer's journal
 *                 level.c      whether anybody is ahead of us
 *                 standing.c   which members can vote (standing.h)
 *   agree/        disk_written.c  a group of writes is on disk: what waited for it
 *                 agree.c      consensus core: events in, effects carried out in order
 *                 propose.c    mempool -> block
 *                 finality.c   what happens when blocks are final
 *                 execute.c    blocks through the chain
 *                 behind.c     asks for final blocks, when others are ahead
 *                 outbox.c     frames that wait for a ticket
 *                 late.c       certificates that can wait
 *                 evidence.c   members that contradicted themselves (evidence.h)
 *                 closing.c    days that are over, closed by own_entries.c
 *                 checkpoint.c signatures of checkpoints
 *                 identity.c   which member this is, and by which keys
 *                 verify.c     what is checked before the loop believes it
 *   state/        bodies.c     blocks that are not final yet, by hash
 *                 disk_write.c groups of writes on their way to the disk, and their tickets
 *                 own_events.c what the core is told next
 *                 serve.c      snapshots for others; built by snapshot_file.c
 *                 replace.c    a ledger that came as a snapshot takes the old one's place
 *                 tripwire.c   our execution refutes what a quorum certified
 *                 compare.c    a state kept for a member that compares its own
 *                 disk_room.c  what is left on the disks
 *                 clock_guard.c  whether the machine's clock can be believed
 *                 notes_past.c notes on leaves that an older program executed
 *   net/          addresses.c  where members have moved (addresses.h)
 *                 answer.c     answers to clients */
#ifndef TL_NODE_NODE_H
#define TL_NODE_NODE_H

#include "api/access.h"
#include "net/addresses.h"
#include "net/wire.h"
#include "state/clock_guard.h"
#include "state/damage.h"
#include "state/disk_room.h"
#include "sync/standing.h"
#include "tl/api_socket.h"
#include "tl/authors.h"
#include "tl/bft.h"
#include "tl/chain.h"
#include "tl/config.h"
#include "tl/contract.h"
#include "tl/keyfile.h"
#include "tl/known.h"
#include "tl/mempool.h"
#include "tl/net.h"
#include "tl/signer.h"
#include "tl/statediff.h"
#include "tl/together.h"
#include "tl/version.h"
#include "tl/watchers.h"
#include "tl/workers.h"
#include "vault/vault.h"
#include "work/turns.h"

/* Work beside the loop that is neither a signature nor a sync: done on one thread
 * of its own, told to the loop by `done`; `drop` frees what the loop never heard of. */
struct tl_node;
struct tl_task {
    struct tl_job job;
    void (*done)(struct tl_node *node, struct tl_task *task, enum tl_status status);
    void (*drop)(struct tl_task *task);
};

/* Blocks whose place clients may still ask for after they are final. */
#define TL_NODE_PLACES 65536u
/* Unsent frames for one member. */
#define TL_NODE_QUEUE_BYTES (24u << 20)
/* Clients that wait for finality; conversations are left for those who ask, or stop. */
#define TL_NODE_WAITERS (TL_API_CONVERSATIONS - 64u)
/* Conversations that neither they nor questions that wait may take: who asks for the status, or
 * hands something in, finds one. */
#define TL_NODE_SPARE 16u
/* Those who wait for new leaves, and how many of them one key may be. */
#define TL_NODE_FOLLOWERS        64u
#define TL_NODE_FOLLOWERS_OF_KEY 8u
/* Frames of one member whose signatures are being checked. */
#define TL_NODE_CHECK_BYTES (16u << 20)
/* Frames to one member that wait for the disk. */
#define TL_NODE_OUT_BYTES (1u << 20)
/* Of n members each may have an n-th of the loop's time for its questions, and an n-th of
 * this at a stretch: traitors, who are fewer than a third, do not stop us. */
#define TL_NODE_ANSWERS_US 1000000u
/* Keys of the host's own in the store (keys.h). */
#define TL_KEY_HELD_BLOCK 0xe0u /* view u64be ‖ hash -> block bytes */
#define TL_KEY_HELD_CERT  0xe1u /* kind u8 ‖ view u64be [‖ 1: the other] -> certificate */
#define TL_KEY_HELD_GUILT 0xe2u /* epoch u64be ‖ view u64be ‖ member u8 -> tl_body_evidence */

/* What is counted, for STATUS. */
#define TL_NODE_COUNTERS(X)                                                                        \
    X(blocks_final)                                                                                \
    X(envelopes_final)                                                                             \
    X(blocks_proposed)                                                                             \
    X(blocks_refused)                                                                              \
    X(views_timed_out)                                                                             \
    X(envelopes_admitted)                                                                          \
    X(envelopes_refused)                                                                           \
    X(requests)                                                                                    \
    X(requests_refused)                                                                            \
    X(frames_refused)                                                                              \
    X(frames_unknown)                                                                              \
    X(signatures_refused)                                                                          \
    X(evidence)                                                                                    \
    X(syncs)                                                                                       \
    X(blocks_caught_up)                                                                            \
    X(chunks_given)                                                                                \
    X(chunks_taken)                                                                                \
    X(chunks_refused)

struct tl_node_counters {
#define X(name) uint64_t name;
    TL_NODE_COUNTERS(X)
#undef X
};

/* A block on its way to finality: as received, or our own. */
struct tl_held {
    struct tl_held *next;
    struct tl_bft_block block;
    bool sealed;
    bool unchecked;        /* the core asked for a check and the chain had no room */
    struct tl_bytes bytes; /* owned */
};

/* A frame that may leave once its ticket is on disk.  A proposal is sealed then
 * and not before. */
struct tl_outgoing {
    struct tl_outgoing *next;
    uint64_t ticket;
    uint32_t to; /* TL_BFT_EVERYBODY: everybody */
    enum tl_message number;
    bool proposal;
    struct tl_hash hash;
    size_t len;
    uint8_t bytes[];
};

/* An event of ours for the core, told after the step at hand. */
struct tl_own_event {
    struct tl_own_event *next;
    struct tl_bft_event event;
    struct tl_bft_block block;
    struct tl_vote vote;
};

/* Where an envelope went, for those who wait or ask again. */
struct tl_place {
    struct tl_hash envelope;
    uint64_t height;
    uint64_t first_leaf;
    uint64_t leaves;
    uint32_t next; /* of the same bucket, plus one; 0: the last */
};

struct tl_waiter {
    struct tl_pubkey key; /* that asked */
    uint64_t conversation;
    uint64_t nonce;
    struct tl_hash envelope;
    uint64_t deadline_ms;
};

/* Everything one sync makes durable. */
#define TL_SYNC_GROUP_VOTES 64u
/* A group nobody waits for goes with the next one, or alone after so long. */
#define TL_SYNC_GROUP_CALM_MS 5u
struct tl_sync_group {
    bool dirty;
    bool stored;           /* something was put into the store */
    bool store_first;      /* a vote rests on a certificate that may not be on disk yet */
    bool urgent;           /* somebody waits for it: not only a block that is final anyway */
    uint64_t since_ms;     /* monotonic, when it could first have been written */
    uint64_t final_height; /* 0: no block became final in it */
    uint32_t votes;
    struct tl_vote vote[TL_SYNC_GROUP_VOTES];
};

struct tl_catchup {
    bool active;
    bool told; /* somebody has said how far the ledger is, since we started */
    uint32_t from;
    uint64_t height;  /* that was asked for */
    uint32_t without; /* members in a row that do not hold the next block */
    uint64_t asked_ms;
    bool checking;
};

/* Who has said how far it is, on its connection of now. */
struct tl_level {
    uint32_t told; /* one bit each */
    uint64_t asked_ms;
};

/* A member without its journal, until it can vote again. */
struct tl_rejoining {
    bool due;    /* it waits for q others to say where they stand */
    bool fenced; /* it has a new journal, and waits to be past that journal's floor */
    struct tl_hash nonce;
    uint64_t asked_ms;
    uint64_t epoch; /* that the answers are of */
    bool heard[TL_MEMBERS_MAX];
    uint64_t view[TL_MEMBERS_MAX]; /* of the certificate they sent */
};

/* What this member found when its execution and a quorum's certificate differed. */
struct tl_divergence {
    uint64_t height; /* of the block; 0: there is none */
    uint64_t view;
    struct tl_hash block;
    struct tl_hash certified_root;
    struct tl_hash own_root;
    enum tl_status executed; /* here; TL_OK: own_root is what it gave */
    bool found;              /* the key in `diff` is the first that differs */
    bool leaves_only;        /* the states agree, the leaves differ */
    bool damaged;            /* its value here was not the certified one before the block */
    size_t key_len;          /* 0: the key of that hash is not here */
    uint8_t key[TL_STATE_KEY_MAX];
    struct tl_statediff diff;
    uint32_t with; /* the member it was compared with */
};

struct tl_tripwire {
    bool tripped; /* no vote, no block, no entry until somebody has looked */
    bool comparing;
    struct tl_divergence found;
    struct tl_overlay *state; /* what the block leads to here */
    uint32_t asked;           /* the member asked last */
    uint64_t asked_ms;
    uint64_t until_ms; /* comparing is given up then */
};

struct tl_cosigns {
    uint64_t height;
    uint64_t size;
    struct tl_hash root;
    bool due; /* the ledger may have grown since */
    struct tl_block_time {
        uint64_t height;
        uint64_t time_ms;
    } durable;
    size_t len[TL_MEMBERS_MAX];
    uint8_t lines[TL_MEMBERS_MAX][2048];
};

/* Certificates on their way to everybody, oldest first: late.c. */
#define TL_NODE_LATE 64u
struct tl_late_cert {
    enum tl_vote_kind kind;
    uint64_t view;
    uint64_t due_ms; /* monotonic */
    size_t len;
    uint8_t bytes[TL_CERT_BYTES_MAX];
};
struct tl_late {
    uint32_t first;
    uint32_t count;
    struct tl_late_cert cert[TL_NODE_LATE];
};

/* closing.c: this node's turn to close the days. */
struct tl_closing {
    struct tl_clock seen; /* the calendar when the wait began */
    uint64_t looked_ms;
    uint64_t turn_ms; /* 0: nothing is due */
    uint32_t tries;   /* since the calendar last moved */
};

struct tl_node {
    struct tl_config config;
    char id[TL_MEMBER_ID_MAX + 1];
    uint32_t self;
    struct tl_file_bytes genesis_file;
    struct tl_genesis genesis; /* shared, constant: of epoch 0 */
    struct tl_hash chain_id;   /* shared, constant */
    struct tl_epoch epoch;     /* in force; constant while jobs run, as are the next four */
    struct tl_chain_epoch era; /* what it stands on */
    struct tl_voters voters;   /* shared */
    uint8_t epoch_plan[TL_EPOCH_PLAN_MAX]; /* what `epoch` borrows */
    bool holds_key;                        /* all keys that this epoch names for us */
    bool turn_due;                         /* the core says that its epoch is over */
    /* A successor's first block has ended it.  The core never hears of that block, because its
     * certificate has no quorum. */
    bool succeeded;
    bool snapshot_wanted; /* a member waits for one */
    struct tl_file_bytes peers_file;
    struct tl_epoch peers;         /* number 0: none */
    struct tl_genesis net_genesis; /* what the network was opened with */
    uint32_t net_removed;          /* the same */
    uint8_t net_members[TL_GENESIS_BYTES_MAX];
    struct tl_keyfile log_key;
    struct tl_keyfile cosign_key;
    struct tl_keyfile vault_key;
    struct tl_tls_identity identity;
    struct tl_dirlock lock;

    struct tl_mailbox *mailbox;
    struct tl_net *net;
    struct tl_addresses addresses;
    struct tl_standings standings;
    struct tl_api_socket *api;
    struct tl_workers *pool;
    struct tl_workers *disk;
    struct tl_workers *tasks;
    struct tl_vaults *vaults;   /* NULL: none is kept */
    struct tl_store *store;     /* shared with the disk thread for its sync only */
    struct tl_signer *signer;   /* shared with the disk thread: tl_signer_write_copy */
    struct tl_known *known;     /* shared, thread safe */
    struct tl_proven proven;    /* of voters: the door to known */
    struct tl_authors *authors; /* shared, constant in an epoch */
    struct tl_mempool *mempool;
    struct tl_contract *contract; /* other threads: tl_contract_admit only */
    void *contract_memory;
    struct tl_chain *chain;
    void *chain_memory;
    size_t chain_bytes;
    struct tl_bft *core;
    void *core_memory;
    struct tl_bft_effects effects;
    struct tl_own_event *own_first;
    struct tl_own_event **own_last;
    bool stepping;

    struct tl_sync_group gathering; /* what the next sync will cover */
    bool writing;                   /* a group is on the disk thread */
    struct tl_together *together;   /* the disk thread's: its syncs at the same time */
    uint64_t ticket_given;          /* of the newest group given to the disk thread */
    uint64_t ticket_durable;        /* of the newest group on disk */
    uint64_t given_epoch;           /* where the core stood when the newest group was given */
    uint64_t given_view;
    struct tl_outgoing *out_first;
    struct tl_outgoing **out_last;
    struct tl_shares out_shares;   /* by receiver */
    struct tl_shares check_shares; /* by sender, of the signature pool */
    struct tl_times answer_times;  /* by who asks, of the loop */
    struct tl_turns turns;         /* clients' questions that read */
    struct {
        uint64_t id; /* of the question that was last carried out; 0: none */
        bool busy;
    } staged; /* for a backup (vault_backup.c) */
    struct tl_held *bodies;
    bool prune_due;
    uint64_t log_size;        /* of the final log, as far as envelopes have been placed */
    uint64_t certs_from_view; /* older retained certificates are deleted */

    struct tl_late late; /* certificates that wait */
    uint64_t timer_ms;   /* monotonic, of the consensus core */
    uint64_t tick_ms;    /* when the small clocks are looked at next */
    uint32_t greeting;   /* a member that just came up */
    struct tl_waiter waiter[TL_NODE_WAITERS];
    size_t waiters;                                    /* the first so many */
    struct tl_verify_job *follower[TL_NODE_FOLLOWERS]; /* FEEDs that found nothing yet; owned */
    uint32_t followers;
    uint64_t fed_size;      /* of the log when they were looked at */
    struct tl_place *place; /* ring of TL_NODE_PLACES */
    uint32_t *place_head;   /* buckets by envelope: index into the ring plus one, 0: empty */
    uint64_t places;
    uint64_t nonce_seen[4096]; /* a request's nonce and time, hashed */
    struct tl_catchup catchup;
    struct tl_level level;
    struct tl_rejoining rejoining;
    struct tl_tripwire tripwire;
    struct tl_closing closing;
    struct tl_comparing *comparing; /* compare.c */
    struct tl_accusing *accusing;   /* evidence.c */
    struct tl_serving *serving;     /* serve.c */
    struct tl_noting *noting;       /* notes_past.c */
    enum tl_status noting_failed;   /* is not tried again before the next start */
    struct tl_joining *joining;     /* snapshot_fetch.c */
    struct tl_watchers watchers;
    struct tl_cosigns cosigns;
    struct tl_room room;
    struct tl_damage damage;
    struct tl_clock_guard clock;
    uint64_t peer_height[TL_MEMBERS_MAX];
    struct tl_hash *chosen_ids; /* TL_BLOCK_ENVELOPES_MAX, while a block is built */
    uint8_t *scratch;           /* TL_FRAME_BYTES_MAX, for encoding */
    uint8_t *scratch2;
    uint8_t *answer; /* TL_API_BYTES_MAX, body of a reply */
    size_t scratch_bytes;

    struct tl_node_counters count;
    uint64_t started_ms;
    uint64_t answered_ms;  /* monotonic: the last answer to a client */
    uint64_t lost_view;    /* of a sole voter's last final block that the store lacks; or 0 */
    uint64_t final_ms;     /* monotonic time of the last final block */
    uint32_t checked_here; /* on the loop's thread, of the mail at hand */
    bool stopping;
    bool again; /* stopped to be opened anew, on another ledger of ours */
    enum tl_status failed;
    struct tl_why failure; /* the sentence for that */
    bool disk_full;        /* is named as the cause of that */
};

/* verify.c */
enum tl_verify_kind {
    TL_VERIFY_REQUEST,
    TL_VERIFY_ENVELOPE,
    TL_VERIFY_VOTE,
    TL_VERIFY_CERT,
    TL_VERIFY_BLOCK,
    TL_VERIFY_PAGE
};
/* A piece of mail on its way through the pool; results beside it. */
struct tl_verify_job {
    struct tl_job job;
    struct tl_node *node;
    enum tl_verify_kind kind;
    uint64_t epoch;       /* whose keys it is held to */
    struct tl_mail *mail; /* owned */
    struct tl_request request;
    struct tl_list questions;       /* of a BATCH, whose request has their method (api_batch.h) */
    struct tl_author author;        /* of a request that was admitted */
    enum tl_status envelope_status; /* of a request that carries one */
    struct tl_bytes envelope_bytes;
    struct tl_envelope envelope;
    struct tl_hash id; /* of the envelope */
    uint32_t position; /* entry at fault */
    struct tl_submit submit;
    struct tl_vote vote;
    struct tl_cert cert;
    struct tl_hash cert_hash;
    struct tl_block_parts parts;
    struct tl_blocks page;
    size_t charged; /* to the sender's share of the pool */
    /* of a FEED, once it was looked at: where to go on, and until when it waits */
    uint64_t feed_from;
    uint64_t feed_until_ms;
};
/* tl_verify_new takes the mail, unless there is no memory: NULL. */
struct tl_verify_job *tl_verify_new(struct tl_node *node, enum tl_verify_kind kind,
                                    struct tl_mail *mail);
/* tl_verify_prepare decodes what is small and asks the core whether it could still matter. */
enum tl_status tl_verify_prepare(struct tl_verify_job *check);
void tl_verify_free(struct tl_verify_job *check);
/* tl_final_verify checks the leader's signature of a decoded final block, and its certificate if it
 * has one.  Any thread. */
TL_MUST_USE enum tl_status tl_final_verify(const struct tl_final_block *final,
                                           const struct tl_block_parts *parts,
                                           const struct tl_voters *voters);

/* checks.c */
/* Takes the mail.  What a member has sent beyond its share is dropped. */
void tl_verify_give(struct tl_node *node, enum tl_verify_kind kind, struct tl_mail *mail);
/* What a check found; takes the check. */
void tl_checked(struct tl_node *node, struct tl_verify_job *check, enum tl_status status);

/* identity.c */
/* Finds the keys and our place: by the epoch in force, or by the peers file. */
enum tl_status tl_identity_open(struct tl_node *node, struct tl_keyfile *consensus,
                                struct tl_why *why);
/* Takes up the keys that a new epoch names.  False: *consensus is not set, none is here that
 * an epoch we know names. */
bool tl_identity_turn(struct tl_node *node, struct tl_keyfile *consensus);
/* tl_identity_is_retired_vault knows the file names of former vault keys. */
bool tl_identity_is_retired_vault(const char *name);
/* Whether we have a vote in the epoch in force. */
bool tl_identity_votes(const struct tl_node *node);
/* Signs a hello with the signer's key. */
enum tl_status tl_identity_hello(void *host, struct tl_bytes message, struct tl_sig *sig);

/* neighbours.c */
/* The newest epoch we know of: whose members the network is open to. */
const struct tl_epoch *tl_neighbours(const struct tl_node *node);
/* Whether it has removed a member. */
bool tl_era_removed(const struct tl_node *node, uint32_t member);

/* epoch.c */
enum tl_status tl_era_open(struct tl_node *node, struct tl_why *why);
enum tl_status tl_era_connect(struct tl_node *node, struct tl_why *why);
/* Makes the consensus core of the epoch in force. */
enum tl_status tl_core_open(struct tl_node *node, struct tl_why *why);
/* Turns to the next epoch, if the last block of this one is applied. */
void tl_era_turn(struct tl_node *node);
/* Sends the certificate that ended an epoch. */
void tl_era_tell_end(struct tl_node *node, uint32_t to, uint64_t number);

/* agree.c */
void tl_agree(struct tl_node *node, struct tl_bft_event *event);
void tl_agree_pending(struct tl_node *node);
/* Checks what found no room before. */
void tl_agree_recheck(struct tl_node *node);
void tl_agree_block(struct tl_node *node, const struct tl_verify_job *check);
/* Whether a certificate is under this key because another excludes it. */
bool tl_cert_key_is_beside(struct tl_bytes key);
/* Tells the core every vote of ours that the journal holds above the tip. */
void tl_agree_signed(struct tl_node *node);
enum tl_status tl_agree_restore(struct tl_node *node, struct tl_why *why);

/* own_events.c: told to the core after the step at hand. */
void tl_agree_own(struct tl_node *node, const struct tl_bft_event *event,
                  const struct tl_bft_block *block);
void tl_agree_own_vote(struct tl_node *node, const struct tl_bft_event *event,
                       const struct tl_vote *vote);

/* execute.c */
/* Executes a block and those of its ancestors that the chain has dropped for want
 * of room; statuses of tl_chain_check. */
enum tl_status tl_agree_execute(struct tl_node *node, const struct tl_hash *hash, const char **why);

/* bodies.c */
struct tl_held *tl_body_find(struct tl_node *node, const struct tl_hash *hash);
struct tl_held *tl_body_add(struct tl_node *node, const struct tl_bft_block *block,
                            struct tl_bytes bytes, bool sealed);
bool tl_body_replace(struct tl_held *body, struct tl_bytes bytes);
/* Gathers the block into the group of writes at hand. */
void tl_body_store(struct tl_node *node, const struct tl_held *body);
void tl_bodies_prune(struct tl_node *node);
void tl_bodies_free(struct tl_node *node);
/* Bytes of any block we have, final or not. */
enum tl_status tl_body_bytes(struct tl_node *node, const struct tl_hash *hash,
                             struct tl_bytes *bytes);

/* propose.c */
void tl_propose(struct tl_node *node, const struct tl_bft_effect *effect);

/* outbox.c: frames leave in order.  A frame that promises a write carries the
 * ticket of the group the write is in; it, and whatever was queued after it, waits
 * until that group is on disk. */
/* Sends a copy of `body` to a member or TL_BFT_EVERYBODY as soon as what was
 * written so far is durable; at once when it is. */
void tl_out(struct tl_node *node, uint32_t to, enum tl_message number, struct tl_bytes body);
/* tl_out_vote sends a vote that is signed, hence durable with all that was stored
 * before it: it waits for nothing that came later. */
void tl_out_vote(struct tl_node *node, struct tl_bytes body);
/* Seals and sends our own proposal, after our vote for it is durable. */
void tl_out_proposal(struct tl_node *node, const struct tl_hash *hash);
/* Sends what has waited for tickets up to ticket_durable. */
void tl_outbox_release(struct tl_node *node);
void tl_outbox_free(struct tl_node *node);
/* Our own proposals that wait to be sealed never will be. */
void tl_outbox_drop_proposals(struct tl_node *node);

/* disk_write.c: one group of writes is on the disk thread at a time, ticket_given is
 * its ticket; what is written meanwhile gathers in the next, whose ticket is
 * ticket_given + 1. */
/* Notes that the store holds something of the group at hand. */
void tl_durable_store(struct tl_node *node);
/* When a group that nobody waits for is to be flushed; TL_BFT_NEVER: there is none. */
uint64_t tl_durable_due_ms(const struct tl_node *node);
/* Stages our vote: the core hears SIGNED when it is durable, or REFUSED. */
void tl_durable_vote(struct tl_node *node, const struct tl_vote *vote);
/* Commits what gathered, readable from now on, and gives it to the disk thread;
 * nothing when that is busy or there is nothing. */
void tl_durable_flush(struct tl_node *node);
/* The disk thread is done with a group, which is told in *written.  False: it failed, and so
 * does the node. */
bool tl_durable_done(struct tl_node *node, struct tl_job *job, enum tl_status status,
                     struct tl_sync_group *written);

/* disk_written.c */
/* What follows from a job of the disk thread: frames leave, votes are signed. */
void tl_written(struct tl_node *node, struct tl_job *job, enum tl_status status);

/* fail.c */
/* The machine failed: say so and end the loop. */
void tl_node_fail(struct tl_node *node, enum tl_status status, const char *what);

/* late.c */
/* Broadcasts a NOTARIZE or FINALIZE certificate (encoded in `bytes`) a little
 * later, if it is of use to anybody by then. */
void tl_late_cert(struct tl_node *node, const struct tl_cert *cert, struct tl_bytes bytes);
/* When the first of them is due; TL_BFT_NEVER: there is none. */
uint64_t tl_late_due_ms(const struct tl_node *node);
void tl_late_tick(struct tl_node *node, uint64_t now_ms);

/* places.c */
/* Notes the envelopes of a final block; tl_places_recall: of the last ones stored, at a start.
 * If a leaf cannot be read, none of that block is noted. */
enum tl_status tl_places_note(struct tl_node *node, const struct tl_block_parts *parts,
                              uint64_t first_leaf);
void tl_places_recall(struct tl_node *node);
const struct tl_place *tl_place_find(const struct tl_node *node, const struct tl_hash *envelope);

/* finality.c */
/* `seal`: the tl_seal the certificate is for, or empty: it is for the block. */
void tl_final_block(struct tl_node *node, const struct tl_hash *hash, const struct tl_cert *cert,
                    struct tl_bytes seal);
/* Whether a member may open itself anew at this height: no two do at a time. */
bool tl_final_is_turn(uint32_t self, uint32_t members, uint64_t height);
/* Finds where the retained certificates begin, so that pruning need not. */
enum tl_status tl_certs_open(struct tl_node *node, uint64_t tip_view);
/* Tells those who wait for an envelope why this node, as the leader, could not record it. */
void tl_waiters_refuse(struct tl_node *node, const struct tl_hash *envelope, enum tl_status cause);
void tl_waiters_expire(struct tl_node *node, uint64_t now_ms);
int tl_allowance_text(const struct tl_node *node, char *text, size_t cap); /* as snprintf */

/* behind.c */
/* Asks for final blocks, unless that or a snapshot is under way. */
void tl_catchup_start(struct tl_node *node, uint32_t from);
void tl_catchup_ask(struct tl_node *node, uint32_t from);
/* Whom to ask after a member. */
uint32_t tl_catchup_next(const struct tl_node *node, uint32_t after);
/* Whether certificates exclude each other: then nothing more may become final here, neither
 * by votes nor by height nor as a snapshot (PROTOCOL, rule R11-4). */
bool tl_agree_is_forked(const struct tl_node *node);
/* Nothing becomes final by height that may not become final by votes. */
bool tl_catchup_has_stopped(const struct tl_node *node);

/* catchup.c */
void tl_catchup_met(struct tl_node *node, uint32_t member);
void tl_catchup_tick(struct tl_node *node, uint64_t now_ms);
void tl_catchup_answer(struct tl_node *node, uint32_t to, struct tl_bytes body);
/* True: the page's blocks need not be checked.  Its sender is so far ahead that a snapshot
 * is wanted, which is asked for then; or there are none: it was the first answer; or it is
 * one to an older question. */
bool tl_catchup_heard(struct tl_node *node, const struct tl_mail *mail);
void tl_catchup_page(struct tl_node *node, const struct tl_verify_job *check,
                     enum tl_status status);

/* level.c */
/* tl_level: a quorum, ourselves among them, is no further than this ledger. */
bool tl_level(const struct tl_node *node);
/* A member came or went: what it said before may be old. */
void tl_level_met(struct tl_node *node, uint32_t member);
/* A page of blocks came; one without blocks says how far its sender is. */
void tl_level_heard(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_level_tick(struct tl_node *node, uint64_t now_ms);

/* serve.c */
/* A block with a certificate of its own is final and gathered: maybe the one a
 * snapshot is taken of. */
void tl_serve_final(struct tl_node *node);
void tl_serve_asked(struct tl_node *node, uint32_t to);
void tl_serve_head(struct tl_node *node, uint32_t to, struct tl_bytes body);
void tl_serve_chunks(struct tl_node *node, uint32_t to, struct tl_bytes body);
void tl_serve_free(struct tl_node *node);

/* snapshot_progress.c: how far a snapshot of others is. */
bool tl_join_active(const struct tl_node *node);
/* A snapshot is on its way, or about to be: blocks are not caught up meanwhile. */
bool tl_join_begun(const struct tl_node *node);
/* The new ledger is about to take ours' place: what we hold must not change. */
bool tl_join_settling(const struct tl_node *node);

/* snapshot_fetch.c */
/* Asks the others for a snapshot, unless that is under way. */
void tl_join_start(struct tl_node *node);
/* Whether a ledger that is at `tip` elsewhere is so far ahead that its snapshot is
 * wanted and not its blocks. */
bool tl_join_wanted(const struct tl_node *node, uint64_t tip);
/* Blocks led to where the others stand: it is not asked for any more. */
void tl_join_needless(struct tl_node *node);
/* A member just came up: it may not have heard what was asked. */
void tl_join_met(struct tl_node *node, uint32_t member);
void tl_join_offer(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_join_head(struct tl_node *node, uint32_t from, struct tl_bytes body);
/* Takes the mail. */
void tl_join_chunks(struct tl_node *node, struct tl_mail *mail);
void tl_join_tick(struct tl_node *node, uint64_t now_ms);
void tl_join_free(struct tl_node *node);

/* rejoin.c: PROTOCOL A.8 */
/* tl_rejoin_open opens the signer: with its journal; with a new one when the member
 * never voted; or mute, when a fenced rejoin is due. */
TL_MUST_USE enum tl_status tl_rejoin_open(struct tl_node *node, const struct tl_seckey *key,
                                          struct tl_why *why);
void tl_rejoin_asked(struct tl_node *node, uint32_t to, struct tl_bytes body);
void tl_rejoin_heard(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_rejoin_tick(struct tl_node *node, uint64_t now_ms);
/* How many other voters must answer before this member votes again, and how many have. */
uint32_t tl_rejoin_answers_needed(const struct tl_node *node);
uint32_t tl_rejoin_answers(const struct tl_node *node);

/* tripwire.c: PROTOCOL R11 */
/* tl_tripwire_open finds out whether this member stopped before. */
TL_MUST_USE enum tl_status tl_tripwire_open(struct tl_node *node, struct tl_why *why);
/* Our execution refutes a block, certified or not yet: others, hold on to its state. */
void tl_tripwire_doubt(struct tl_node *node, const struct tl_hash *block);
/* A quorum has certified such a block, which is among the bodies: stops, once. */
void tl_tripwire_trip(struct tl_node *node, const struct tl_hash *block);
/* Whether a message is of those that a member that has stopped does not hear. */
bool tl_tripwire_deaf(const struct tl_node *node, uint64_t message);
void tl_tripwire_tree(struct tl_node *node, uint32_t from, struct tl_bytes body);
void tl_tripwire_tick(struct tl_node *node, uint64_t now_ms);

/* compare.c */
void tl_compare_doubted(struct tl_node *node, uint32_t from, struct tl_bytes body);
/* The tip has moved: maybe to a block somebody doubts. */
void tl_compare_final(struct tl_node *node);
void tl_compare_asked(struct tl_node *node, uint32_t to, struct tl_bytes body);
void tl_compare_tick(struct tl_node *node, uint64_t now_ms);
void tl_compare_free(struct tl_node *node);

/* closing.c */
void tl_closing_tick(struct tl_node *node, uint64_t now_ms);

/* evidence.c: PROTOCOL A.9 */
/* The core found two messages of one member that no honest one signs. */
void tl_evidence_found(struct tl_node *node, const struct tl_evidence *evidence);
/* What was found before a restart. */
TL_MUST_USE enum tl_status tl_evidence_restore(struct tl_node *node);
/* accuse.c: puts on record what was found. */
void tl_evidence_tick(struct tl_node *node, uint64_t now_ms);
/* Each that waits, as a pair of its key in the store and its record. */
void tl_evidence_each(const struct tl_node *node,
                      void (*visit)(void *host, struct tl_bytes key, struct tl_bytes body),
                      void *host);
/* A group of writes is on disk: reports the evidence that was in it. */
void tl_evidence_durable(struct tl_node *node);
void tl_evidence_free(struct tl_node *node);

/* notes_past.c */
/* tl_notes_past_want begins to make the notes of a leaf that has none, unless it is under way, and
 * says so in `text`: TL_ERR_FULL.  TL_ERR_PRUNED: they cannot be made here.  `next`: the first leaf
 * after it that has one. */
enum tl_status tl_notes_past_want(struct tl_node *node, uint64_t leaf, uint64_t next,
                                  char text[TL_API_REASON_MAX]);
/* Removes what a crash left of that. */
TL_MUST_USE enum tl_status tl_notes_past_clean(const struct tl_node *node, struct tl_why *why);
void tl_notes_past_free(struct tl_node *node);

/* replace.c: a new ledger is filled in beside the old one and takes its place by
 * renaming, before the store is opened. */
#define TL_REPLACE_FILLING ".joining" /* being filled */
#define TL_REPLACE_READY   ".joined"  /* complete and durable */
#define TL_REPLACE_OLD     ".before"  /* replaced, to be removed */
/* tl_replace_path gives the directory beside the ledger's with that ending. */
TL_MUST_USE enum tl_status tl_replace_path(const struct tl_node *node, const char *ending,
                                           char out[TL_PATH_MAX]);
/* tl_replace_ready says that what was filled in is complete.  On failure it may be said
 * nevertheless, and the next start believes it: ask tl_replace_is_ready before going on with
 * the old ledger. */
TL_MUST_USE enum tl_status tl_replace_ready(const struct tl_node *node, struct tl_why *why);
bool tl_replace_is_ready(const struct tl_node *node);
/* tl_replace_settle finishes whatever a crash or a join left, when a node starts. */
TL_MUST_USE enum tl_status tl_replace_settle(const struct tl_node *node, struct tl_why *why);

/* checkpoint.c */
/* The blocks of these heights have come to the disk, final. */
void tl_checkpoint_durable(struct tl_node *node, uint64_t from, uint64_t to);
void tl_checkpoint_tick(struct tl_node *node, uint64_t now_ms);
void tl_checkpoint_heard(struct tl_node *node, uint32_t from, struct tl_bytes body);
/* A peer is there, again or with the keys of another epoch: it hears what this one signed. */
void tl_checkpoint_met(struct tl_node *node, uint32_t member);
/* The newest this node has signed: up to a fifth of a second old, so that the others had
 * time to sign it too. */
void tl_checkpoint_note(struct tl_node *node, struct tl_buf *out);
/* tl_checkpoint_prove gives a leaf's tlog-proof under that, once a quorum cosigned it
 * (TL_ERR_EARLY: not yet).  Uses node->scratch. */
TL_MUST_USE enum tl_status tl_checkpoint_prove(struct tl_node *node, uint64_t index,
                                               struct tl_buf *out);

/* submit.c */
void tl_submit_request(struct tl_node *node, struct tl_verify_job *check, struct tl_reply *reply);
void tl_submit_gossip(struct tl_node *node, struct tl_verify_job *check, enum tl_status status);
/* Gives up what waits too long for an envelope before it. */
void tl_submit_tick(struct tl_node *node, uint64_t now_ms);
/* Whether one more conversation may be held by somebody who waits. */
bool tl_requests_room(const struct tl_node *node);

/* answer.c */
void tl_answer(struct tl_node *node, uint64_t conversation, const struct tl_reply *reply);
void tl_answer_place(struct tl_node *node, uint64_t conversation, uint64_t nonce,
                     const struct tl_place *place);
/* What is answered to who hands in an envelope; `place` NULL: it is not final yet. */
struct tl_bytes tl_submitted_encode(uint8_t *bytes, size_t cap, const struct tl_hash *id,
                                    const struct tl_place *place, struct tl_bytes promise);

/* requests.c */
/* tl_request_checked takes the job: a client's request, and how it was opened. */
void tl_request_checked(struct tl_node *node, struct tl_verify_job *check, enum tl_status opened);
/* tl_request_later tells a client to ask again: a snapshot takes the ledger's place. */
void tl_request_later(struct tl_node *node, uint64_t conversation, uint64_t nonce);
/* Whether questions wait for their turn; tl_requests_answer answers some. */
bool tl_requests_wait(const struct tl_node *node);
void tl_requests_answer(struct tl_node *node);
void tl_requests_free(struct tl_node *node);

/* query.c */
enum tl_status tl_query(struct tl_node *node, const struct tl_asking *asking, struct tl_buf *out,
                        const char **why);

/* feed.c */
/* Answers a FEED; true: there is nothing yet, and it waits. */
bool tl_feed_answer(struct tl_node *node, struct tl_verify_job *check);
/* Whose time is over, and all when there are new leaves, get their turn again. */
void tl_feed_wake(struct tl_node *node);

/* report.c */
void tl_report_status(struct tl_node *node, struct tl_buf *out);
/* tl_report_pruned says what of the past is here and where the rest can be had. */
const char *tl_report_pruned(struct tl_node *node, char text[TL_API_REASON_MAX]);
void tl_report_members(struct tl_node *node, struct tl_buf *out);
void tl_report_programs(struct tl_node *node, struct tl_buf *out);

/* loop.c */
enum tl_status tl_node_run(struct tl_node *node);
/* tl_node_drop_mail frees a mail and what it brought, unread. */
void tl_node_drop_mail(struct tl_mail *mail);

/* start.c */
enum tl_status tl_node_open(struct tl_node *node, struct tl_why *why);
void tl_node_close(struct tl_node *node);

#endif

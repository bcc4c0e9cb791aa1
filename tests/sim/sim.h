/* sim.h -- whole consortiums in one thread, from one number.
 *
 * Each machine here runs the real node: loop, consensus core, chain, contracts,
 * mempool, signer and journal, in the order and with the glue tallyd has.  What
 * is not real is the world around it, replaced at the same doors the node uses:
 * clock.h, mailbox.h, workers.h, together.h, net.h, api_socket.h, file.h, store_rocksdb.h,
 * the journal's system calls, and Ed25519 (toy_sign.c: as unforgeable here, as
 * nobody in this world tries, and a hundred times faster).
 *
 * One seed is one history: the seed draws the options (options.c), and every
 * later choice comes out of the same stream.  The digest of a history covers
 * each frame, write and answer, so two runs that print the same digest did the
 * same things.
 *
 * A history has two phases.  Until it heals anything may break and only safety
 * is asked.  Then links, clocks and disks are sound, everything down comes back,
 * and within a bound every entry must be final on every honest machine.
 *
 * The checkers (checkers.c) stand outside: they see the wire, the answers
 * clients get and the final ledgers, never what a core thinks. */
#ifndef TL_SIM_H
#define TL_SIM_H

#include "consortium.h"
#include "flaws.h"
#include "node.h"

#include "tl/blame.h"
#include "tl/hash.h"

#define HOSTS_MAX   12u
#define FILES       2u
#define EPOCH_MS    UINT64_C(1700000000000)
#define NOT_PLANNED UINT64_MAX

/* What a liar does; several at once. */
enum lie {
    LIE_SILENT = 1u << 0,     /* leads, and proposes to nobody */
    LIE_WITHHOLD = 1u << 1,   /* proposes to some */
    LIE_EQUIVOCATE = 1u << 2, /* two good blocks of one view, to different members */
    LIE_INVALID = 1u << 3,    /* a block whose roots are wrong */
    LIE_DOUBLE = 1u << 4,     /* FINALIZE and NULLIFY of one view */
    LIE_MUTATE = 1u << 5,     /* bytes flipped in its frames */
    LIE_REPLAY = 1u << 6,     /* frames of the past again */
    LIE_FORGE = 1u << 7,      /* certificates nobody signed */
    LIE_USURP = 1u << 8,      /* proposes in views it does not lead */
    LIE_FUTURE = 1u << 9,     /* proposes blocks of an hour from now */
    LIE_REDRESS = 1u << 10    /* old certificates under the epoch of now; not drawn */
};
#define LIES 7u /* that are drawn together; the others by themselves */

/* What the seed draws.  X(name, what it is) */
#define SIM_OPTIONS(X)                                                                             \
    X(members, "members")                                                                          \
    X(quorum, "quorum")                                                                            \
    X(twins, "bitmap of members that run two machines with one key")                               \
    X(liars, "bitmap of members that lie")                                                         \
    X(lies, "bitmap of what they do (enum lie)")                                                   \
    X(loss_permille, "frames lost")                                                                \
    X(twice_permille, "frames doubled")                                                            \
    X(replay_permille, "frames said again much later")                                             \
    X(delay_ms, "longest usual delay of a frame")                                                  \
    X(late_permille, "frames that take up to late_ms")                                             \
    X(late_ms, "longest unusual delay")                                                            \
    X(partitions, "1: links break, 2: some in one direction only, 3: halves with a twin in each")  \
    X(crashes, "0 none, 1 one machine at a time, 2 any number")                                    \
    X(sync_ms, "longest usual sync")                                                               \
    X(disk_permille, "reads and writes that fail")                                                 \
    X(full_disk, "1: a disk is full for a while")                                                  \
    X(torn_permille, "crashes that tear what was being written")                                   \
    X(lost_journal, "one machine must be fenced: 1 its journal is lost, 2 all but a backup")       \
    X(drift_permille, "clocks run so much too fast or slow, at most")                              \
    X(jumps, "1: wall clocks are set now and then")                                                \
    X(leap, "1: all wall clocks are a year ahead for the second half of the first phase")          \
    X(slow_ms, "how long one slow machine takes for a turn; 0: none")                              \
    X(delta_ms, "network delay the timers assume")                                                 \
    X(envelopes, "envelopes each client sends")                                                    \
    X(chaos_ms, "length of the first phase")                                                       \
    X(calm_ms, "longest delay of a frame once all is healed")                                      \
    X(patience_s, "all must be final so long after that")                                          \
    X(epochs, "changes of keys, limits and members that a quorum agrees on")                       \
    X(adopts_in, "the epoch in which the newest rules replace rules 15; 0: they hold at once")     \
    X(newcomers, "so many of the last members join in epoch 1")                                    \
    X(suspended, "bitmap of members without a vote in odd epochs")                                 \
    X(removed, "bitmap of members that are removed in epoch 2")                                    \
    X(snapshot_after, "blocks behind from which a snapshot is asked for; 0: never")                \
    X(misdirected, "writes that land elsewhere: 0 none, 1 of one copy of a journal, 2 of a store") \
    X(misdirected_permille, "how many of one machine's")                                           \
    X(rot,                                                                                         \
      "bits flip on one machine: 1 in its journal and ledger, 2 also in what its votes rest on")   \
    X(moves, "1: one member comes back from crashes at other addresses")                           \
    X(rests, "1: there is no heartbeat, so no view ends once the clients are done")                \
    X(vote_ms, "how much later votes come than the rest until all is healed; not drawn")           \
    X(away, "bitmap of members that are down at first; not drawn")                                 \
    X(away_ms, "when they come, if all is not healed before; not drawn")                           \
    X(far_ms, "how much later their frames come than the rest until then; not drawn")

/* How options come out of a seed.  A later version draws more and leaves alone what
 * the one before drew, so that a seed that is kept with its version means for ever
 * what it meant. */
#define DRAW_FIRST   1u
#define DRAW_SMALL   3u  /* ledgers of two or three, lost machines, clocks that leap */
#define DRAW_RULES   4u  /* ledgers that begin under rules 15 */
#define DRAW_GUESTS  5u  /* members host guests */
#define DRAW_TRIALS  6u  /* members rate debts and run experiments */
#define DRAW_DETOURS 7u  /* members agree on plans for distant heights, and replace them */
#define DRAW_TIERS   8u  /* a policy places debts in two tiers, over several months */
#define DRAW_ROT     9u  /* bits flip on a disk, and the node repairs them */
#define DRAW_MOVES   10u /* a member announces new addresses */
#define DRAW_RESTS   11u /* rejoins without a heartbeat; members say whether they can vote */
#define DRAW_NOW     11u

#define ROT_ALL 2u /* of the option `rot` */
/* In place of a class of keys: any class, and the files without which the store does not open. */
#define ROT_ANY   0u
#define ROT_FILES 0xffu

#define RULES_UNGUARDED 15u /* the last under which anybody could pay on any debt */

struct options {
    uint64_t seed;
    uint32_t version;
#define X(name, what) uint32_t name;
    SIM_OPTIONS(X)
#undef X
};

/* One machine's two journal files, as the disk and as the page cache have them. */
struct sim_file {
    bool exists;
    uint8_t *live;
    uint8_t *safe;
    size_t live_len;
    size_t safe_len;
    size_t cap;
    size_t dirty_from;
    size_t dirty_to;
    size_t at; /* where reading goes on */
};

struct sim_op {
    struct sim_op *next;
    bool del;
    size_t key_len;
    size_t value_len;
    uint8_t bytes[];
};

struct sim_batch {
    struct sim_batch *next;
    struct sim_op *first;
};

/* A store that stands by itself: a snapshot's view, or a ledger being filled in. */
struct sim_copy {
    struct tl_store door;
    struct host *host;
    struct tl_store *inner;
    void *memory;
    bool repairs; /* it is no snapshot */
    bool ready;   /* renamed to the name that says that it is complete */
};

struct sim_disk {
    struct tl_store door; /* what the node sees */
    struct host *host;
    void *live_memory;
    void *safe_memory;
    struct tl_store *live;
    struct tl_store *safe;
    struct sim_op *gathered;
    struct sim_op **gathered_last;
    struct sim_batch *unsynced;
    struct sim_batch **unsynced_last;
    struct sim_op *behind; /* derived keys of synced batches, which a crash still takes */
    struct sim_op **behind_last;
    uint32_t behind_batches;
    struct sim_file file[FILES];
    struct tl_store *backup; /* kept elsewhere; NULL: none was made */
    void *backup_memory;
    struct sim_copy *beside;  /* a ledger that may take this one's place */
    struct sim_file *astray;  /* writes to it land elsewhere, now and then */
    bool misdirects;          /* its store does */
    uint32_t overwritten;     /* one key in so many cannot be read any more; 0: all can */
    uint32_t overwritten_key; /* which */
    uint8_t rotten_class;     /* of the keys, on the machine that rots */
    uint64_t
        rotten_below; /* blocks, certificates or leaves from this number on were written later */
    uint64_t *damaged_reads; /* the node's count; NULL while none runs */
    bool marked_damaged;     /* the files of state/damage.h */
    uint8_t plan[TL_EPOCH_PLAN_MAX];
    size_t plan_len;
    uint8_t addresses[2048]; /* the file of net/addresses.h */
    size_t addresses_len;
    bool off;      /* no power: nothing reaches it any more */
    bool full;     /* no room */
    uint32_t left; /* system calls until the power goes; UINT32_MAX: it stays */
};

struct tl_workers {
    struct tl_workers_plan plan;
    struct host *host;
    struct tl_job *first; /* given and not run, in order */
    bool is_disk;
};

struct tl_mailbox {
    struct host *host;
    struct tl_mail *first;
    struct tl_mail **last;
};

struct host {
    struct sim *sim;
    uint32_t index;
    uint32_t member;
    uint32_t life; /* counts starts; what belongs to an earlier life is void */
    bool twin;
    bool liar;
    bool voted;           /* once: the mark of a member that never did is gone */
    bool rejoins;         /* its journal was lost, somebody has said that it may rejoin */
    char fencing[64];     /* the mark that says how far it has come; empty: there is none */
    bool restored;        /* from a backup, with the first plan as its peers */
    bool only_repairs;    /* damage has stopped it, so its next start does nothing else */
    bool forgetful;       /* it may have lost certificates that way */
    bool was_fenced;      /* it has begun a rejoin in some life */
    uint64_t given_epoch; /* whose plan and keys its operator has put in place; 0: none */
    uint64_t clock_mark_ms;
    struct tl_node *node; /* NULL: down */
    struct tl_mailbox mailbox;
    struct tl_workers workers[3];
    uint32_t workers_open;
    struct sim_disk disk;
    uint64_t turn_at_ms; /* the turn that is planned */
    uint64_t turn_seq;
    uint32_t group; /* of the partition */
    int32_t drift_permille;
    int64_t wall_jump_ms;
    uint64_t slow_ms;
    uint8_t divergence[8192]; /* its report that its state is another; len 0: none */
    size_t divergence_len;
    uint32_t neighbours; /* members its network was opened with */
    uint32_t strangers;  /* bitmap: those of them that were removed */
    bool stuck;          /* of a variant that never builds again */
    uint64_t second;     /* in which it last sent, and how much */
    uint32_t sent;
    bool reconnected;            /* it was opened anew in this turn */
    uint32_t failures;           /* of a disk that misdirects, so far */
    uint64_t base_height;        /* of the snapshot its ledger came from */
    uint64_t seen_height;        /* by the checkers */
    uint64_t backup_base_height; /* those two when its backup was made */
    uint64_t backup_seen_height;
    uint64_t turns;
    char address[64];          /* its setting; empty: the ledger's */
    struct tl_net_route route; /* to the member that moves */
};

enum happening_kind {
    TURN = 1,
    FRAME,
    JOB,
    RESTART,
    CHAOS,
    HEAL,
    CLIENT,
    ANSWER

};

struct happening {
    uint64_t at_ms;
    uint64_t seq;
    enum happening_kind kind;
    uint32_t host; /* or client */
    uint32_t life;
    uint32_t from;
    uint32_t number;
    struct tl_job *job;
    struct tl_workers *workers;
    size_t len;
    uint8_t *bytes;
};

/* What a client waits for, and what it was told. */
struct client {
    uint64_t sequence; /* of the envelope at hand */
    uint64_t nonce;
    uint64_t asked_ms;
    uint32_t next_host;
    uint32_t engaged; /* it has dealt with the members below this one */
    bool waiting;
    struct tl_hash id;
    size_t len;
    uint8_t bytes[16384];
};

struct ack {
    struct tl_hash id;
    uint64_t height;
    uint64_t first_leaf;
    uint64_t leaves;
};

/* A block as it was seen on the wire. */
struct seen_block {
    struct tl_hash hash;
    uint64_t view;
    uint8_t *bytes;
    size_t len;
};

/* What honest machines ever said in one view. */
struct said {
    uint64_t epoch;
    uint64_t view;
    uint32_t member;
    bool has_notarized, nullified, has_finalized;
    bool forgotten; /* said before its member lost the journal */
    struct tl_hash notarized;
    struct tl_hash finalized;
};

enum verdict {
    SIM_OK = 0,
    SIM_USAGE = 2,
    SIM_DISAGREEMENT = 3, /* safety is broken */
    SIM_STUCK = 4,        /* no progress after all was healed */
    SIM_CRASHED = 5       /* a machine stopped without a cause */
};

/* What happened, for the totals.  X(name, words) */
#define SIM_COUNTS(X)                                                                              \
    X(events, "happenings")                                                                        \
    X(height, "blocks final")                                                                      \
    X(leaves, "leaves")                                                                            \
    X(acked, "envelopes acknowledged")                                                             \
    X(payments, "payments that took effect")                                                       \
    X(replaced, "agreed plans that were replaced")                                                 \
    X(second_tier, "debts offered to a second tier")                                               \
    X(turned_away, "entries of strangers or on missing debts")                                     \
    X(adoptions, "histories that went from rules 15 to the newest")                                \
    X(views, "views")                                                                              \
    X(epochs, "epochs begun")                                                                      \
    X(moves, "moves to another address")                                                           \
    X(moves_followed, "announced addresses that came into use")                                    \
    X(standings, "reports of whether a member can vote")                                           \
    X(plans_given, "plans given to machines that missed a moved member's new key")                 \
    X(joined, "members that joined")                                                               \
    X(suspended, "members suspended")                                                              \
    X(removed, "members removed")                                                                  \
    X(restarts, "starts of machines")                                                              \
    X(crashes, "crashes of machines")                                                              \
    X(power_cuts, "of them power cuts")                                                            \
    X(torn, "torn writes")                                                                         \
    X(read_faults, "reads that failed")                                                            \
    X(disk_faults, "writes and syncs that failed")                                                 \
    X(full_faults, "writes refused by a full disk")                                                \
    X(misdirected, "writes that landed elsewhere")                                                 \
    X(store_flips, "stores damaged by flipped bits")                                               \
    X(journal_flips, "bits flipped in a journal")                                                  \
    X(repairs, "ledgers repaired")                                                                 \
    X(repair_starts, "starts that only repair")                                                    \
    X(disks_replaced, "disks replaced")                                                            \
    X(journals_lost, "journals lost")                                                              \
    X(machines_lost, "machines restored from a backup")                                            \
    X(nullified_fences, "fenced rejoins where the quorum is every voter")                          \
    X(excused, "forgotten FINALIZE votes that such a rejoin nullified")                            \
    X(leaps, "histories in which all clocks leapt")                                                \
    X(journals_doubtful, "journals found doubtful")                                                \
    X(rejoined, "fenced rejoins")                                                                  \
    X(caught_up, "blocks caught up")                                                               \
    X(snapshots_made, "snapshots made")                                                            \
    X(snapshots_taken, "ledgers replaced by a snapshot")                                           \
    X(lost_frames, "frames lost")                                                                  \
    X(cut_frames, "frames cut off by partitions")                                                  \
    X(partitions, "partitions")                                                                    \
    X(doubled_frames, "frames doubled")                                                            \
    X(late_frames, "frames late and out of order")                                                 \
    X(replayed_frames, "frames said again much later")                                             \
    X(drifting, "clocks that drift")                                                               \
    X(jumps, "clocks set")                                                                         \
    X(slow, "slow machines")                                                                       \
    X(twins, "members with two machines")                                                          \
    X(liars, "members that lie")                                                                   \
    X(lie_silent, "proposals kept back from all")                                                  \
    X(lie_withhold, "proposals kept back from some")                                               \
    X(lie_equivocate, "second proposals of one view")                                              \
    X(lie_invalid, "invalid proposals")                                                            \
    X(lie_double, "contradicting votes")                                                           \
    X(lie_mutate, "frames with flipped bytes")                                                     \
    X(lie_replay, "frames of the past by liars")                                                   \
    X(lie_old_epoch, "of them from epochs before")                                                 \
    X(lie_forge, "forged certificates")                                                            \
    X(lie_redress, "old words under the epoch of now")                                             \
    X(lie_future, "proposals of an hour from now")                                                 \
    X(lie_usurp, "proposals in another's view")                                                    \
    X(evidence, "reports of traitors")                                                             \
    X(evidence_entries, "entries of evidence on the ledger")                                       \
    X(named, "contradictions on record in the state")                                              \
    X(forks, "histories with forks, beyond the bound")                                             \
    X(live, "histories that had to be final in the end")

struct result {
    enum verdict verdict;
    char why[256];
    struct tl_hash digest;
    uint64_t end_ms;
#define X(name, words) uint64_t name;
    SIM_COUNTS(X)
#undef X
    bool forked;
    uint32_t culprits;
    uint32_t busiest;             /* frames that one honest machine sent in one second */
    uint64_t done_ms;             /* when the clients had all that they wanted */
    uint64_t led[TL_MEMBERS_MAX]; /* final blocks, by leader */
};

/* How often a machine has accused a member of contradicting itself in a view. */
struct accusation {
    uint32_t host;
    uint32_t life;
    uint64_t member;
    uint64_t view;
    uint64_t epoch;
    uint32_t count;
};

struct sim {
    struct options options;
    struct result result;
    uint64_t random;
    uint64_t now_ms;
    uint64_t epoch; /* the highest that a final block is of */
    uint64_t seq;
    uint64_t begun; /* the highest epoch that a machine has turned to */
    bool healed;
    bool verbose;
    struct tl_hasher history;
    struct happening **heap;
    size_t heap_len;
    size_t heap_cap;
    struct consortium consortium; /* its genesis is that of epoch 0 */
    struct tl_genesis everyone;   /* who is ever a member */
    uint8_t everyone_bytes[65536];
    struct host host[HOSTS_MAX];
    uint32_t hosts;
    struct host *rotting;  /* or NULL */
    struct host *moving;   /* NULL: nobody moves */
    char moving_named[64]; /* its address in the ledger */
    struct client client[TL_MEMBERS_MAX];
    uint64_t conversations;
    struct ack *ack;
    size_t acks;
    struct tl_hash *final_hash; /* by height, as the first machine said */
    struct tl_hash *final_root;
    size_t finals;
    struct seen_block *block;
    size_t blocks;
    struct said *said;
    size_t saids;
    struct accusation *accusation;
    size_t accusations;
    struct tl_cert *cert; /* FINALIZE, as seen on the wire; own their bytes */
    size_t certs;
    struct tl_hash epoch_genesis[8]; /* as the final blocks say */
    struct happening *old[64];       /* frames to say again */
    uint32_t olds;
};

/* chance.c */
uint64_t chance(struct sim *sim, uint64_t below);
bool permille(struct sim *sim, uint64_t of_thousand);
void *grab(size_t count, size_t size);
void *grow(void *array, size_t count, size_t size);
struct happening *happen(struct sim *sim, enum happening_kind kind, uint64_t in_ms);
struct happening *next_happening(struct sim *sim);
void happening_free(struct happening *happening);
void record(struct sim *sim, const char *what, uint64_t a, uint64_t b, struct tl_bytes bytes);
void fail_history(struct sim *sim, enum verdict verdict, const char *format, ...) TL_PRINTF(3, 4);

/* options.c */
void options_draw(struct options *options, uint64_t seed, uint32_t version);
void options_print(const struct options *options);
bool within_safety(const struct options *options);
bool within_liveness(const struct options *options);
/* Who votes in an epoch, and how many must. */
struct shape {
    uint32_t count; /* members, voting or not */
    uint32_t suspended;
    uint32_t removed;
    uint32_t voters; /* bitmap */
    uint32_t quorum;
};
struct shape shape_of(const struct options *options, uint64_t epoch);
uint32_t rules_of(const struct options *options, uint64_t epoch);

/* disk.c */
void disk_init(struct sim_disk *disk, struct host *host);
void disk_fini(struct sim_disk *disk);
/* The power goes: what was not synced is lost, or torn. */
void disk_crash(struct sim_disk *disk);
/* Both copies of the journal are gone. */
void disk_lose_journal(struct sim_disk *disk);
void disk_power(struct sim_disk *disk);
/* Copies what is durable; disk_restore puts that, or nothing, on a new disk. */
void disk_back_up(struct sim_disk *disk);
void disk_restore(struct sim_disk *disk);
/* A new disk, empty. */
void disk_replace(struct sim_disk *disk);
/* Makes `store` the whole content of the disk, durably. */
void disk_take(struct sim_disk *disk, struct tl_store *store);
bool disk_read_fault(struct sim_disk *disk);
bool disk_write_fault(struct sim_disk *disk);
/* Puts every pair of a store into another. */
void store_copy(struct tl_store *from, struct tl_store *to);

/* rot.c */
void rot_chaos(struct sim *sim);
/* Whether the damage on a disk leaves this key alone. */
bool rot_spares(const struct sim_disk *disk, struct tl_bytes key);
/* A read has failed on the damage. */
void rot_met(struct sim_disk *disk);
bool rot_keeps_closed(const struct sim_disk *disk);
/* A repaired ledger is about to take the damaged one's place. */
void rot_check_repaired(struct host *host, struct tl_store *repaired);
/* The node has raised its alarm, rightly: no honest member has the first blocks. */
bool rot_is_beyond_repair(const struct host *host);

/* snapshots.c */
struct tl_store *beside_open(struct sim_disk *disk);
bool is_beside(const struct tl_store *store);
void beside_drop(struct sim_disk *disk);

/* machine.c: the doors of the node.  The machine whose turn it is: */
void machine_is(struct host *host);
struct host *machine(void);

/* hosts.c */
/* The epoch whose consensus key the machine holds. */
uint64_t host_key_epoch(const struct host *host);
void host_boot(struct host *host);
void host_crash(struct host *host);
void host_turn(struct host *host);
void host_plan(struct host *host, uint64_t at_ms);
void host_job(struct host *host, struct tl_workers *workers, struct tl_job *job);
void hosts_open(struct sim *sim);
void hosts_close(struct sim *sim);
uint64_t host_wall_ms(const struct host *host);
uint64_t host_mono_ms(const struct host *host);
bool host_is_honest(const struct host *host);

/* net.c */
void net_send(struct host *from, uint32_t to, uint32_t number, struct tl_bytes body);
void net_arrive(struct sim *sim, struct happening *frame);
/* Whether its network speaks with a member. */
bool host_knows(const struct host *host, uint32_t member);
void net_links(struct sim *sim);
void net_peers_up(struct host *host);

/* lies.c: true when the liar has dealt with the frame itself */
bool lie_about(struct host *from, uint32_t to, uint32_t number, struct tl_bytes body);
void net_carry(struct host *from, uint32_t to, uint32_t number, struct tl_bytes body);

/* epochs.c: who changes what, when a history has epochs. */
const struct tl_seckey *sim_consensus_key(struct sim *sim, uint32_t member, uint64_t epoch);
const struct tl_seckey *sim_node_key(uint32_t member, struct tl_pubkey *pub);
/* The genesis file of a history in an epoch, to be written or changed. */
void sim_draft(struct sim *sim, uint64_t epoch, struct consortium_draft *draft);
void sim_everyone(struct sim *sim);
/* The plan of an epoch, from 1 to options.epochs. */
struct tl_bytes sim_plan(struct sim *sim, uint64_t epoch, struct tl_hash *hash);
/* The same plan for another height. */
struct tl_bytes sim_plan_from(struct sim *sim, struct tl_epoch_plan plan, struct tl_hash *hash);

/* workload.c */
/* The entries of the envelope that the client has at hand, kept in `memory`. */
struct tl_list workload_write(struct sim *sim, uint32_t client, struct tl_buf *memory);
/* At the end: what had to be denied had no effect.  Also counts what had. */
void workload_check(struct host *host);

/* clients.c */
void client_turn(struct sim *sim, uint32_t index);
void client_hears(struct sim *sim, uint32_t index, struct tl_bytes reply);
bool clients_done(const struct sim *sim);

/* checkers.c */
void check_frame(struct host *from, uint32_t number, struct tl_bytes body);
void check_host(struct host *host);
void check_boot(struct host *host);
/* A machine has lost the journal of all it said so far. */
void check_forget(struct host *host);
/* A machine takes its own state for wrong. */
void check_divergence(struct host *host);
void check_log(struct host *host, const char *event, const struct tl_log_field *fields);
void check_ack(struct sim *sim, const struct host *host, const struct tl_submitted *submitted);
void check_end(struct sim *sim);
/* A machine's ledger was replaced by a snapshot. */
void check_base(struct host *host);
bool check_all_equal(struct sim *sim);

/* world.c */
struct result sim_run(const struct options *options, bool verbose);

/* moves.c */
void moves_pick(struct sim *sim);
void moves_crashed(struct host *host);
void moves_open(struct host *host, const struct tl_net_plan *plan);
/* Whether the machine cannot follow a move, or be followed, because it has missed the epoch that
 * replaced the moving member's key. */
bool moves_need_plan(struct host *host);
/* Whether the machine dials the member where it is. */
bool moves_reach(const struct host *from, uint32_t member);

#endif

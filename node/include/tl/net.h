/* tl/net.h -- frames between members.
 *
 * Each member listens, and dials every other member: a pair of members has two
 * connections, and each is written by the one who dialed.  Both sides of a connection show their
 * certificates: the dialer accepts exactly the one the genesis file pins for
 * the member it dials, the listener those of all members and no other.  The
 * first frame on a new connection is HELLO, signed with the sender's consensus
 * key over ledger, wire version, sender, receiver and time: TLS says that some
 * member is at the other end, HELLO says which.  A connection that begins with
 * anything else is closed.  Who has nothing to say for two seconds says PING; who
 * hears nothing for ten hangs up, and the other dials again.
 *
 * The listener writes only single bytes, each an enum tl_link_fault: 0 for "I hear you", or why it
 * refuses the hello.  A dialer that gets no answer for eight seconds dials again (dial.h).
 *
 *   on the wire: length u32be, frame
 *   frame = [ number u8, body bin ], at most TL_FRAME_BYTES_MAX
 *   HELLO = { chain_id, version, from, to, time_ms } and its signature under
 *           "tallystick/hello/v1\0"
 *
 * Programs of several ages talk to each other.  HELLO stays as it is for good; what a program
 * knows it says in the body of PING, which is the first frame after HELLO and which the first
 * release does not look at.  A member that has not said that it knows a message is not sent it;
 * a message that we do not know is passed over.
 *
 * Sending never blocks and never promises: a frame for a member whose queue is
 * full or who is not connected is dropped and counted, since every protocol
 * above sends again what still matters.
 *
 * A member that sends what no honest node sends is scored (tl_net_fault); at
 * the limit it is not listened to for half a minute.
 *
 * A member that was removed keeps its place in the genesis file and gets nothing: it is not
 * dialed, its certificate and its hello are refused, and what is sent to it goes nowhere.  No
 * other code has to ask.  The node of such a member speaks with nobody.
 *
 * Threads: the functions below belong to the loop; frames and connections
 * arrive as mail from threads of the network's own. */
#ifndef TL_NET_H
#define TL_NET_H

#include "tl/genesis.h"
#include "tl/link_fault.h"
#include "tl/mailbox.h"
#include "tl/tlscert.h"
#include "tl/why.h"

/* Of HELLO, for good: a member that says another number is not let in. */
#define TL_WIRE_VERSION 3u
/* What this program knows beyond that, as PING says it.  A new message raises it by one and is
 * listed with its level in ping.c.  0: the first release, which says nothing. */
#define TL_WIRE_LEVEL 4u

/* Numbers of messages.  Their bodies: wire.h, beside the code that reads them. */
enum tl_message {
    TL_MSG_HELLO = 1,
    TL_MSG_ENVELOPE = 2,      /* an envelope's bytes */
    TL_MSG_VOTE = 3,          /* tl_vote */
    TL_MSG_CERT = 4,          /* tl_cert */
    TL_MSG_BLOCK = 5,         /* a proposal, or the answer to ASK_BLOCK */
    TL_MSG_ASK_TIP = 6,       /* tl_ask_view: is your final view above this one? */
    TL_MSG_ASK_CERT = 7,      /* tl_ask_view */
    TL_MSG_ASK_BLOCK = 8,     /* tl_ask_block: by hash */
    TL_MSG_ASK_BLOCKS = 9,    /* tl_ask_blocks: final ones, by height */
    TL_MSG_BLOCKS = 10,       /* tl_blocks */
    TL_MSG_CHECKPOINT = 11,   /* tl_cosigned */
    TL_MSG_PING = 12,         /* tl_ping: we are still here, and know this */
    TL_MSG_VAULT = 13,        /* tl_vault_delivery */
    TL_MSG_VAULT_ACK = 14,    /* tl_vault_ack */
    TL_MSG_ASK_SNAPSHOT = 16, /* nothing: which snapshot can you give? */
    TL_MSG_SNAPSHOT = 17,     /* tl_offer */
    TL_MSG_ASK_HEAD = 18,     /* tl_ask_blocks: of the snapshot at that height */
    TL_MSG_HEAD = 19,         /* tl_snapshot_head */
    TL_MSG_ASK_CHUNKS = 20,   /* tl_ask_chunks */
    TL_MSG_CHUNKS = 21,       /* tl_chunks */
    TL_MSG_ASK_STATUS = 22,   /* tl_ask_status */
    TL_MSG_STATUS = 23,       /* tl_status_answer */
    TL_MSG_DOUBT = 24,        /* tl_doubt */
    TL_MSG_ASK_TREE = 25,     /* tl_ask_tree */
    TL_MSG_TREE = 26,         /* tl_tree */
    TL_MSG_ASK_VAULT = 27,    /* tl_ask_vault */
    TL_MSG_ASK_DOCUMENT = 28, /* tl_ask_document */
    TL_MSG_DOCUMENT = 29,     /* tl_document_piece */
    TL_MSG_ADDRESS = 30,      /* tl_announcement */
    TL_MSG_STANDING = 31,     /* tl_standing_word */
    TL_MSG_COUNT
};

#define TL_PROGRAM_MAX 64u
#define TL_HELLO_FIELDS(FIELD, T)                                                                  \
    FIELD(T, HASH, chain_id, 0, NULL)                                                              \
    FIELD(T, U16, version, UINT16_MAX, NULL)                                                       \
    FIELD(T, U8, from, TL_MEMBERS_MAX - 1u, NULL)                                                  \
    FIELD(T, U8, to, TL_MEMBERS_MAX - 1u, NULL)                                                    \
    FIELD(T, U64, time_ms, UINT64_MAX, NULL)                                                       \
    FIELD(T, SIG, sig, 0, NULL)
/* What the sender's program is and knows.  Later programs may lengthen it. */
#define TL_PING_FIELDS(FIELD, T)                                                                   \
    FIELD(T, STR, program, TL_PROGRAM_MAX, NULL)                                                   \
    FIELD(T, U32, wire, UINT32_MAX, NULL) /* TL_WIRE_LEVEL */                                      \
    FIELD(T, U32, rules_oldest, UINT32_MAX, NULL)                                                  \
    FIELD(T, U32, rules_newest, UINT32_MAX, NULL)
#define TL_FRAME_FIELDS(FIELD, T)                                                                  \
    FIELD(T, U8, number, UINT8_MAX, NULL)                                                          \
    FIELD(T, BIN, body, TL_FRAME_BYTES_MAX, NULL)
TL_DECLARE_RECORD(tl_hello, TL_HELLO_FIELDS)
TL_DECLARE_RECORD(tl_frame, TL_FRAME_FIELDS)
TL_DECLARE_RECORD(tl_ping, TL_PING_FIELDS)

struct tl_net;

/* Where a member is dialed, and where this node itself listens. */
struct tl_net_route {
    char in_use[TL_ADDRESS_MAX + 1]; /* empty: the address that the ledger names */
    char to_try[TL_ADDRESS_MAX + 1]; /* as for tl_net_try; empty: none */
};

struct tl_net_plan {
    const struct tl_genesis *genesis; /* outlives the network */
    struct tl_hash chain_id;
    uint32_t self;
    uint32_t removed;                  /* bitmap of members */
    const char *listen;                /* host:port; empty: wherever our own address leads */
    const struct tl_net_route *routes; /* one for each member, read while opening; may be NULL */
    const char *genesis_file;          /* outbound.yaml lies beside it; NULL: there is none */
    const struct tl_tls_identity *identity;
    /* Signs a hello; the key itself stays with the signer. */
    enum tl_status (*sign)(void *host, struct tl_bytes message, struct tl_sig *sig);
    void *host;
    struct tl_mailbox *mailbox;
    size_t queue_bytes; /* unsent frames per member */
    bool probe; /* dial nobody, and take nothing from any caller but its claim (tl_net_claimed) */
};

TL_MUST_USE enum tl_status tl_net_open(struct tl_net **out, const struct tl_net_plan *plan,
                                       struct tl_why *why);
void tl_net_close(struct tl_net *net);

/* tl_net_try has a member dialed at `address` first.  That address takes the place of the one in
 * use once the member's TLS key answers there.  Unless the ledger names it, outbound.yaml must
 * allow it. */
void tl_net_try(struct tl_net *net, uint32_t member, const char *address);

/* tl_net_send copies the frame into the member's queue or drops it: also if the member has not
 * said that it knows the message. */
void tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number, struct tl_bytes body);
void tl_net_broadcast(struct tl_net *net, enum tl_message number, struct tl_bytes body);
/* tl_net_queue is tl_net_send, but the frame may wait for tl_net_flush, so that many leave
 * together. */
void tl_net_queue(struct tl_net *net, uint32_t member, enum tl_message number,
                  struct tl_bytes body);
void tl_net_flush(struct tl_net *net);
/* tl_net_farewell sends the members of a bitmap their last frame and gives it a moment to
 * leave, before tl_net_close.  It promises as little as tl_net_send. */
void tl_net_farewell(struct tl_net *net, uint32_t members, enum tl_message number,
                     struct tl_bytes body);

/* tl_net_fault scores `points` against a member; at 100 it is ignored for a while.  A point is
 * forgotten every ten seconds. */
void tl_net_fault(struct tl_net *net, uint32_t member, uint32_t points, const char *reason);

/* What a member's program is and knows, by its own word; it holds until its connection ends. */
struct tl_net_said {
    bool known; /* false: the member has not said, and knows what the first release knows */
    char program[TL_PROGRAM_MAX + 1u];
    uint32_t wire;
    uint32_t rules_oldest;
    uint32_t rules_newest;
};
/* tl_net_knows: may this member be sent what came with a level of the wire? */
bool tl_net_knows(struct tl_net *net, uint32_t member, uint32_t level);

struct tl_net_peer {
    bool in;  /* a connection of theirs has said a valid hello */
    bool out; /* ours to them is up */
    uint64_t sent;
    uint64_t received;
    uint64_t dropped;
    uint64_t faults;
    uint64_t heard_ms; /* monotonic time of the last frame, 0: never */
    struct tl_net_said said;
    uint32_t refused;                 /* connections of ours in a row that it ended at once */
    enum tl_link_fault fault;         /* TL_LINK_OK exactly when `in` and `out` */
    char address[TL_ADDRESS_MAX + 1]; /* in use; empty: the one that the ledger names */
};
void tl_net_peer(struct tl_net *net, uint32_t member, struct tl_net_peer *out);
/* Connections and frames turned away before they had a name. */
uint64_t tl_net_strangers(struct tl_net *net);
/* Bitmap of the members that callers on this ledger have claimed to be, also members this node
 * does not know.  Nothing proves a claim: use it only to stop and ask the operator. */
uint32_t tl_net_claimed(struct tl_net *net);

#endif

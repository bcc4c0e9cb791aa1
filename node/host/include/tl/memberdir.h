/* tl/memberdir.h -- where a member keeps its things, and what it tells others.
 *
 *   DIR/tallyd.conf                configuration of the node
 *   DIR/genesis.tally              the genesis file
 *   DIR/member.txt                 public: everything genesis needs to know
 *   DIR/keys/consensus.key[.pub]   secrets 0600, one role each
 *   DIR/keys/log.key[.pub]
 *   DIR/keys/cosign.key[.pub]
 *   DIR/keys/vault.key[.pub]       opens personal data sealed to the member
 *   DIR/keys/NAME.next.key[.pub]   what a later epoch is to name (keygen --rotate)
 *   DIR/keys/author-NAME.key[.pub]
 *   DIR/keys/author-node.key[.pub] the node's own: it puts evidence on record, nothing else
 *   DIR/keys/seats/staff-N.key     writing keys for the people who use the pages (ADR 59)
 *   DIR/keys/watchers.txt          keys that only watch this node (watchers.h)
 *   DIR/keys/tls.key               TLS key, PEM
 *   DIR/tls.crt                    TLS certificate, PEM
 *   DIR/peers.tally                of a backup: the plan that tallyd.conf names, if it does
 *   DIR/tallyd.conf.kept           of a backup: tallyd.conf, which is true of the member alone
 *   DIR/data/                      the ledger (RocksDB) and its LOCK
 *   DIR/journal-a/  DIR/journal-b/ the signer journal's two copies; put them on
 *                                  different disks by making one a link
 *   DIR/vault/                     personal data, encrypted: blobs, outbox, read log
 *   DIR/vault-keys-a/ -b/          its keys, in two copies; never part of a backup
 *   DIR/divergence.txt             why this member has stopped voting, if it has (tally resume)
 *   DIR/clock-mark                 the latest time the node believed (clock_mark.h)
 *   DIR/api.sock                   local control socket
 *   DIR/socket/                    optional: the node gives the socket a second name in it
 *
 * member.txt is text, so a person can read what they are about to trust:
 *
 *   tallystick member v1
 *   id creditor
 *   roles creditor servicer
 *   address 127.0.0.1:7001
 *   consensus <64 hex>
 *   log <64 hex>
 *   cosign <64 hex>
 *   vault <64 hex>
 *   author alice read,submit <64 hex> 2027-01-01    (one line per writing key; the day
 *                                                   it expires, or nothing)
 *   -----BEGIN CERTIFICATE-----
 *   ...
 *   -----END CERTIFICATE-----
 *
 * `tally genesis create` gathers one such file from each member. */
#ifndef TL_MEMBERDIR_H
#define TL_MEMBERDIR_H

#include "tl/file.h"
#include "tl/genesis.h"

enum tl_memberdir_item {
    TL_MEMBERDIR_CONFIG,
    TL_MEMBERDIR_GENESIS,
    TL_MEMBERDIR_PUBLIC,
    TL_MEMBERDIR_KEYS,
    TL_MEMBERDIR_KEY_CONSENSUS,
    TL_MEMBERDIR_KEY_LOG,
    TL_MEMBERDIR_KEY_COSIGN,
    TL_MEMBERDIR_KEY_VAULT,
    TL_MEMBERDIR_KEY_TLS,
    TL_MEMBERDIR_TLS_CERT,
    TL_MEMBERDIR_TLS_NEXT,    /* in a backup; a member has it beside the certificate in use */
    TL_MEMBERDIR_PEERS,       /* in a backup only; a member has it where `peers` says */
    TL_MEMBERDIR_KEPT_CONFIG, /* likewise: a backup has its things by these names */
    TL_MEMBERDIR_DATA,
    TL_MEMBERDIR_JOURNAL_A,
    TL_MEMBERDIR_JOURNAL_B,
    TL_MEMBERDIR_VAULT,
    TL_MEMBERDIR_VAULT_KEYS_A,
    TL_MEMBERDIR_VAULT_KEYS_B,
    TL_MEMBERDIR_SOCKET,
    TL_MEMBERDIR_NEVER_VOTED, /* there until the first journal is made, and in no backup */
    TL_MEMBERDIR_REJOIN,      /* somebody has said: set the journal aside and rejoin (A.8) */
    TL_MEMBERDIR_DIVERGENCE,  /* our execution was refuted: no vote until somebody has looked */
    TL_MEMBERDIR_FENCING,     /* it is aside; there until the fenced journal is whole */
    TL_MEMBERDIR_WATCHERS,
    TL_MEMBERDIR_CLOCK_MARK,
    TL_MEMBERDIR_BACKED_UP, /* the last backup: where it is; its time is the file's */
    TL_MEMBERDIR_ITEM_COUNT
};

/* What TL_MEMBERDIR_REJOIN holds where there is nobody to ask (A.8-3). */
#define TL_MEMBERDIR_ALONE "no other member has a vote, or has had one since\n"

/* tl_memberdir_path writes the path of an item below `dir`; false: too long. */
TL_MUST_USE bool tl_memberdir_path(char *out, size_t cap, const char *dir,
                                   enum tl_memberdir_item item);
/* tl_memberdir_author_path: DIR/keys/author-NAME.key. */
TL_MUST_USE bool tl_memberdir_author_path(char *out, size_t cap, const char *dir, const char *name);

/* tl_memberdir_link_socket links the control socket as DIR/socket/api.sock, if that folder exists.
 * The socket is new at each start, so a sandbox that may not see all of DIR must mount a folder.
 * If that folder has the group that shares the records, the socket is opened to that group. */
TL_MUST_USE enum tl_status tl_memberdir_link_socket(const char *dir, const char *socket,
                                                    struct tl_why *why);

/* The writing key every member gets for its node (TL_RIGHT_EVIDENCE). */
#define TL_MEMBERDIR_NODE_KEY "node"
/* The key for the HTTP API, which is also the pages'.  It cannot govern or grant keys. */
#define TL_MEMBERDIR_API_KEY    "serve"
#define TL_MEMBERDIR_API_RIGHTS (TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT)
/* The key of the debtor's page, with TL_RIGHTS_PORTAL. */
#define TL_MEMBERDIR_PORTAL_KEY "portal"

/* Seats have the API key's rights.  Their folder lies in that of the keys, so that a sandbox can
 * mount it alone.  A plan must hold the keys of TL_MEMBERS_MAX members, which bounds the stock. */
#define TL_MEMBERDIR_SEATS      "seats"
#define TL_MEMBERDIR_SEAT_STOCK 12u
/* N of the name staff-N; 0: it is not a seat's name. */
uint32_t tl_memberdir_seat_number(const char *name);
/* KEYS/seats/NAME.key; false: too long, or not a seat's name. */
TL_MUST_USE bool tl_memberdir_seat_path(char out[TL_PATH_MAX], const char *keys, const char *name);
struct tl_seat_plan {
    const char *keys; /* their folder; for tl_memberdir_add_seats, NULL: DIR/keys */
    uint32_t count;
    uint64_t expires_ms; /* 0: never */
};
/* tl_memberdir_make_seats makes seats with new numbers, and gives `member` a longer list of keys,
 * whose bytes are in `room` (TL_MEMBER_KEYS_BYTES).  TL_ERR_LIMIT: too many keys; none is made. */
#define TL_MEMBER_KEYS_BYTES (TL_MEMBER_KEYS_MAX * 96u)
TL_MUST_USE enum tl_status tl_memberdir_make_seats(const struct tl_seat_plan *plan,
                                                   struct tl_member *member, struct tl_buf *room,
                                                   struct tl_why *why);
/* tl_memberdir_add_seats does that for member.txt, and also makes the API key and the
 * portal's key if they are missing. */
TL_MUST_USE enum tl_status tl_memberdir_add_seats(const char *dir, const struct tl_seat_plan *plan,
                                                  struct tl_why *why);

/* tl_memberdir_create makes the directory of a new member: layout, the keys of
 * every role, a TLS identity and member.txt.  `author` names the first writing
 * key, which gets `rights` (TL_RIGHT_*); `roles` are TL_ROLE_*.  Refuses a
 * directory that already has keys: TL_ERR_CONFLICT. */
struct tl_memberdir_plan {
    const char *dir;
    const char *member;
    const char *address; /* host:port its peers dial */
    uint16_t roles;
    const char *author;
    uint16_t rights;
    uint64_t expires_ms; /* of the writing keys; 0: never */
    uint32_t seats;      /* with any, the member also gets the API key */
};
TL_MUST_USE enum tl_status tl_memberdir_create(const struct tl_memberdir_plan *plan,
                                               struct tl_why *why);
/* tl_memberdir_add_author makes one more writing key and adds its line to
 * member.txt (before genesis is created). */
TL_MUST_USE enum tl_status tl_memberdir_add_author(const char *dir, const char *name,
                                                   uint16_t rights, uint64_t expires_ms,
                                                   struct tl_why *why);
/* tl_memberdir_make_author makes a writing key's file alone, for a key that is
 * granted on the ledger (KEY_GRANT). */
TL_MUST_USE enum tl_status tl_memberdir_make_author(const char *dir, const char *member,
                                                    const char *name, struct tl_pubkey *pub,
                                                    struct tl_why *why);

/* tl_memberdir_rotate makes successors for some kinds of keys, beside those in use:
 * NAME.next.key, tls.next.crt, wherever tallyd.conf has keys and certificate, and
 * member.txt names them.  The node takes them up when an epoch does (epoch.h).
 * Refuses what is there already: TL_ERR_CONFLICT. */
enum tl_rotate {
    TL_ROTATE_CONSENSUS = 1u << 0,
    TL_ROTATE_LOG = 1u << 1,
    TL_ROTATE_COSIGN = 1u << 2,
    TL_ROTATE_VAULT = 1u << 3,
    TL_ROTATE_TLS = 1u << 4,
    TL_ROTATE_AUTHOR = 1u << 5
};
extern const struct tl_names tl_rotate_words;
TL_MUST_USE enum tl_status tl_memberdir_rotate(const char *dir, uint16_t what, struct tl_why *why);
/* tl_memberdir_successor: NAME.key -> NAME.next.key, tls.crt -> tls.next.crt; false: too long. */
TL_MUST_USE bool tl_memberdir_successor(char out[TL_PATH_MAX], const char *path);

/* tl_memberfile_read reads a member.txt; *member borrows from `arena` (64 KiB
 * is always enough).  Every rule a single file can break is checked here. */
TL_MUST_USE enum tl_status tl_memberfile_read(struct tl_member *member, const char *path,
                                              struct tl_arena *arena, struct tl_why *why);
/* tl_memberfile_parse is the same for text that ends with a zero, which it takes apart;
 * `path` is for messages. */
#define TL_MEMBERFILE_BYTES_MAX 65536u
TL_MUST_USE enum tl_status tl_memberfile_parse(struct tl_member *member, const char *path,
                                               char *text, struct tl_arena *arena,
                                               struct tl_why *why);
TL_MUST_USE enum tl_status tl_memberfile_write(const struct tl_member *member, const char *path,
                                               struct tl_why *why);

/* tl_key_expiry_parse reads the day (YYYY-MM-DD, UTC) from which a key is none. */
TL_MUST_USE bool tl_key_expiry_parse(const char *text, uint64_t *expires_ms);

/* Words for the bits of tl_role and tl_right, in bit order. */
extern const struct tl_names tl_role_words;
extern const struct tl_names tl_right_words;
/* tl_words_parse reads words separated by commas or blanks into a bit set;
 * false when one is not in `names`.  "all" is every bit. */
TL_MUST_USE bool tl_words_parse(const struct tl_names *names, const char *text, uint16_t *bits);
/* tl_words_print writes the set as comma separated words. */
void tl_words_print(const struct tl_names *names, uint16_t bits, char *out, size_t cap);

#endif

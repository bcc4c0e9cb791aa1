/* tl/watchers.h -- rights that mean something at one node alone, and the keys that have them.
 *
 * What keys may do on their member's behalf is signed on the ledger (TL_RIGHT_*), and all members
 * must read it alike.  Who may see how one node is, and who read what there, is that member's own
 * affair: it stands in a file of its directory, which the node looks at again when it is asked.
 * So such a key can be given on any ledger, also while no block becomes final.
 *
 *   tallystick watchers v1
 *   watcher monitor health <64 hex> 2027-01-01      (the day it expires, or nothing)
 *
 * A key that the ledger knows may have them too.  Its other rights are named here so that whoever
 * revokes it knows of them, and count for nothing. */
#ifndef TL_WATCHERS_H
#define TL_WATCHERS_H

#include "tl/genesis.h"
#include "tl/why.h"

/* Beside TL_RIGHT_*, in the same 16 bits; no record holds them. */
static constexpr unsigned TL_RIGHT_HEALTH = 1u << 11;  /* how the node is, and the members' */
static constexpr unsigned TL_RIGHT_READERS = 1u << 12; /* the read log: who read what */
static constexpr unsigned TL_RIGHTS_WATCHING = TL_RIGHT_HEALTH | TL_RIGHT_READERS;
static_assert((TL_RIGHTS_WATCHING & TL_RIGHTS_SIGNED) == 0, "a right has one bit");
/* Words of TL_RIGHT_* as member.txt has them, and then these. */
extern const struct tl_names tl_grant_words;

#define TL_WATCHERS_MAX 64u

struct tl_watcher {
    char name[TL_MEMBER_ID_MAX + 1];
    uint16_t rights;
    struct tl_pubkey key;
    uint64_t expires_ms; /* 0: never */
};
struct tl_watchers {
    uint64_t seen[3]; /* by which tl_watchers_follow knows the file again */
    uint32_t count;
    struct tl_watcher at[TL_WATCHERS_MAX];
};

/* tl_watchers_read reads the file of a member's directory; none: nobody watches. */
TL_MUST_USE enum tl_status tl_watchers_read(struct tl_watchers *out, const char *dir,
                                            struct tl_why *why);
/* tl_watchers_follow reads it again if it has changed; zeroed before the first call.  One that
 * cannot be read gives nobody any right, and fails once. */
TL_MUST_USE enum tl_status tl_watchers_follow(struct tl_watchers *watchers, const char *dir,
                                              struct tl_why *why);
/* tl_watchers_put adds a key, or takes its place; no rights: takes it away.  TL_ERR_NOT_FOUND: it
 * is none. */
TL_MUST_USE enum tl_status tl_watchers_put(const char *dir, const struct tl_watcher *watcher,
                                           struct tl_why *why);
/* tl_watchers_find gives a key's entry, or NULL. */
const struct tl_watcher *tl_watchers_find(const struct tl_watchers *watchers,
                                          const struct tl_pubkey *key);

#endif

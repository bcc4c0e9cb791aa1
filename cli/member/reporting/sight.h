/* sight.h -- which keys see the same, and so can share a reporting database (ADR 153).
 *
 * A database stores the id of its sight, or a single key. */
#ifndef TL_BOOK_SIGHT_H
#define TL_BOOK_SIGHT_H

#include "tl/file.h"
#include "tl/genesis.h"

enum tl_sight {
    TL_SIGHT_SOLE,   /* every key, while the ledger has one member */
    TL_SIGHT_MEMBER, /* the member's cases */
    TL_SIGHT_AUDIT   /* all cases */
};

struct tl_pubkey tl_sight_id(enum tl_sight sight, const char *member);
/* It is the key itself where the ledger does not say what the key's rights are. */
struct tl_pubkey tl_sight_of(const struct tl_genesis *names, const struct tl_pubkey *key,
                             const char *member);

/* The folder that has a member's default reporting databases. */
struct tl_sight_folder {
    const char *path; /* with room for a name after it */
    const struct tl_hash *ledger;
    const char *member;
    const struct tl_genesis *names;
};
struct tl_sight_file {
    char name[48];
    char path[TL_PATH_MAX];
};

struct tl_sight_file tl_sight_file(const struct tl_sight_folder *f, struct tl_pubkey sight);
/* Starts the database of `to` as a copy of that of `from`, whole or not at all.  It does nothing if
 * `to` has one already, or `from` has none that can be used. */
TL_MUST_USE enum tl_status tl_sight_inherit(const struct tl_sight_folder *f, struct tl_pubkey from,
                                            struct tl_pubkey to, struct tl_why *why);

#endif

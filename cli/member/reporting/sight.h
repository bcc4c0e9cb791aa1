/* sight.h -- which keys see the same, and so can share a reporting database (ADR 153).
 *
 * A database stores the id of its sight, or a single key.  Pure. */
#ifndef TL_BOOK_SIGHT_H
#define TL_BOOK_SIGHT_H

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

#endif

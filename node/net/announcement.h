/* announcement.h -- a member's signed word on where it is reached (PROTOCOL A.13).  Pure. */
#ifndef TL_NODE_ANNOUNCEMENT_H
#define TL_NODE_ANNOUNCEMENT_H

#include "wire.h"

#include "tl/genesis.h"

/* tl_announcement_hash gives what the member's consensus key signs. */
void tl_announcement_hash(struct tl_hash *out, const struct tl_announcement *announcement,
                          const struct tl_hash *chain_id);
/* tl_announcement_read is false for a body that no honest member sends.  *out borrows from it. */
bool tl_announcement_read(struct tl_announcement *out, struct tl_bytes body);
/* Whether the member of `genesis` that it names has signed it for this ledger. */
bool tl_announcement_holds(const struct tl_announcement *announcement,
                           const struct tl_genesis *genesis, const struct tl_hash *chain_id);

#endif

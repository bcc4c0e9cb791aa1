/* holders.h -- which other members could still deliver personal data that this member lacks.
 *
 * Members are bits, by their place in the ledger's list, as in tl/vault.h.  One thread; errors are
 * those of the client. */
#ifndef TL_HOLDERS_H
#define TL_HOLDERS_H

#include "client/client.h"

struct tl_holders {
    uint32_t others;    /* all but this member and removed ones */
    uint32_t reachable; /* connected at every look, and not behind `height` at the last */
    uint32_t connected; /* at every look */
    uint64_t height;    /* this member's, at the first look */
    bool known;
};

/* tl_holders_look asks the node.  *holders starts as all zero; later calls update it. */
TL_MUST_USE enum tl_status tl_holders_look(struct tl_holders *holders, struct tl_client *client,
                                           struct tl_why *why);

#endif

/* block_hash.h -- the hash of a final block.  It asks the node, so the client's last answer is
 * gone.  One thread. */
#ifndef TL_CLIENT_BLOCK_HASH_H
#define TL_CLIENT_BLOCK_HASH_H

#include "client.h"

/* TL_ERR_EARLY: the node gives a header only once it is on its disk.  Other failures are those of
 * tl_client_call. */
TL_MUST_USE enum tl_status tl_block_hash_at(struct tl_client *client, uint64_t height,
                                            struct tl_hash *hash, struct tl_why *why);

#endif

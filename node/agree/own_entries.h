/* own_entries.h -- entries that a node writes with its own key, author-node.key.
 *
 * That key can record evidence against a member and close days that are over, and nothing else.
 * The loop's thread only. */
#ifndef TL_NODE_OWN_ENTRIES_H
#define TL_NODE_OWN_ENTRIES_H

#include "tl/record.h"

struct tl_node;

/* Signs a list of tl_entry_bytes as one envelope, and offers it to this node and the others.
 * TL_ERR_NOT_FOUND: the epoch does not list the key.  TL_ERR_CONFLICT: an earlier envelope still
 * waits for a block. */
TL_MUST_USE enum tl_status tl_own_entries_submit(struct tl_node *node, struct tl_list entries);

#endif

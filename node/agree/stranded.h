/* stranded.h -- a node that has missed the change to its own new keys finds back by itself.
 *
 * The others then refuse its old keys, and so cannot tell it of the new epoch.  `tally key rotate`
 * leaves its plan among the keys.  A node that everybody refuses opens anew with that plan as its
 * `peers`.  If they refuse that too, the plan is not in force, and it goes back.  On the loop. */
#ifndef TL_NODE_STRANDED_H
#define TL_NODE_STRANDED_H

#include "tl/file.h"

struct tl_node;

/* Writes the path of the plan by which the node is to connect; it is empty if there is none. */
void tl_stranded_peers(const struct tl_node *node, char path[TL_PATH_MAX]);
void tl_stranded_tick(struct tl_node *node, uint64_t now_ms);

#endif

/* node_child.h -- a node run by this program: tallyd in a member's directory, as a child.
 *
 * Its log is tallyd.log there.  A child ends with this program, however that ends, unless it
 * `stays`.  Where this program works for another user (base/owner.h), the child is that user's. */
#ifndef TL_NODE_CHILD_H
#define TL_NODE_CHILD_H

#include "call/connect.h"

#include <sys/types.h>

struct tl_node_child {
    const char *program; /* tallyd */
    const char *dir;
    bool stays;
    pid_t pid; /* 0: not running */
};

/* tl_node_program finds tallyd: `given`, else beside this program or in its build tree, else
 * by its name alone, to be searched for.  `out` (TL_PATH_MAX) holds what is found. */
const char *tl_node_program(const char *given, char *out);

TL_MUST_USE enum tl_status tl_node_child_start(struct tl_node_child *child, struct tl_why *why);
/* tl_node_child_wait waits until it answers questions about the ledger of
 * `genesis`; also where somebody else has started it, and pid is 0. */
TL_MUST_USE enum tl_status tl_node_child_wait(struct tl_node_child *child,
                                              const struct tl_genesis_file *genesis,
                                              struct tl_why *why);
/* tl_node_child_stop asks it to stop and waits; its exit code, or -1. */
int tl_node_child_stop(struct tl_node_child *child);

/* tl_connect_dir asks the node of a member's directory with the member's own main key; the
 * genesis file stays the caller's, so that tl_disconnect_dir ends it. */
TL_MUST_USE enum tl_status tl_connect_dir(struct tl_connection *connection, const char *dir,
                                          const struct tl_genesis_file *genesis,
                                          struct tl_why *why);
void tl_disconnect_dir(struct tl_connection *connection);

#endif

/* node_child.h -- a node run by this program: tallyd in a member's directory, as a child.
 *
 * Its log is tallyd.log there.  A child ends with this program, however that ends, unless it
 * `stays`.  Where this program works for another user (base/owner.h), the child is that user's. */
#ifndef TL_NODE_CHILD_H
#define TL_NODE_CHILD_H

#include "tl/workspace.h"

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
/* tl_node_child_wait waits until the node answers, also one that another program started (pid 0).
 */
TL_MUST_USE enum tl_status tl_node_child_wait(struct tl_node_child *child, struct tl_why *why);
/* tl_node_child_stop asks it to stop and waits; its exit code, or -1. */
int tl_node_child_stop(struct tl_node_child *child);

/* tl_node_connect reaches the node of a member's directory with that member's main key.  The caller
 * frees *ws, which is NULL after a failure. */
TL_MUST_USE enum tl_status tl_node_connect(struct tl_workspace **ws, const char *dir,
                                           struct tl_why *why);

#endif

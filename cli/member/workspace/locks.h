/* locks.h -- the operation's side of the customer locks (tl/queue.h).
 *
 * A workspace holds one lock at most, so no two can wait for each other. */
#ifndef TL_WORKSPACE_LOCKS_H
#define TL_WORKSPACE_LOCKS_H

#include "inside.h"

/* tl_lock_mark is taken before the operation reads any state. */
uint64_t tl_lock_mark(const struct tl_workspace *ws);
/* False: the workspace has no locks, or holds one. */
bool tl_lock_wanted(const struct tl_workspace *ws);
/* tl_lock_take waits for the lock of a name.  *stale: another workspace had it after `mark`.
 * TL_ERR_FULL after the workspace's timeout. */
TL_MUST_USE enum tl_status tl_lock_take(struct tl_workspace *ws, const char *name, uint64_t mark,
                                        bool *stale, struct tl_why *why);
bool tl_lock_covers(const struct tl_workspace *ws, const char *name);
void tl_lock_release(struct tl_workspace *ws);

#endif

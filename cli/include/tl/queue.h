/* tl/queue.h -- lets the threads of one program write with the same key at once.
 *
 * A key has one envelope under way at a time.  Whatever reaches its queue meanwhile shares the next
 * one.  Nothing waits for a timer, so a lone writer is as fast as without a queue.  The key's turn
 * ends after each envelope, so other programs can use the key too.
 *
 * Raw entries go to tl_queue_post, and need no workspace.  A workspace whose configuration names
 * the queue sends the entries of tl_post and tl/actions.h through it; those of one operation stay
 * in one envelope if they fit.
 *
 * Threads.  Any thread may use a queue or a set of locks.  The queue has no thread of its own: one
 * of the waiting callers writes for all.  Free both after the workspaces that name them. */
#ifndef TL_QUEUE_H
#define TL_QUEUE_H

#include "tl/post.h"

struct tl_queue;

/* tl_queue_new makes the queue's own workspace, and opens nothing yet.  The listener of `config`
 * hears what concerns no single entry, on one caller's thread at a time.  The queue calls
 * tl_workspace_settle for what it writes. */
struct tl_queue *tl_queue_new(const struct tl_workspace_config *config);
/* Accepts NULL.  No call may be under way. */
void tl_queue_free(struct tl_queue *queue);

/* One call of tl_post: its arguments, then its result. */
struct tl_post_job {
    struct tl_post_request request;
    struct tl_sink *sink;
    struct tl_listener listener; /* hears this entry's warnings and notes */
    enum tl_status status;
    struct tl_why why;
};

/* tl_queue_post writes the entries in order, and returns when each has its result.  An entry that
 * fails does not stop the others.  When the node fails, so do all that are not final yet.  Sinks
 * and listeners are called on the caller's thread. */
void tl_queue_post(struct tl_queue *queue, struct tl_post_job *jobs, size_t count);

/* The operations of tl/actions.h plan on a customer's balances.  Workspaces that name the same
 * locks, with any keys, run one such operation for a customer at a time.  One that has waited for
 * its workspace's timeout fails with TL_ERR_FULL, and has written nothing. */
struct tl_customer_locks;
struct tl_customer_locks *tl_customer_locks_new(void);
/* Accepts NULL. */
void tl_customer_locks_free(struct tl_customer_locks *locks);

#endif

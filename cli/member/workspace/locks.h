/* locks.h -- the customer locks (tl/queue.h), and the lock for payments (ADR 157).
 *
 * A workspace holds one lock at most, so no two can wait for each other.  Take a lock outside any
 * transaction, and before the key's turn. */
#ifndef TL_WORKSPACE_LOCKS_H
#define TL_WORKSPACE_LOCKS_H

#include "inside.h"
#include "turns.h"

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

/* ---- payments ----
 *
 * Every route holds this lock from before it reads the known payments until its own are final.  It
 * binds all of the member's programs on all machines, and ends when its program dies.  Once it is
 * taken, what earlier holders sent is final, so update the reporting database then.
 *
 * A workspace that already has the lock for all payers takes nothing more.  Call tl_payments_unlock
 * also after a failure.  TL_ERR_FULL: others kept the lock for too long.  TL_ERR_NO_QUORUM: earlier
 * entries are not final, so what is read may lack a payment. */

/* Zeroed at first. */
struct tl_payments_lock {
    struct tl_workspace *ws;       /* NULL: there is nothing to release */
    struct tl_customer_locks *own; /* of a workspace that shares none */
    struct tl_customer_turn door;
    struct tl_customer_turn room;
};

/* A command waits 20 times its timeout, because a large file may be loading.  A server waits for
 * its timeout, and so does whoever passes TL_LOCK_BRIEFLY. */
enum tl_lock_patience { TL_LOCK_PATIENTLY, TL_LOCK_BRIEFLY };
/* For a route that may pay anybody's debts.  The workspace must not hold a customer's lock. */
TL_MUST_USE enum tl_status tl_payments_lock_all(struct tl_payments_lock *lock,
                                                struct tl_workspace *ws,
                                                enum tl_lock_patience patience, struct tl_why *why);
/* For one payer, whose customer lock it includes.  After TL_ERR_NO_QUORUM the lock is held. */
TL_MUST_USE enum tl_status tl_payments_lock_payer(struct tl_payments_lock *lock,
                                                  struct tl_workspace *ws, const char *payer,
                                                  struct tl_why *why);
void tl_payments_unlock(struct tl_payments_lock *lock);

/* ---- connections ---- */

/* Waits until no other program works on the connection or bank feed of that name.  Close *fd if it
 * was set, whatever this returns. */
TL_MUST_USE enum tl_status tl_poll_lock(struct tl_workspace *ws, const char *name, int *fd,
                                        struct tl_why *why);

#endif

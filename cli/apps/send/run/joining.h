/* joining.h -- the routine's part when a member joins (ADR 126).  One thread. */
#ifndef TL_RUN_JOINING_H
#define TL_RUN_JOINING_H

#include "tasks.h"

#include <sys/types.h>

/* Carries out TL_SETTING_JOINING. */
TL_MUST_USE enum tl_status tl_joining_change(const struct tl_routine_task *t, struct tl_why *why);
/* The task `placing`. */
TL_MUST_USE enum tl_status tl_placing_task(const struct tl_routine_task *t, struct tl_why *why);

/* While an invitation or approval is open, this keeps a child running that follows it, because a
 * round can be too long for a machine that waits.  *child is 0 without one.  It ends with the
 * routine. */
void tl_follower_keep(pid_t *child, const struct tl_round *round, struct tl_workspace *ws);
/* True once, after the child has ended well: a decision may have come just too late for it. */
bool tl_follower_has_ended(pid_t *child);

#endif

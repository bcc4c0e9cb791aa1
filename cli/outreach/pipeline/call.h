/* call.h -- the part of tl/calls.h that other contacts need too. */
#ifndef TL_WORK_CALL_H
#define TL_WORK_CALL_H

#include "actions/act.h"

/* Dates the entries by the clock of the first debt's debtor: at `time`, such as 14:30, on the
 * target's day; or with NULL, now. */
void tl_act_set_time(struct tl_action_session *a, const char *time);

#endif

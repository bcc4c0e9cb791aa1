/* tasks.h -- changes that edit no file of settings (settings/forms.h).  One thread. */
#ifndef TL_RUN_TASKS_H
#define TL_RUN_TASKS_H

#include "changes.h"

struct tl_routine_task {
    const struct tl_changes_host *host; /* with sound settings */
    const struct tl_setting_change *change;
    char *outcome; /* TL_ROUTINE_TEXT bytes, for a success */
};

TL_MUST_USE enum tl_status tl_task_do(const struct tl_routine_task *t, struct tl_why *why);
/* For a form that is kept for debits. */
TL_MUST_USE enum tl_status tl_originator_change(const struct tl_routine_task *t,
                                                struct tl_why *why);
/* Removes a backup that has waited a day for its download. */
void tl_handout_expire(const struct tl_changes_host *host);

#endif

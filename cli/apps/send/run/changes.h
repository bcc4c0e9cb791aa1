/* changes.h -- carries out the changes of settings that staff asked for (tl/settings.h).
 *
 * Anyone who can write to the records can ask, so nothing is taken on trust.  One thread. */
#ifndef TL_RUN_CHANGES_H
#define TL_RUN_CHANGES_H

#include "round.h"

#include "office_settings/changes.h"

struct tl_changes_host {
    const struct tl_round *round;
    struct tl_workspace *ws; /* with the routine's key, and the round's records */
    /* Reads the settings into the round. */
    enum tl_status (*load)(void *host, struct tl_why *why);
    void *host;
};

/* tl_job_changes loads the settings, and again after each change, and leaves a copy of them in the
 * records.  It returns what the last load did. */
TL_MUST_USE enum tl_status tl_job_changes(const struct tl_changes_host *host, struct tl_why *why);

/* rewrite.c.  tl_settings_rewrite carries out FORM, MAIL, LOGIN, MODE or TEMPLATE in the files.  It
 * changes them only if the sender would accept the result, and can be repeated. */
TL_MUST_USE enum tl_status tl_settings_rewrite(const struct tl_round *round,
                                               const struct tl_setting_change *change,
                                               struct tl_why *why);

/* form_copy.c.  Both need sound settings.  The first includes the second. */
void tl_form_copies_keep(const struct tl_changes_host *host);
void tl_files_copy_keep(const struct tl_round *round);
/* The path of a file beside the settings.  False: it is too long. */
bool tl_round_beside(char out[TL_PATH_MAX], const struct tl_round *round, const char *name);

#endif

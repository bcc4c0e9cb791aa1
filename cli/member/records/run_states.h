/* run_states.h -- the stored states of a list or an import (import/runs.h).  One thread. */
#ifndef TL_RECORDS_RUN_STATES_H
#define TL_RECORDS_RUN_STATES_H

#include "records.h"

#define TL_RUN_UNFINISHED    "unfinished"
#define TL_RUN_RECORDED      "recorded"
#define TL_RUN_PARTLY_UNDONE "partly undone"
#define TL_RUN_UNDONE        "undone"
#define TL_RUN_NOT_RESTORED  "not restored"

/* For a WHERE clause: no undo has begun, and no restore went back before it. */
#define TL_RUN_STANDS "state IN ('" TL_RUN_UNFINISHED "', '" TL_RUN_RECORDED "')"

/* A server keeps its runs through a restore, but the ledger may have lost their entries.  This
 * marks those that are newer than the backup, whose records are the file at `path`. */
TL_MUST_USE enum tl_status tl_runs_note_restore(struct tl_records *records, const char *path,
                                                struct tl_why *why);

#endif

/* outgoing_guard.h -- the checks of the member's records that cost too much for every operation.
 *
 * Both start an operation as tl_workspace_records does, and fail as it does for lost records
 * (witness.h).  One thread for each workspace. */
#ifndef TL_WORKSPACE_OUTGOING_GUARD_H
#define TL_WORKSPACE_OUTGOING_GUARD_H

#include "tl/workspace.h"

/* Looks for damaged pages too, in a file of up to 64 MiB.  In a larger one they fail the query that
 * reads them, and the next backup. */
TL_MUST_USE enum tl_status tl_workspace_records_examine(struct tl_workspace *ws,
                                                        struct tl_why *why);
/* Call it before anything goes out.  It examines the records, takes in the opt-outs that waited
 * (records/waiting_stops.h), and the first time compares the records with the ledger. */
TL_MUST_USE enum tl_status tl_workspace_may_send(struct tl_workspace *ws, struct tl_why *why);

#endif

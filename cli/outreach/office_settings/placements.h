/* placements.h -- asks the routine to turn placement on for a guest that has a share (ADR 126).
 *
 * The callers have no key that publishes policies.  The workspace acts for the host.
 * tl/workspace.h has the rules for errors and threads. */
#ifndef TL_SETTINGS_PLACEMENTS_H
#define TL_SETTINGS_PLACEMENTS_H

#include "tl/workspace.h"

#define TL_PLACING_TASK "placing"

/* Does nothing if every standard policy places already.  It does not wait for the routine. */
TL_MUST_USE enum tl_status tl_placements_ask(struct tl_workspace *ws, struct tl_why *why);
/* Warns if that request would be needed, and no routine runs to carry it out. */
void tl_placements_warn(struct tl_workspace *ws);

#endif

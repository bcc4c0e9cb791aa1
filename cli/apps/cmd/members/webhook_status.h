/* webhook_status.h -- what `tally status` says of webhooks. */
#ifndef TL_WEBHOOK_STATUS_H
#define TL_WEBHOOK_STATUS_H

#include "tl/json.h"
#include "tl/workspace.h"

/* Sets `webhook_problems` in the row if a webhook that a server runs fails or is stopped.  Its rows
 * are like those of routine_status.h. */
void tl_webhook_status(struct tl_json *row, struct tl_workspace *ws);

#endif

/* handover.h -- a file of the routine's, for a server that cannot open its folders (ADR 135).
 *
 * The server asks with a signed task, and the routine leaves a copy in the records, where it stays
 * only until it is fetched.  Call these outside a transaction. */
#ifndef TL_SETTINGS_HANDOVER_H
#define TL_SETTINGS_HANDOVER_H

#include "records/items.h"

#include "tl/workspace.h"

/* Asks the routine for one of its tasks (forms.h), and waits a few seconds for it.
 * TL_ERR_TIMEOUT: the request waits for the routine's next round. */
TL_MUST_USE enum tl_status tl_handover_ask(struct tl_workspace *ws, const char *task,
                                           const char *value, struct tl_why *why);

/* For the server: asks for the task with the value "KEY ", and gives the caller the copy. */
TL_MUST_USE enum tl_status tl_handover_fetch(struct tl_workspace *ws, const char *task,
                                             const char *key, struct tl_file_bytes *content,
                                             struct tl_why *why);
/* For the routine, as it carries out that task. */
TL_MUST_USE enum tl_status tl_handover_leave(struct tl_records *records, const char *task,
                                             const char *key, struct tl_bytes content,
                                             struct tl_why *why);

#endif

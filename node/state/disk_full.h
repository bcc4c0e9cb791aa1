/* disk_full.h -- a node whose disk is full waits for room, and then opens again (ADR 96).
 *
 * After a failed write, neither the store nor the signer knows what is on disk.  So the node
 * closes, and opens as it does after a crash.  Meanwhile it has no peers and acknowledges nothing.
 * Called on the main thread, while no node is open. */
#ifndef TL_NODE_DISK_FULL_H
#define TL_NODE_DISK_FULL_H

#include "tl/config.h"
#include "tl/mailbox.h"

/* Whether the sentence of a failure has the system's words for a full disk or quota. */
bool tl_disk_full_is_named(const char *text);
/* The first of the node's directories that has no room; NULL: all have. */
const char *tl_disk_full_where(const struct tl_config *config);

/* Waits at least `least_ms`, and until all directories have room.  Local clients are told why the
 * node does not serve them.  A TL_MAIL_STOP ends the wait. */
void tl_disk_full_wait(const struct tl_config *config, struct tl_mailbox *mailbox,
                       uint64_t least_ms);

#endif

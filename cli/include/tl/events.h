/* tl/events.h -- the member's records on the ledger as CloudEvents 1.0 (docs/integrate/events.md,
 * ADR 57).
 *
 * An event is a record of tl/feed.h with the client account number, and no other personal data.
 * Its id is the same for every key and node, and never names another record after a restore.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_EVENTS_H
#define TL_EVENTS_H

#include "tl/result.h"
#include "tl/stored_values.h"
#include "tl/workspace.h"

#define TL_EVENTS_DEFAULT    100u
#define TL_EVENTS_MAX        1000u
#define TL_EVENT_TYPE_PREFIX "tallystick."
#define TL_EVENTS_NOW        "now"

/* TL_ERR_USAGE: the text is no cursor.  NULL, "null" and "beginning" are the beginning. */
TL_MUST_USE enum tl_status tl_event_cursor_read(struct tl_event_cursor *cursor, const char *text,
                                                struct tl_why *why);

/* tl_events_read sends up to `limit` events (0: TL_EVENTS_DEFAULT), oldest first, and moves the
 * cursor past them; on failure it stays.  No event means that there is none yet.  It does not wait.
 * TL_ERR_FORK: the cursor is not in this ledger's history, as after a restore.  TL_ERR_STALE: the
 * node has not reached it yet.  TL_ERR_PRUNED: the node no longer has those records. */
TL_MUST_USE enum tl_status tl_events_read(struct tl_workspace *ws, struct tl_event_cursor *cursor,
                                          uint32_t limit, struct tl_sink *sink, struct tl_why *why);

/* tl_events_wait waits in the node, up to `wait_ms` and half of the workspace's timeout, for a
 * record that the key may see.  Begin with a zeroed watch, and keep it between calls.  *news: a
 * reader that found nothing before this call must read again. */
struct tl_events_watch {
    bool known;
    uint64_t next;
};
TL_MUST_USE enum tl_status tl_events_wait(struct tl_workspace *ws, struct tl_events_watch *watch,
                                          uint32_t wait_ms, bool *news, struct tl_why *why);

/* Whether events can have this type, such as tallystick.payment. */
bool tl_event_type_exists(const char *type);

#endif

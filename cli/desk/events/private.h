/* private.h -- what only the files of desk/events share. */
#ifndef TL_DESK_EVENTS_PRIVATE_H
#define TL_DESK_EVENTS_PRIVATE_H

#include "tl/events.h"
#include "tl/feed.h"
#include "tl/webhooks.h"

/* cursor.c: between the cursors of tl/events.h and the positions of tl/feed.h. */

/* tl_cursor_find asks the node where a cursor is, and fails as tl_events_read.  With `before`, an
 * event's id stands for the place before that event. */
TL_MUST_USE enum tl_status tl_cursor_find(struct tl_workspace *ws,
                                          const struct tl_event_cursor *cursor, bool before,
                                          struct tl_feed_position *position, struct tl_why *why);
struct tl_event_cursor tl_cursor_at(const struct tl_feed_position *position);
/* Words a failure of tl_feed_read for a reader of events.  Returns the status. */
enum tl_status tl_cursor_failed(enum tl_status status, struct tl_why *why);

/* effect.c: tells whether an entry in the feed had an effect. */

/* tl_effect_leaves gives the caller a page's records, and after them the decisions of its last
 * entry, which can be on later pages.  `end` is the position after the page. */
TL_MUST_USE enum tl_status tl_effect_leaves(struct tl_workspace *ws, const struct tl_json *leaves,
                                            struct tl_feed_position end, struct tl_json **out,
                                            struct tl_why *why);
/* "denied", "duplicate" or "deferred"; NULL: that record is a decision, or it had its effect. */
const char *tl_effect_lacks(const struct tl_json *leaves, size_t index);

/* signature.c: the headers that sign a webhook.  Any thread. */

struct tl_webhook_headers {
    char id[64];
    char timestamp[48];
    char signature[128]; /* one for each secret */
};
struct tl_webhook_headers tl_webhook_sign(const struct tl_webhook_secret secret[2], const char *id,
                                          int64_t time_s, struct tl_bytes body);

#endif

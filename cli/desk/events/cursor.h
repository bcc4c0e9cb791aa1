/* cursor.h -- between the cursors of tl/events.h and the positions of tl/feed.h. */
#ifndef TL_EVENTS_CURSOR_H
#define TL_EVENTS_CURSOR_H

#include "tl/events.h"
#include "tl/feed.h"

/* tl_cursor_find asks the node where a cursor is, and fails as tl_events_read.  With `before`, an
 * event's id stands for the place before that event. */
TL_MUST_USE enum tl_status tl_cursor_find(struct tl_workspace *ws,
                                          const struct tl_event_cursor *cursor, bool before,
                                          struct tl_feed_position *position, struct tl_why *why);
struct tl_event_cursor tl_cursor_at(const struct tl_feed_position *position);
/* Words a failure of tl_feed_read for a reader of events.  Returns the status. */
enum tl_status tl_cursor_failed(enum tl_status status, struct tl_why *why);

#endif

/* effect.h -- tells whether an entry in the feed had an effect. */
#ifndef TL_EVENTS_EFFECT_H
#define TL_EVENTS_EFFECT_H

#include "tl/feed.h"

/* tl_effect_leaves gives the caller a page's records, and after them the decisions of its last
 * entry, which can be on later pages.  `end` is the position after the page. */
TL_MUST_USE enum tl_status tl_effect_leaves(struct tl_workspace *ws, const struct tl_json *leaves,
                                            struct tl_feed_position end, struct tl_json **out,
                                            struct tl_why *why);
/* "denied", "duplicate" or "deferred"; NULL: that record is a decision, or it had its effect. */
const char *tl_effect_lacks(const struct tl_json *leaves, size_t index);

#endif

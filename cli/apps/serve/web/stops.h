/* stops.h -- the banners about a coming stop in sending, for settings/parts/stops. */
#ifndef TL_SERVE_STOPS_H
#define TL_SERVE_STOPS_H

#include "page.h"

/* It sets `stops` to those that are near, or with `all` to every one, and `untold` if nobody would
 * get an alert.  The page is more urgent than these, so a failure hides them. */
void tl_stops_set(struct tl_page *page, bool all);

#endif

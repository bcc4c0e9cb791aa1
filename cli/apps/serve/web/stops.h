/* stops.h -- the banners about a coming stop in sending, for settings/parts/stops. */
#ifndef TL_SERVE_STOPS_H
#define TL_SERVE_STOPS_H

#include "page.h"

/* Sets the page's `stops` to banners for the stops that are near, and
 * `untold` if nobody would get an alert.  After a failure the page shows without banners. */
void tl_stops_set(struct tl_page *page);

#endif

/* outbound.h -- which servers the member's programs may connect to (docs/operate/outbound.md).
 *
 * Every adapter in this folder asks before it opens a socket, and so after the name is resolved.
 * Any thread. */
#ifndef TL_HTTP_OUTBOUND_H
#define TL_HTTP_OUTBOUND_H

#include "tl/outbound_rules.h"

/* Call it before other threads start.  The file is read for each connection. */
void tl_outbound_use(const char *genesis);
/* tl_outbound_allows, by that file. */
TL_MUST_USE enum tl_status tl_outbound_check(const struct tl_destination *to, struct tl_why *why);

#endif

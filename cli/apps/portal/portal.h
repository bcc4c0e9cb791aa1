/* portal.h -- the commands `tally portal` and `tally portal link`. */
#ifndef TL_PORTAL_H
#define TL_PORTAL_H

#include "call/cmd.h"

enum tl_status tl_portal_act(struct tl_call *call, struct tl_why *why);
enum tl_status tl_portal_link_act(struct tl_call *call, struct tl_why *why);

#endif

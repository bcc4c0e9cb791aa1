/* serve.h -- the command `tally serve`. */
#ifndef TL_SERVE_H
#define TL_SERVE_H

#include "call/cmd.h"

enum tl_status tl_serve_act(struct tl_call *call, struct tl_why *why);

#endif

/* run.h -- the command `tally run` (docs/guides/routine.md). */
#ifndef TL_RUN_H
#define TL_RUN_H

#include "call/cmd.h"

enum tl_status tl_run_act(struct tl_call *call, struct tl_why *why);

#endif

/* stop_reasons.h -- gives each failure that ends tallyd a reason of stop_reasons.def.
 *
 * A failure's sentence says what happened to which file.  Its reason adds the cause, the remedy and
 * the place in the manual.  The reason travels as the `field` of the tl_why, so that the store,
 * which cannot include this file, can name one by its code. */
#ifndef TL_NODE_STOP_REASONS_H
#define TL_NODE_STOP_REASONS_H

#include "tl/why.h"

enum tl_stop_reason {
#define STOP(name, code, cause, remedy) TL_STOP_##name,
#include "stop_reasons.def"
#undef STOP
};

/* Gives a failure this reason unless it has one, and returns `status`.  TL_OK passes through. */
enum tl_status tl_stop_for(enum tl_stop_reason reason, enum tl_status status, struct tl_why *why);
/* Writes the failure to stderr, and returns the exit code.  Without a reason of its own, it has
 * that of its status. */
int tl_stop_say(enum tl_status status, const struct tl_why *why);

#endif

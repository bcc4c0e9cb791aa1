/* changes.h -- the entries of a batch whose reference is known with other content, for the user. */
#ifndef TL_CHANGES_H
#define TL_CHANGES_H

#include "batch.h"
#include "tl/json.h"

/* tl_changes_report adds "changed" and "differences" to a command's answer and warns of the first
 * differences.  It does nothing for a batch without any. */
void tl_changes_report(struct tl_json *answer, const struct tl_batch *batch,
                       const struct tl_listener *listener);

#endif

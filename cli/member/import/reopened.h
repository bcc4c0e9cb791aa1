/* reopened.h -- whose personal data a case gets when a file has a new agreement for it.
 *
 * A case that was undone opens again, maybe for another debtor, whose data then replaces the old.
 * Any other case stays its debtor's: an agreement with another one is a conflict. */
#ifndef TL_IMPORT_REOPENED_H
#define TL_IMPORT_REOPENED_H

#include "batch.h"

/* After tl_known_mark.  It leaves out the cases that the key may not read. */
TL_MUST_USE enum tl_status tl_reopened_look(struct tl_batch *batch, struct tl_client *client,
                                            struct tl_why *why);

#endif

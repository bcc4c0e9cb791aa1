/* findings.h -- what a VIOLATION or an ALERT about an entry means for that entry.
 *
 * Such a decision has only a sentence, `why`, to tell it by.  A sentence that this program does not
 * know neither voids its entry nor is a breach.  Any thread may call these. */
#ifndef TL_FINDINGS_H
#define TL_FINDINGS_H

#include "tl/bytes.h"

/* Most findings flag a fact that takes effect all the same.  True: this one leaves it none. */
bool tl_finding_voids(struct tl_bytes why);
/* A static id, if the finding says that a member did what it may not.  Otherwise NULL. */
const char *tl_finding_breach(struct tl_bytes why);

#endif

/* tl/why_catch.h -- the cause of a failure deep inside a worker's job.
 *
 * Code on the node's disk and vault threads passes only a status up.  Where the system fails, it
 * calls tl_why_errno without a `why`, and the thread's catcher gets the sentence.  Each thread has
 * its own catcher, which it borrows until the next call.  Cannot fail. */
#ifndef TL_WHY_CATCH_H
#define TL_WHY_CATCH_H

#include "tl/why.h"

/* tl_why_catch sets this thread's catcher; NULL: none. */
void tl_why_catch(struct tl_why *why);

#endif

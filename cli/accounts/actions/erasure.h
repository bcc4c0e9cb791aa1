/* erasure.h -- when a policy lets a debt's personal data be erased. */
#ifndef TL_ACTIONS_ERASURE_H
#define TL_ACTIONS_ERASURE_H

#include "reporting/casebook.h"

#include "tl/case.h"

/* The first such day from today on.  Without `ahead` it looks only at today.  TL_DATE_NONE: time
 * alone will not allow it. */
int32_t tl_erasure_earliest_on(struct tl_casebook *book, const struct tl_case *c, bool ahead);

#endif

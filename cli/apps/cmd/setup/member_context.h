/* member_context.h -- the context that points tally at a new member. */
#ifndef TL_MEMBER_CONTEXT_H
#define TL_MEMBER_CONTEXT_H

#include "tl/why.h"

/* It is the machine's or this user's.  *is_chosen: no other was, so it counts from now on. */
TL_MUST_USE enum tl_status tl_member_context_make(const char *member, const char *dir,
                                                  bool of_machine, bool *is_chosen,
                                                  struct tl_why *why);

#endif

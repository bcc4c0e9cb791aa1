/* request.h -- turns the parts of a request (tl/post.h) into the parts of an entry. */
#ifndef TL_POST_REQUEST_H
#define TL_POST_REQUEST_H

#include "base/moment.h"
#include "show/entry_text.h"

#include "tl/post.h"

/* TL_ERR_USAGE: a value is out of range, or there is an offset without a time. */
TL_MUST_USE enum tl_status tl_when_moment(const struct tl_when *when, struct tl_moment *moment,
                                          struct tl_why *why);
/* tl_when_set_moment is the reverse; it leaves the date as it is. */
void tl_when_set_moment(struct tl_when *when, const struct tl_moment *moment);

/* The entry borrows the values. */
TL_MUST_USE enum tl_status tl_post_set_fields(struct tl_entry_text *text,
                                              const struct tl_named_value *fields, size_t count,
                                              struct tl_why *why);

#endif

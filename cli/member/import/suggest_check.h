/* suggest_check.h -- holds a suggested mapping against the reader of open-item lists.
 *
 * A mapping makes one debt of each row, which is wrong for a list with paid or void rows, credits
 * without a sign, line items, or customers as headings. */
#ifndef TL_SUGGEST_CHECK_H
#define TL_SUGGEST_CHECK_H

#include "lists/suggest.h"

/* Corrects the suggestion, or marks its amount as doubtful.  TL_ERR_USAGE, with the field
 * "open_items": no mapping that it could write would be right. */
TL_MUST_USE enum tl_status tl_suggest_check(struct tl_suggest *suggest, const char *path,
                                            const char *sheet, const struct tl_listener *listener,
                                            struct tl_why *why);

#endif

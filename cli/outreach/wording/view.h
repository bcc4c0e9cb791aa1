/* view.h -- the names that a template can use, and their values for one message.
 *
 * names.def declares them.  Both results are the caller's to free. */
#ifndef TL_WORDING_VIEW_H
#define TL_WORDING_VIEW_H

#include "occasion.h"

/* The shape of a view (tl/template.h).  A discreet one has nothing about the person or the debt. */
struct tl_json *tl_view_shape(bool discreet);
/* TL_ERR_USAGE: the facts are incomplete, or do not add up. */
TL_MUST_USE enum tl_status tl_view_make(struct tl_json **out, const struct tl_occasion *o,
                                        struct tl_why *why);
/* Two of its values.  The second is NULL for a letter. */
struct tl_json *tl_view_sender(const struct tl_sender *sender);
struct tl_json *tl_view_opt_out(const struct tl_occasion *o);

#endif

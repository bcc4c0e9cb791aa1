/* variant.h -- the template that an experiment puts in the place of a loaded one.  One thread. */
#ifndef TL_WORDING_VARIANT_H
#define TL_WORDING_VARIANT_H

#include "wording.h"

/* *out is the caller's (tl_template_close), or NULL unless the fact `trial` names this message's
 * template.  Failures are those of tl_template_open. */
TL_MUST_USE enum tl_status tl_variant_open(struct tl_template **out, const struct tl_wording *w,
                                           const struct tl_occasion *o, struct tl_why *why);

#endif

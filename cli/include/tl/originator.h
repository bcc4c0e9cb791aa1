/* tl/originator.h -- the member's settings as an originator of debits (docs/guides/debits.md).
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ORIGINATOR_H
#define TL_ORIGINATOR_H

#include "tl/post.h"

/* Sets the named settings of one scheme, "ach" or "sepa", and keeps the others.  An empty value
 * restores the default.  Without a scheme it changes nothing.  A row for each setting. */
struct tl_debit_setup_request {
    const char *scheme;
    const struct tl_named_value *settings;
    size_t setting_count;
};
TL_MUST_USE enum tl_status tl_debit_setup(struct tl_workspace *ws,
                                          const struct tl_debit_setup_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

#endif

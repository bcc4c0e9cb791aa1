/* codes_required.h -- whether an admin requires a second factor of all staff.
 *
 * serve.yaml can require one too, which no page can lift.  One thread. */
#ifndef TL_STAFF_CODES_REQUIRED_H
#define TL_STAFF_CODES_REQUIRED_H

#include "records/records.h"

#include "tl/workspace.h"

bool tl_staff_codes_are_required(struct tl_records *records);
/* The security log notes the change. */
TL_MUST_USE enum tl_status tl_staff_codes_require(struct tl_workspace *ws, bool required,
                                                  struct tl_why *why);

#endif

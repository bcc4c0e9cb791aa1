/* With TALLY_SHOW_CASE=N, the rig prints each leaf of case N, to find out why a history fails. */
#ifndef RIG_SHOW_H
#define RIG_SHOW_H

#include "tl/entry.h"

void rig_show(const struct tl_id *id, uint16_t type, int32_t on, struct tl_bytes note,
              const union tl_body *body);
/* The N of a case, for a message. */
unsigned rig_number_of(const struct tl_id *id);

#endif

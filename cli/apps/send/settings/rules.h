/* rules.h -- the settings that say when messages go out, by which channel, and how many. */
#ifndef TL_SEND_RULES_H
#define TL_SEND_RULES_H

#include "fields/fields.h"

#include "tl/messages.h"

/* `ways` has a bit for each enum tl_way that is set up.  Failures stay in `fields`. */
void tl_send_rules_read(struct tl_send_rules *rules, struct tl_fields *fields, uint32_t ways);

#endif

/* rules.h -- the rules of sending in the routine's copy of the settings. */
#ifndef TL_DRY_RUN_RULES_H
#define TL_DRY_RUN_RULES_H

#include "tl/messages.h"

/* The caller's tree, for the copy's member "rules". */
struct tl_json *tl_send_rules_copy(const struct tl_send_rules *rules);
/* False: there is no such tree.  `name` stays NULL. */
bool tl_send_rules_take(struct tl_send_rules *out, const struct tl_json *copy);

#endif

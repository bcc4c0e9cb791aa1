/* tl/aside.h -- the open cases that are set aside (tl_case.aside), by owner.
 *
 * State key (authenticated): 'W' ‖ owner ‖ case id -> 01.
 *
 * Pure. */
#ifndef TL_ASIDE_H
#define TL_ASIDE_H

#include "tl/case.h"

/* A counter in a node's status: those of its own member.  Absent when there is none. */
#define TL_COUNTER_ASIDE "cases_set_aside"

struct tl_state_key tl_key_aside(uint8_t owner, const struct tl_id *id);
/* tl_aside_count counts them.  TL_ERR_STORE. */
TL_MUST_USE enum tl_status tl_aside_count(struct tl_overlay *state, uint8_t owner, uint64_t *count);

#endif

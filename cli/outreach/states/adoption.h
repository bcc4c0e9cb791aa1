/* adoption.h -- the proposed changes of the state rule tables. */
#ifndef TL_STATES_ADOPTION_H
#define TL_STATES_ADOPTION_H

#include "shelf.h"

#include "tl/json.h"

/* Adds to `rows` those of the section `proposals` of tl_state_tables_shape. */
TL_MUST_USE enum tl_status tl_state_proposals(struct tl_workspace *ws,
                                              const struct tl_state_tables *shelf,
                                              struct tl_json *rows, struct tl_why *why);

#endif

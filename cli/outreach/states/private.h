/* private.h -- what only the files of outreach/states share. */
#ifndef TL_OUTREACH_STATES_PRIVATE_H
#define TL_OUTREACH_STATES_PRIVATE_H

#include "shelf.h"

#include "pipeline/state_table.h"
#include "records/states.h"
#include "wording/state_choice.h"

#include "tl/json.h"
#include "tl/states.h"

/* adoption.c: the proposed changes of the state rule tables. */

/* Adds to `rows` those of the section `proposals` of tl_state_tables_shape. */
TL_MUST_USE enum tl_status tl_state_proposals(struct tl_workspace *ws,
                                              const struct tl_state_tables *shelf,
                                              struct tl_json *rows, struct tl_why *why);

/* inside.c: what the operations of tl/states.h share. */

struct tl_states {
    struct tl_records *records;
    struct tl_json *tree; /* of tl_states_read; free it, also after a failure */
    bool collector;       /* the member's roles */
    bool buyer;
};
TL_MUST_USE enum tl_status tl_states_open(struct tl_states *out, struct tl_workspace *ws,
                                          struct tl_why *why);
/* Stores the item, and lets the messages that wait for a state be tried again. */
TL_MUST_USE enum tl_status tl_states_keep(const struct tl_states *states,
                                          const struct tl_state_item *item, struct tl_why *why);
/* Copies the texts under `keys`, which end with NULL, without blanks at their ends.  TL_ERR_USAGE:
 * one is too long, or has a character that cannot be printed. */
TL_MUST_USE enum tl_status tl_states_take(struct tl_json *to, const struct tl_json *from,
                                          const char *const *keys, struct tl_why *why);
/* The caller's row of tl_licenses_shape. */
struct tl_json *tl_license_row(const char *area, const struct tl_json *license);

#endif

/* reached.h -- for a page of debts, whether each may be contacted and who is reached then.
 *
 * It takes a few requests and one sync of the read log for the page.  The vault is asked only about
 * debts whose contact is permitted.  Begin with a zeroed struct. */
#ifndef TL_WORK_REACHED_H
#define TL_WORK_REACHED_H

#include "people/person.h"
#include "permission.h"

#include "client/asks.h"

struct tl_outgoing;

struct tl_reached {
    struct tl_permission_of *debt;
    size_t count;
    size_t cap;
    struct tl_permission_round *round;
    size_t *number; /* of each permitted debt's question in `data` */
    struct tl_asks data;
};

/* tl_reached_add borrows `due` until tl_reached_clear, and returns its place in `debt`. */
size_t tl_reached_add(struct tl_reached *reached, const struct tl_due *due);
/* tl_reached_begin lets the node start on the permissions.  Optional, after the last add. */
void tl_reached_begin(struct tl_reached *reached, struct tl_outgoing *o);
/* tl_reached_start sets each debt's permission, for the export's way and time, and starts to read
 * the people.  tl_reached_wait completes that.  Once a page. */
TL_MUST_USE enum tl_status tl_reached_start(struct tl_reached *reached, struct tl_outgoing *o,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_reached_wait(struct tl_reached *reached, struct tl_outgoing *o,
                                           struct tl_why *why);
/* tl_reached_person is tl_outgoing_person for a debt that is permitted. */
TL_MUST_USE enum tl_status tl_reached_person(const struct tl_reached *reached,
                                             struct tl_outgoing *o, size_t place,
                                             struct tl_work_person *out, struct tl_why *why);
void tl_reached_clear(struct tl_reached *reached);

#endif

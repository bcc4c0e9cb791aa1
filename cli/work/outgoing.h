/* outgoing.h -- letters, calls and mails: one for each person, whatever he owes. */
#ifndef TL_WORK_OUTGOING_H
#define TL_WORK_OUTGOING_H

#include "base/cmd.h"
#include "book/open.h"

#include "due.h"

struct tl_outgoing {
    enum tl_way way;
    uint32_t kinds;        /* bits of enum tl_action_kind */
    int64_t limit;         /* of rows */
    int64_t deadline_days; /* that a demand leaves */
    bool again;            /* also what was given out before and has no result */
};

/* tl_outgoing_list prints what a letter house, a dialer or a mailer needs, and notes that it was
 * given out, unless it is a table for people; who is left out is counted with the reason. */
TL_MUST_USE enum tl_status tl_outgoing_list(const struct tl_outgoing *wanted,
                                            struct tl_own_book *own, const struct tl_out *out);
/* tl_outgoing_columns gives the columns of that list; they are static. */
const struct tl_column *tl_outgoing_columns(enum tl_way way);

#endif

/* outgoing.h -- letters, calls and mails: one for each person, whatever he owes. */
#ifndef TL_WORK_OUTGOING_H
#define TL_WORK_OUTGOING_H

#include "call/cmd.h"
#include "call/old_book.h"

#include "due.h"

struct tl_outgoing {
    enum tl_way way;
    uint32_t kinds;        /* bits of enum tl_action_kind */
    int64_t limit;         /* of rows */
    int64_t deadline_days; /* that a demand leaves */
    bool again;            /* also what was given out before and has no result */
    bool preview;          /* only to look at: no reference is recorded */
};

/* tl_outgoing_prepare makes the list for a letter vendor, a dialer or an email service, and counts
 * who is skipped, with the reason.  Its rows count as exported only after tl_outgoing_confirm,
 * which the caller calls once they are safely delivered. */
struct tl_outgoing_list;
TL_MUST_USE enum tl_status tl_outgoing_prepare(struct tl_outgoing_list **out,
                                               const struct tl_outgoing *wanted,
                                               struct tl_own_book *own, struct tl_why *why);
void tl_outgoing_print(const struct tl_outgoing_list *list, const struct tl_out *out);
TL_MUST_USE enum tl_status tl_outgoing_confirm(struct tl_outgoing_list *list, struct tl_why *why);
void tl_outgoing_free(struct tl_outgoing_list *list);
/* tl_outgoing_columns gives the columns of that list; they are static. */
const struct tl_column *tl_outgoing_columns(enum tl_way way);

#endif

/* own_state.h -- what a debtor's own state forbids, beyond what the node judges.
 *
 * The ledger has one jurisdiction for a debt, and only the vault knows where a joint debtor lives.
 * Nor does the contract keep every limit of a state (post/state_limits.h), or know what a
 * creditor's letters said. */
#ifndef TL_WORK_OWN_STATE_H
#define TL_WORK_OWN_STATE_H

#include "outgoing.h"

#include "post/state_limits.h"

struct tl_state_question {
    struct tl_casebook *book;
    struct tl_outlook *outlook;
    struct tl_given *given;       /* optional: has the texts that still await their result */
    const struct tl_json *states; /* state_table.h */
    const struct tl_due *due;
    const struct tl_work_person *person; /* optional */
    struct tl_permission_when when;
    /* Optional: the contact that somebody asks about, in place of the step's on the first open day.
     * Then only what the law forbids is denied, and nothing that merely waits. */
    const struct tl_limit_question *asked;
};

/* `permission` is the node's, which allows the contact.  It may get narrower hours, or a denial.
 * Failures stay in the databases and the outlook. */
bool tl_own_state_allows(const struct tl_state_question *question,
                         struct tl_permission *permission);
/* The same for the way and time of `o`. */
bool tl_outgoing_state_allows(struct tl_outgoing *o, const struct tl_due *due,
                              const struct tl_work_person *person,
                              struct tl_permission *permission);

#endif

/* seen_assign.h -- the recorded payments in a credit that a person assigns (ADR 97).
 *
 * Call these after tl_deciding_begin.  A failure stays in `d`.  `worth` is the entry's line in the
 * currency of the debts. */
#ifndef TL_BANK_SEEN_ASSIGN_H
#define TL_BANK_SEEN_ASSIGN_H

#include "decide.h"

/* The payments that a list with commas names, each as REFERENCE or NUMBER:REFERENCE.  The choice
 * has their currency. */
struct tl_choice tl_seen_named(struct tl_bank_decision_session *d, const char *names);
/* Moves to `known` those shares of `choice` that are recorded payments, and fails where one may be.
 * `invoices`: the person has named them, and not only their customers. */
void tl_seen_sort_out(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                      struct tl_choice *choice, struct tl_choice *known, bool invoices);
/* Ends the entry with both.  Without shares in `own`, what `known` has beyond it is a fee. */
void tl_seen_assign(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                    struct tl_choice known, struct tl_choice own,
                    const struct tl_bank_assign_request *request);

#endif

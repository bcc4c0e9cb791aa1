/* undoable.h -- finds and undoes the credits and refunds that staff have entered (ADR 197).
 *
 * Errors, ownership, threads and the result's rows are as in tl/actions.h. */
#ifndef TL_ACTIONS_UNDOABLE_H
#define TL_ACTIONS_UNDOABLE_H

#include "records/records.h"
#include "reporting/casebook.h"

#include "tl/actions.h"

/* The caller gets the member's credits and refunds that stand on the debts of this one's customer,
 * newest first.  Each row has "kind" (credit or refund), "case", "number", "ref", "leaf", "date"
 * and "amount_minor".  One that cannot be undone here has the reason as "obstacle".  Failures stay
 * in the two databases. */
struct tl_json *tl_undoable_of(struct tl_casebook *book, struct tl_records *records,
                               const struct tl_id *case_id, uint32_t self);

struct tl_money_undo {
    struct tl_target target; /* an invoice or a customer */
    bool refund;             /* otherwise it is a credit */
    const char *which;       /* its reference, or # and its leaf; NULL: the last one */
};
TL_MUST_USE enum tl_status tl_money_undo(struct tl_workspace *ws,
                                         const struct tl_money_undo *request, struct tl_sink *sink,
                                         struct tl_why *why);

#endif

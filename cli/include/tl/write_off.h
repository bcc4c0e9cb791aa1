/* tl/write_off.h -- an invoice that will not be paid becomes a loss (ADR 100).
 *
 * Errors, ownership, threads and the result's rows are as in tl/actions.h.  The operations are
 * the creditor's. */
#ifndef TL_WRITE_OFF_H
#define TL_WRITE_OFF_H

#include "tl/actions.h"

struct tl_write_off_request {
    struct tl_target target; /* an invoice */
    /* Default: all that is owed; of an invoice that a list has closed, that list's decrease. */
    struct tl_amount amount;
    enum tl_pay_listed listed;
    bool again;
};
TL_MUST_USE enum tl_status tl_write_off(struct tl_workspace *ws,
                                        const struct tl_write_off_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

struct tl_write_off_undo_request {
    struct tl_target target; /* an invoice */
    const char *write_off;   /* its reference; default: the last one */
};
TL_MUST_USE enum tl_status tl_write_off_undo(struct tl_workspace *ws,
                                             const struct tl_write_off_undo_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* Forgives fees that are still owed on an invoice.  Later fees are still charged. */
struct tl_fee_waiver {
    struct tl_target target; /* an invoice */
    struct tl_amount amount; /* default: all of them */
};
TL_MUST_USE enum tl_status tl_fee_waive(struct tl_workspace *ws,
                                        const struct tl_fee_waiver *request, struct tl_sink *sink,
                                        struct tl_why *why);

/* Takes back the late fees that the hold wrong_fee lists: a waiver for what is owed, and a credit
 * for what was paid, both dated today.  It leaves out a debt whose hold is overridden. */
extern const struct tl_shape tl_wrong_fees_shape;
TL_MUST_USE enum tl_status tl_wrong_fees_waive(struct tl_workspace *ws, bool dry_run,
                                               struct tl_sink *sink, struct tl_why *why);
/* For after a list and after a day's close: it tells the ledger how far the books reach, waives the
 * fees that have turned out wrong, and lists those that need approval.  A failure is a warning. */
void tl_deadlines_follow(struct tl_workspace *ws);

#endif

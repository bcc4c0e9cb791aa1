/* certain.h -- which bound (bounds.h) each act relies on (ADR 200).
 *
 * Asking for money needs the least that can be owed, and giving it back needs the most.  Failures
 * stay in the handles of the two databases.  One thread. */
#ifndef TL_WORKSPACE_CERTAIN_H
#define TL_WORKSPACE_CERTAIN_H

#include "bounds.h"

/* ---- messages, deadlines and credit reports ---- */

/* Stores or ends the debt's holds books_doubt and books_question, which the gate reads.  Call it
 * whenever the debt's bounds may have changed. */
void tl_certain_holds_keep(struct tl_records *records, const struct tl_case *c,
                           const struct tl_debt_bounds *bounds);
/* What may be paid already of a debt that waits for a doubt: its balance less its least. */
int64_t tl_pending_of(struct tl_positions *all, const struct tl_id *case_id);

/* ---- automatic payments ---- */

/* What of an installment's debt is certain.  The first is the debt's own position. */
struct tl_taking_room {
    struct tl_position position;
    int64_t least_minor; /* that its payer can owe; INT64_MAX: nothing is in doubt */
};
struct tl_taking_room tl_taking_room_of(struct tl_positions *all, const struct tl_id *case_id);

struct tl_taking_plan {
    int64_t amount_minor;
    int64_t missing_minor; /* of its installment, and of all before that */
    int64_t coming_minor;  /* of earlier payments, which the balance does not show yet */
};
/* Why the amount may not be owed, and what staff can do; or NULL.  The text is static. */
const char *tl_taking_doubt(const struct tl_taking_room *room, struct tl_taking_plan taking);

/* ---- refunds ---- */

/* The credit on that case which staff are told to refund. */
int64_t tl_credit_refundable(struct tl_positions *all, const struct tl_id *case_id);
/* How much of that amount the customer is invited to ask back, which is only what remains after
 * the most that the payer can owe on other debts. */
int64_t tl_credit_offered(struct tl_positions *all, const struct tl_id *case_id, int64_t minor);

#endif

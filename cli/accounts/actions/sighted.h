/* sighted.h -- staff and the API as routes: whether a typed payment is known already (ADR 97).
 *
 * Failures stay in the session, as in act.h. */
#ifndef TL_ACTIONS_SIGHTED_H
#define TL_ACTIONS_SIGHTED_H

#include "act.h"

#include "workspace/known_payments.h"

struct tl_act_sighted {
    struct tl_action_session *a;
    const struct tl_pay_request *request;
    struct tl_payment_report report;
    struct tl_paid_parts parts;  /* the customer's */
    struct tl_paid_part **order; /* by payment */
    bool *linked;                /* of each of those: the request is this */
    size_t count;
    int64_t linked_minor;
    const char *wrong; /* the id of a link that the request takes back; or NULL */
    bool banked;       /* the bank has seen what is linked */
    bool repeat;       /* of a request that was linked */
};

/* Reads the customer's payments, and sets `repeat`. */
void tl_act_sighted_open(struct tl_act_sighted *s, struct tl_action_session *a,
                         const struct tl_pay_request *request, int64_t amount);
/* tl_act_sight gives how much of the amount is new money, and adds steps for the rest.  It fails
 * with the field "same_as" or "again" where a person must say. */
int64_t tl_act_sight(struct tl_act_sighted *s);
/* After the planning and before the sending, tl_act_sighted_keep writes the sighting.  It may
 * move a linked payment to the invoice (move_payment.h). */
void tl_act_sighted_keep(struct tl_act_sighted *s);
void tl_act_sighted_free(struct tl_act_sighted *s);

#endif

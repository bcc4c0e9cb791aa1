/* private.h -- what only the files of accounts/actions share. */
#ifndef TL_ACCOUNTS_ACTIONS_PRIVATE_H
#define TL_ACCOUNTS_ACTIONS_PRIVATE_H

#include "act.h"

#include "records/devices.h"
#include "reporting/court_dates.h"
#include "workspace/known_payments.h"

#include "tl/addresses.h"

/* devices.c: the part of tl/addresses.h that is about push notifications. */

/* tl_consent_record for TL_USE_PUSH and TL_USE_SOCIAL. */
TL_MUST_USE enum tl_status tl_device_consent_record(struct tl_workspace *ws,
                                                    const struct tl_consent_request *request,
                                                    struct tl_sink *sink, struct tl_why *why);
/* Completes a device's row of tl_addresses_shape, which has its address. */
void tl_device_describe(struct tl_json *row, struct tl_records *records,
                        const struct tl_address_key *key);

/* retyped.c: a payment that is typed again after a mistake keeps its bank entry (ADR 97). */

/* After tl_act_send.  A bank entry that holds a payment of the same amount, which was reversed as a
 * mistake, holds the session's new one instead.  `check` is its number, or 0.  A failure is a
 * warning, since the payment stands.  Not in a transaction; one thread. */
void tl_act_follow_retyped(struct tl_action_session *a, int64_t minor, uint64_t check);

/* ---- sighted.c ----
 * Staff and the API as routes: whether a typed payment is known already (ADR 97).
 *
 * Failures stay in the session, as in act.h. */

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

/* suit_standing.c: what the ledger knows for or against a suit on one debt. */

struct tl_suit_standing {
    struct tl_facet facts; /* without texts or lists */
    struct tl_court_dates dates;
    int32_t last_on;                   /* to sue; none: not known */
    bool barred;                       /* that day is over */
    bool at_agency;                    /* which is not a law firm */
    char residence[TL_VENUE_MAX + 1u]; /* or empty */
    char signed_in[TL_VENUE_MAX + 1u];
    char venue[TL_VENUE_MAX + 1u];       /* the residence, or else the state of the debt */
    char approved_in[TL_VENUE_MAX + 1u]; /* the court's state in the newest approval; or empty */
    bool needs_military_check;           /* before an approval or a filing */
    /* What must be done before an approval, as a sentence without a period; NULL: nothing. */
    const char *missing;
};
/* Of the session's first debt.  A failure stays in the session. */
void tl_suit_standing_read(struct tl_action_session *a, struct tl_suit_standing *out);

/* weak_link.c: what a customer's other invoices say against a link (ADR 97). */

/* The report may well be another payment than the parts from `from` up to `to` in `s->order`, which
 * have its amount and day.  A failure stays in the session.  One thread. */
bool tl_act_link_is_weak(const struct tl_act_sighted *s, size_t from, size_t to);

#endif

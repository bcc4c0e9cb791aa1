/* tl/agency.h -- placements, settlements, answers to disputes, and complaints.
 *
 * Targets, results and errors are those of tl/actions.h, except where an operation says otherwise.
 * tl/workspace.h has the rules for ownership and threads. */
#ifndef TL_AGENCY_H
#define TL_AGENCY_H

#include "tl/actions.h"

/* ---- placements ---- */

enum tl_placement_step {
    TL_PLACE_OFFER,    /* by the owner */
    TL_PLACE_ANNOUNCE, /* by the owner: a recall that the agency may object to */
    TL_PLACE_RECALL,   /* by the owner; also withdraws an offer */
    TL_PLACE_ACCEPT,   /* by the agency, as are the rest */
    TL_PLACE_REJECT,
    TL_PLACE_KEEP, /* objects to an announced recall */
    TL_PLACE_RETURN
};

/* On a customer it takes every debt that the step fits.  TL_ERR_REFUSED: it fits none. */
struct tl_placement_request {
    struct tl_target target;
    enum tl_placement_step step;
    bool all;                     /* ACCEPT, REJECT: every open offer, instead of target.name */
    const char *agency;           /* OFFER: a member's id */
    const char *terms;            /* OFFER: commission terms of the policy; default: the agency's */
    enum tl_return_reason reason; /* RETURN */
};
TL_MUST_USE enum tl_status tl_placement(struct tl_workspace *ws,
                                        const struct tl_placement_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* From the first open day on, the contract accepts every offer to this agency that the law allows;
 * or it no longer does.  The sink gets tl_post_shape. */
TL_MUST_USE enum tl_status tl_placement_standing(struct tl_workspace *ws, bool accepts,
                                                 struct tl_sink *sink, struct tl_why *why);

/* ---- settlements ---- */

/* The consumer agreed to pay `amount` of one debt by `pay_by`.  Without both, the consumer accepted
 * the open offer. */
struct tl_settle_request {
    struct tl_target target;
    struct tl_amount amount;
    struct tl_day pay_by;
};
TL_MUST_USE enum tl_status tl_settle(struct tl_workspace *ws,
                                     const struct tl_settle_request *request, struct tl_sink *sink,
                                     struct tl_why *why);
/* Records nothing.  TL_ERR_REFUSED: tl_settle would be denied that amount, which must be in minor
 * units, and that day. */
TL_MUST_USE enum tl_status tl_settle_try(struct tl_workspace *ws,
                                         const struct tl_settle_request *request,
                                         struct tl_why *why);

/* ---- disputes under 12 CFR 1006.38 ---- */

/* The consumer asked in writing for the name and address of one debt's original creditor. */
TL_MUST_USE enum tl_status tl_creditor_request(struct tl_workspace *ws,
                                               const struct tl_target *target, struct tl_sink *sink,
                                               struct tl_why *why);
/* Verification, or that name and address, was sent.  It ends the dispute with that reference, or
 * with NULL every open FDCPA dispute.  TL_ERR_NOT_FOUND: there is none. */
TL_MUST_USE enum tl_status tl_dispute_verify(struct tl_workspace *ws,
                                             const struct tl_target *target, const char *dispute,
                                             struct tl_sink *sink, struct tl_why *why);

/* ---- complaints ---- */

#define TL_COMPLAINT_DAYS 15

enum tl_complainant {
    TL_FROM_CONSUMER,
    TL_FROM_CFPB,
    TL_FROM_STATE,
    TL_FROM_CREDITOR,
    TL_FROM_OTHER,
    TL_FROM_PRIVACY /* no complaint, but a request for personal data or for their erasure */
};
extern const struct tl_names tl_complainant_names;

/* The target is one debt, which may have left the member.  Its `ref` names the complaint; an answer
 * needs it only where several are open.  A complaint is on the work list until it is answered. */
struct tl_complaint_request {
    struct tl_target target;
    bool answer;
    enum tl_complainant from; /* of a new one */
    struct tl_day
        answer_by; /* of a new one; default: TL_COMPLAINT_DAYS after it came, or the law's */
};
/* A row for each complaint about the debt. */
extern const struct tl_shape tl_complaint_shape;
TL_MUST_USE enum tl_status tl_complaint(struct tl_workspace *ws,
                                        const struct tl_complaint_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

#endif

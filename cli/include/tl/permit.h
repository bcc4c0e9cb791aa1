/* tl/permit.h -- asks whether the compliance rules permit an action on a case.
 *
 * Nothing is recorded, and the contract checks the action again when it is posted.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_PERMIT_H
#define TL_PERMIT_H

#include "tl/post.h"

struct tl_permit_request {
    struct tl_case_name case_name;
    const char *act;     /* "contact", "placement", "suit", ... */
    struct tl_when when; /* without a date: the first open business day */
    /* Further fields of PERMIT_REQUEST (docs/reference/records.md), such as `channel`. */
    const struct tl_named_value *fields;
    size_t field_count;
};

/* One record: the answer, the rules behind it, its condition (tl_law_condition) and its proof.
 *  Verdict: TL_ERR_REFUSED is DENY.  TL_ERR_CONFLICT gives no record: the debt lacks a hold or
 * protection that its customer has. */
extern const struct tl_shape tl_permit_shape;
TL_MUST_USE enum tl_status tl_permit_check(struct tl_workspace *ws,
                                           const struct tl_permit_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

#endif

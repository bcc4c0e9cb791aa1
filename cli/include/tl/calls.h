/* tl/calls.h -- a phone call that no export asked for.
 *
 * Results and statuses are those of tl/actions.h.  A call that the rules forbid is recorded all the
 * same, as a violation.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CALLS_H
#define TL_CALLS_H

#include "tl/actions.h"

enum tl_call_result {
    TL_CALL_NO_ANSWER,
    TL_CALL_BUSY,
    TL_CALL_NOT_IN_SERVICE,
    TL_CALL_VOICEMAIL,
    TL_CALL_WRONG_PERSON, /* somebody else answered */
    TL_CALL_WRONG_NUMBER,
    TL_CALL_TALKED, /* as are the rest */
    TL_CALL_PROMISE,
    TL_CALL_SAYS_PAID,
    TL_CALL_DISPUTE,
    TL_CALL_STOP_CALLING
};
extern const struct tl_names tl_call_result_words;

/* It answers a call that is due, as a result for an exported row does.  As there, a conversation
 * is recorded as one in which the caller made the disclosures. */
struct tl_call_request {
    struct tl_target target; /* an invoice; with `on`, give `time` too */
    enum tl_call_result result;
    bool inbound;     /* the debtor called */
    bool others;      /* it was also about the customer's other debts for which a call is due */
    uint32_t debtor;  /* 0: the first */
    const char *time; /* in the debtor's time zone, such as 14:30 or 2:30 pm; NULL: now */
    struct tl_amount amount; /* of a promise */
    struct tl_day pay_by;
};
TL_MUST_USE enum tl_status tl_call_record(struct tl_workspace *ws,
                                          const struct tl_call_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/calls.h -- a phone call that no export asked for, callbacks, and a collector's queue.
 *
 * Results and statuses are those of tl/actions.h.  A call that the rules forbid is recorded all the
 * same, as a violation.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CALLS_H
#define TL_CALLS_H

#include "tl/actions.h"
#include "tl/workspace.h"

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

/* ---- callbacks and queues ---- */

/* A debt has at most one callback.  A call that is recorded for that time or later completes it. */
struct tl_callback_request {
    struct tl_case_name case_name;
    struct tl_day on; /* default: the debtor's today */
    const char *time; /* in the debtor's time zone */
    bool asked;       /* by the debtor, whose consent is recorded if a limit on calls needs it */
    const char
        *staff; /* a login.  NULL: whose key this is, else the person in charge, or anybody */
};
extern const struct tl_shape tl_callback_shape;
/* TL_ERR_REFUSED: a call is not permitted at that time. */
TL_MUST_USE enum tl_status tl_callback_set(struct tl_workspace *ws,
                                           const struct tl_callback_request *request,
                                           struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_callback_cancel(struct tl_workspace *ws,
                                              const struct tl_case_name *name, struct tl_sink *sink,
                                              struct tl_why *why);

/* One person's callbacks by time, with those that are anybody's or that a colleague has missed.
 * The calls that are due for the customers in that person's charge follow. */
#define TL_CALL_QUEUE_ROWS 1000u /* the first so many */
struct tl_call_queue_request {
    const char *staff;           /* a login; NULL: whose key this is */
    bool due_callbacks;          /* only those */
    const struct tl_json *order; /* the ids of the cases with a due call, as they are served */
};
extern const struct tl_shape tl_call_queue_shape;
TL_MUST_USE enum tl_status tl_call_queue(struct tl_workspace *ws,
                                         const struct tl_call_queue_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

#endif

/* reply.h -- what a customer answered to a letter or call, as a clerk types it, and its entry.
 *
 * Pure.  A failure is TL_ERR_ENCODING, with the reason to reject the row. */
#ifndef TL_WORK_REPLY_H
#define TL_WORK_REPLY_H

#include "tl/case.h"
#include "tl/consumer.h"
#include "tl/entry.h"
#include "tl/worklist.h"

enum tl_work_reply_kind {
    TL_WORK_REPLY_NONE,
    TL_WORK_REPLY_PROMISE,
    TL_WORK_REPLY_DISPUTE,
    TL_WORK_REPLY_SAYS_PAID,
    TL_WORK_REPLY_FACT /* about the consumer */
};

struct tl_work_reply {
    enum tl_work_reply_kind kind;
    enum tl_consumer_fact fact;
    uint8_t debtor;     /* whom a fact is about */
    char amount[40];    /* of a promise, as written; "": left_minor has it */
    int32_t pay_on;     /* of a promise */
    int64_t left_minor; /* of a promise: what no debt has taken yet */
    uint16_t currency;
    char note[24]; /* an entry borrows it */
};

/* The cells of a row. */
struct tl_work_reply_cells {
    struct tl_bytes result; /* "says paid", or "promise to pay 500.00 by 2025-10-15" */
    struct tl_bytes amount;
    struct tl_bytes pay_on;
    int64_t amount_minor; /* instead of `amount`, from a program; or 0 */
};

/* tl_work_reply_read leaves the kind NONE if the result is no reply. */
TL_MUST_USE enum tl_status tl_work_reply_read(struct tl_work_reply *out,
                                              const struct tl_work_reply_cells *cells,
                                              enum tl_results_order order, struct tl_why *why);
/* tl_work_reply_outcome gives the outcome of a call that had this reply. */
enum tl_contact_outcome tl_work_reply_outcome(const struct tl_work_reply *reply);
/* tl_work_reply_name gives the end of its entry's reference. */
const char *tl_work_reply_name(const struct tl_work_reply *reply);
/* tl_work_reply_begin checks a reply that was made on `day` against the first debt of its row. */
TL_MUST_USE enum tl_status tl_work_reply_begin(struct tl_work_reply *reply, const struct tl_case *c,
                                               int32_t day, struct tl_why *why);
/* tl_work_reply_entry sets the type and body of an entry that has its date and reference.  False:
 * the reply is a promise, which tl_promise_divide shares among the debts. */
bool tl_work_reply_entry(struct tl_work_reply *reply, const struct tl_case *c,
                         const struct tl_genesis *names, uint32_t says_paid_days,
                         struct tl_entry *entry, union tl_body *body);

/* One debt of a row that was answered with a promise. */
struct tl_promise_share {
    struct tl_id case_id;
    char ref[TL_EXT_REF_MAX + 1u]; /* of its entry; the caller's */
    bool due;                      /* on the day of the promise */
    bool scheduled;                /* it has installments, so a payment moves its due date */
    int32_t paid_on;    /* last; if that is after the promise, the caller completes the next two */
    int64_t paid_minor; /* since the promise */
    int64_t uncounted_minor; /* of that, what the contract does not count toward it */
    int64_t recorded_leaf;   /* of this promise; INT64_MAX: it is new */
    int64_t late_minor;      /* now */
    int64_t most_minor;      /* now: what is late, or else the balance */
    int64_t amount_minor;
};
struct tl_promise_share tl_promise_share_of(const struct tl_work_reply *reply,
                                            const struct tl_case *c, int32_t day);
/* tl_promise_divide sets each amount, as the debts stood on that day.  The late ones take the
 * promise in turn, and then the others. */
void tl_promise_divide(struct tl_work_reply *reply, struct tl_promise_share *share, size_t count);

#endif

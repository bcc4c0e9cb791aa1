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
/* tl_work_reply_entry sets the type and body of an entry that has its date and reference.  Debts
 * take a promise in turn, each up to what is late.  False: nothing is to be recorded for this one.
 */
bool tl_work_reply_entry(struct tl_work_reply *reply, const struct tl_case *c,
                         const struct tl_genesis *names, uint32_t says_paid_days,
                         struct tl_entry *entry, union tl_body *body);

#endif

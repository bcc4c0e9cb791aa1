/* money_at_risk.h -- a balance times its chance of staying unpaid for 30 days, and the order of
 * calls by it (ADR 133).  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_MONEY_AT_RISK_H
#define TL_RECORDS_MONEY_AT_RISK_H

#include "records.h"

#include "tl/entry.h"

/* Rounded down.  `permille` is at most 1000. */
static inline int64_t tl_permille_of(int64_t minor, int64_t permille)
{
    return minor / 1000 * permille + minor % 1000 * permille / 1000;
}

/* All of it for a debt without a prediction, so that a new one is not put last. */
int64_t tl_money_at_risk(struct tl_records *records, const struct tl_id *id, int64_t owed_minor);

struct tl_call_turn {
    struct tl_id case_id;
    int64_t owed_minor;
    size_t item; /* its place in the caller's list */
    /* tl_calls_order sets these, to those of all the customer's turns. */
    int64_t at_risk_minor;
    size_t first;
};
/* Sorts by the customer's money at risk, most first, and keeps a customer's turns together.  Ties
 * stay in the order of `item`.  False: nothing was predicted yet, and nothing has moved. */
bool tl_calls_order(struct tl_records *records, struct tl_call_turn *turns, size_t count);

#endif

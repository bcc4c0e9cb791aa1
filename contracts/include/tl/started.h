/* tl/started.h -- payments that a debtor has started, and that have not arrived (ADR 99).
 *
 * A PAYMENT_STARTED moves no money.  It stands until a payment of its name is recorded, another
 * entry withdraws it, or its last day is over.  Before rules 16 a case has none.  Pure. */
#ifndef TL_STARTED_H
#define TL_STARTED_H

#include "tl/case.h"

/* Its last day is at most so long after its first. */
#define TL_STARTED_DAYS 30

uint64_t tl_started_name(struct tl_bytes payment);
bool tl_started_find(const struct tl_case *c, struct tl_bytes payment, struct tl_started *out);
/* The sum of those that were started by that day. */
int64_t tl_started_minor(const struct tl_case *c, int32_t by_on);
/* The first of their last days, or TL_DATE_NONE. */
int32_t tl_started_until(const struct tl_case *c);
/* They pay all that is due, or an open offer to settle. */
bool tl_started_covers(const struct tl_case *c);

#endif

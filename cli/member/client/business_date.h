/* business_date.h -- the last day that is over on the ledger a node keeps. */
#ifndef TL_BUSINESS_DATE_H
#define TL_BUSINESS_DATE_H

#include "client.h"

/* tl_business_date asks for it; *closed_on is TL_DATE_NONE when no day was closed yet. */
TL_MUST_USE enum tl_status tl_business_date(struct tl_client *client, int32_t *closed_on,
                                            struct tl_why *why);
/* tl_business_work asks the same, and whether work that falls due by then is still to be done. */
TL_MUST_USE enum tl_status tl_business_work(struct tl_client *client, int32_t *closed_on,
                                            bool *left, struct tl_why *why);

/* Which days can be closed.  On a ledger of several members, only those that are over. */
struct tl_day_limit {
    int32_t over_on;     /* the last of them; TL_DATE_MAX: the ledger has no such limit */
    int64_t next_over_s; /* Unix time at which the day after it is over */
};
/* A counter of a node's status by its name, or `unless` if the node has none. */
uint64_t tl_counter_of(struct tl_list counters, const char *name, uint64_t unless);
/* From the counters of a node's status. */
struct tl_day_limit tl_day_limit_of(struct tl_list counters);
TL_MUST_USE enum tl_status tl_day_limit_ask(struct tl_client *client, struct tl_day_limit *limit,
                                            struct tl_why *why);
/* The Unix time at which a later day than limit->over_on is over. */
int64_t tl_day_limit_end_s(const struct tl_day_limit *limit, int32_t day);
/* Says when it is, by this machine's time zone, as a sentence without a period.  Returns `out`. */
#define TL_DAY_LIMIT_TEXT 160u
const char *tl_day_limit_text(char out[TL_DAY_LIMIT_TEXT], const struct tl_day_limit *limit,
                              int32_t day);

#endif

/* tl/days.h -- when a business day is over.
 *
 * A ledger's day ends at midnight at its `utc_offset_min` (genesis_schema.h), which is UTC unless
 * the genesis file or a plan says otherwise.  The offset is fixed: it has no daylight saving time.
 *
 * Pure: any thread, nothing is kept, nothing fails. */
#ifndef TL_DAYS_H
#define TL_DAYS_H

#include "tl/epoch.h"

/* The denial of a DAY_CLOSE that comes too early. */
#define TL_DAY_NOT_OVER_SAYS "that day is not over yet, and other members share this ledger"

/* Counters in a node's status, present only while tl_days_must_be_over: the last day that is over
 * by the node's clock, and the Unix time at which the day after it will be. */
#define TL_COUNTER_DAY_OVER      "last_day_over"
#define TL_COUNTER_NEXT_DAY_OVER "next_day_over_s"
/* A counter that is present while the nodes close the days, and wait for no history. */
#define TL_COUNTER_NODES_CLOSE "nodes_close_days"

/* tl_last_day_over is the last day that has ended at that Unix time. */
int32_t tl_last_day_over(const struct tl_genesis *genesis, uint64_t time_ms);
/* tl_day_end_s is the Unix time at which a day ends. */
int64_t tl_day_end_s(const struct tl_genesis *genesis, int32_t day);
/* tl_days_must_be_over: in this epoch a day can be closed only once it has ended.  A suspended
 * member counts, since its debts go on; a removed one does not. */
bool tl_days_must_be_over(const struct tl_epoch *epoch);

/* tl_nodes_close_days: in this epoch a node's own key may write DAY_CLOSE.  That is so on a shared
 * ledger that has `nodes_close_days`.  It is also so where block time closes the days, because the
 * work that falls due is done only as entries come. */
bool tl_nodes_close_days(const struct tl_epoch *epoch);
/* tl_day_due_to_close is the last day that nodes should close at that Unix time, or `closed_on` if
 * there is none.  They wait until a member has closed the days before the ledger's creation,
 * because those are for loading a history. */
int32_t tl_day_due_to_close(const struct tl_epoch *epoch, int32_t closed_on, uint64_t time_ms);

#endif

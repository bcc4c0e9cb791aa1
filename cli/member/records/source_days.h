/* source_days.h -- how far the lists, bank files and connections reach.  Failures stay in the
 * records' handle.  One thread. */
#ifndef TL_RECORDS_SOURCE_DAYS_H
#define TL_RECORDS_SOURCE_DAYS_H

#include "records.h"

#include "tl/automation.h"
#include "tl/json.h"

/* The day of the newest file of that kind, or TL_DATE_NONE. */
int64_t tl_source_newest(struct tl_db *db, enum tl_source source);
/* The caller gets an array of {source, day}: those whose newest list is older than that day. */
struct tl_json *tl_sources_listed_before(struct tl_records *records, int32_t day);
/* Stores the sender's limits, for the gates of other acts.  It needs the tables of messages. */
void tl_source_limits_keep(struct tl_records *records, const struct tl_max_age max_age[TL_SOURCES]);
/* Makes lists count toward the known day until the sender stores its limits, as they do under the
 * default ones.  It is for a ledger whose days close although no routine ever runs. */
void tl_source_lists_count(struct tl_records *records);
/* The limit that the sender last used; no days if it never ran. */
struct tl_max_age tl_source_limit(struct tl_records *records, enum tl_source source);

/* The last day of which the debts of that source surely have all payments: the day before its
 * connection's last poll, or else the earlier of its last list's day less the lag and the bank's
 * last day.  Files without a limit of age do not count.  TL_DATE_MAX: nothing does. */
int32_t tl_source_known_through(struct tl_records *records, const char *source);
/* What that will be on a day to come.  A connection and the bank are expected to keep up, and lists
 * to come as they did a week earlier. */
int32_t tl_source_expected_through(struct tl_records *records, const char *source, int32_t day);
/* The earliest such day of any source. */
int32_t tl_sources_known_through(struct tl_records *records);

#endif

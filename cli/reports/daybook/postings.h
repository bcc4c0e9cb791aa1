/* postings.h -- the daybook's lines as the ledger has them now, each on its own date. */
#ifndef TL_DAYBOOK_POSTINGS_H
#define TL_DAYBOOK_POSTINGS_H

#include "daybook.h"

/* The kinds of postings that a query for `money` means, as an SQL list. */
#define TL_POSTINGS_OF_MONEY                                                                       \
    "('payment', 'returned_payment', 'refunded_payment', 'refund', 'write_off', 'forgiven', "      \
    "'recovery', 'settlement',"                                                                    \
    " 'cancellation', 'discharge')"

/* `seen_on` is the last day on which a route saw the line's money, or TL_DATE_NONE. */
typedef void tl_postings_visit(void *host, const struct tl_daybook_line *line, int32_t seen_on);
/* tl_postings_each shows those of the query's days, and all that are dated in closed months. */
void tl_postings_each(const struct tl_daybook *daybook, const struct tl_daybook_query *query,
                      tl_postings_visit *visit, void *host);

/* The business day on which the leaf was recorded; with a leaf below zero, the last one on which
 * the case changed.  TL_DATE_NONE: not known. */
int32_t tl_postings_recorded_on(struct tl_casebook *book, const char *case_id, int64_t leaf);
/* The debt still exists, and is no longer the member's. */
bool tl_postings_left(struct tl_casebook *book, const char *case_id);

#endif

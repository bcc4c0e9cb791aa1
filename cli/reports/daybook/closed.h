/* closed.h -- the closed months, as the member's records store them.
 *
 * Failures stay in records->db.  The functions that write run in the caller's transaction. */
#ifndef TL_DAYBOOK_CLOSED_H
#define TL_DAYBOOK_CLOSED_H

#include "daybook.h"

/* TL_DATE_MIN - 1: no month is closed. */
int32_t tl_closed_through(struct tl_records *records);
void tl_closed_set_through(struct tl_records *records, int32_t day);
/* tl_closed_forget drops all that is stored about later days. */
void tl_closed_forget(struct tl_records *records, int32_t after);

/* Lines have rising places. */
typedef void tl_closed_visit(void *host, const struct tl_daybook_line *line, int64_t place);
void tl_closed_each(struct tl_records *records, const struct tl_daybook_query *query,
                    tl_closed_visit *visit, void *host);
void tl_closed_at(struct tl_records *records, int64_t place, tl_closed_visit *visit, void *host);
int64_t tl_closed_last_place(struct tl_records *records);
void tl_closed_put(struct tl_records *records, const struct tl_daybook_line *line, int64_t place);

/* The interest of a month's last day.  The visitor gets `index` back. */
void tl_closed_interest_each(struct tl_records *records, int32_t day, size_t index,
                             tl_daybook_interest_visit *visit, void *host);
void tl_closed_interest_put(struct tl_records *records, int32_t day,
                            const struct tl_daybook_interest *interest);

/* The caller gets an object with {due_on, alone, customer} under each case's id, or only under
 * `case_id` if that is not NULL.  An erased debt has only due_on, and one that is alone has no
 * customer.  NULL: the day is not closed, or an earlier release closed it. */
struct tl_json *tl_closed_terms_on(const struct tl_daybook *daybook, int32_t day,
                                   const char *case_id);

#endif

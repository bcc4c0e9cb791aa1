/* private.h -- what only the files of reports/daybook share. */
#ifndef TL_REPORTS_DAYBOOK_PRIVATE_H
#define TL_REPORTS_DAYBOOK_PRIVATE_H

#include "daybook.h"

/* ---- closed_terms.c ----
 * Stores each debt's due date and customer on the days that close.
 *
 * closed.h reads them.  Failures stay in the databases'
 * handles.  One thread. */

/* In the transaction that closes the days from `since`, once their lines are stored and
 * daybook->closed_through is their last. */
void tl_closed_terms_keep(const struct tl_daybook *daybook, int32_t since);

/* ---- routes.c ----
 * What the member's routes know of a payment beyond the ledger: its fee, its deposit
 * and who saw it.  Failures stay in records->db. */

struct tl_daybook_routes;
struct tl_daybook_routes *tl_daybook_routes_load(struct tl_records *records);
void tl_daybook_routes_free(struct tl_daybook_routes *seen);

/* tl_daybook_routes_describe fills in a line of money whose `reference` is the ledger's name for
 * it.  The texts are lent until the next call.  It returns the day of the last sighting, or
 * TL_DATE_NONE. */
int32_t tl_daybook_routes_describe(struct tl_daybook_routes *seen, struct tl_daybook_line *line);

#endif

/* routes.h -- what the member's routes know of a payment beyond the ledger: its fee, its deposit
 * and who saw it.  Failures stay in records->db. */
#ifndef TL_DAYBOOK_ROUTES_H
#define TL_DAYBOOK_ROUTES_H

#include "daybook.h"

struct tl_daybook_routes;
struct tl_daybook_routes *tl_daybook_routes_load(struct tl_records *records);
void tl_daybook_routes_free(struct tl_daybook_routes *seen);

/* tl_daybook_routes_describe fills in a line of money whose `reference` is the ledger's name for
 * it.  The texts are lent until the next call.  It returns the day of the last sighting, or
 * TL_DATE_NONE. */
int32_t tl_daybook_routes_describe(struct tl_daybook_routes *seen, struct tl_daybook_line *line);

#endif

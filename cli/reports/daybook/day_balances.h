/* day_balances.h -- the member's receivables on a day, as the daybook counts them. */
#ifndef TL_DAYBOOK_DAY_BALANCES_H
#define TL_DAYBOOK_DAY_BALANCES_H

#include "daybook.h"

#include "reporting/receivables.h"

/* tl_daybook_receivables is tl_receivables_each for a query with a day, and for all cases.  It
 * leaves out what belongs to a closed month and is counted after that day.  On a closed
 * day, due dates and customers are those of the close. */
void tl_daybook_receivables(const struct tl_daybook *daybook,
                            const struct tl_receivables_query *query, tl_receivable_visit *visit,
                            void *host);

#endif

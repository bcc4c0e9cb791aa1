/* day_balances.h -- the member's receivables on a day, as the journal counts them. */
#ifndef TL_JOURNAL_DAY_BALANCES_H
#define TL_JOURNAL_DAY_BALANCES_H

#include "journal.h"

#include "book/receivables.h"

/* tl_journal_receivables is tl_receivables_each for a query with a day, and for all cases.  It
 * leaves out what belongs to a closed month and is counted after that day. */
void tl_journal_receivables(const struct tl_journal *journal,
                            const struct tl_receivables_query *query, tl_receivable_visit *visit,
                            void *host);

#endif

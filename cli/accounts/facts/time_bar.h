/* time_bar.h -- whether a debt is time-barred, by its facts and what staff have entered. */
#ifndef TL_FACTS_TIME_BAR_H
#define TL_FACTS_TIME_BAR_H

#include "reporting/casebook.h"
#include "show/outlook.h"

/* The last day to sue that a person has entered, or TL_DATE_NONE.  Failures stay in book->db. */
int32_t tl_entered_time_limit(struct tl_casebook *book, const struct tl_id *id);
/* tl_outlook_time_bar on the first open day.  That last day to sue decides what the facts do not.
 */
struct tl_time_bar tl_time_bar_of(struct tl_casebook *book, struct tl_outlook *outlook,
                                  const struct tl_case *c, enum tl_facts_act act);
/* Whether a message to a consumer waits for it.  A creditor's waits only in a campaign for old
 * debts, and only for the state's rule. */
static inline bool tl_time_bar_stops(struct tl_time_bar bar, bool collector, bool campaign)
{
    return collector ? bar.undecided != TL_BLOCKERS
                     : campaign && bar.undecided == TL_BLOCKER_TIME_LIMIT;
}
/* An agency, a law firm or a debt buyer holds this consumer's debt. */
bool tl_is_collectors(const struct tl_casebook *book, const struct tl_case *c);

#endif

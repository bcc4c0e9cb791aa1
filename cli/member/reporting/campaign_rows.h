/* campaign_rows.h -- how reactivation campaigns stand on the ledger and in table campaign.
 *
 * The policy starts one for a debt by the step named "campaign".  A manager starts or stops one by
 * a RECORD. */
#ifndef TL_BOOK_CAMPAIGN_ROWS_H
#define TL_BOOK_CAMPAIGN_ROWS_H

#include "casebook.h"

#define TL_CAMPAIGN_START_ACT "campaign_start"
#define TL_CAMPAIGN_STOP_ACT  "campaign_stop"
/* The note of a start: the percentage of the balance, and the most offers. */
#define TL_CAMPAIGN_NOTE       "%d%% in up to %d offers"
#define TL_CAMPAIGN_RULE       "engine.campaign" /* of its offers on the work list */
#define TL_CAMPAIGN_OFFERS     3
#define TL_CAMPAIGN_OFFERS_MAX 6
#define TL_CAMPAIGN_APART_DAYS 180 /* from the start of one campaign to the next */
#define TL_CAMPAIGN_DAYS       365 /* in which it makes offers, and counts payments */

#define TL_CAMPAIGN_QUOTED(number) #number
#define TL_CAMPAIGN_SQL(number)    TL_CAMPAIGN_QUOTED(number)

/* Of a row `m`: the debt's owner wrote it, and it is not the policy's start soon after another.
 * That includes the one that a manager's start sets off, just before its own record. */
/* clang-format off */
#define TL_CAMPAIGN_OWNED(m)                                                                       \
    "(" m ".author IS NULL OR " m ".author = (SELECT o.owner FROM case_now o WHERE o.case_id = "   \
    m ".case_id))"
#define TL_CAMPAIGN_COUNTS(m)                                                                      \
    TL_CAMPAIGN_OWNED(m) " AND (" m ".author IS NOT NULL OR NOT EXISTS (SELECT 1 FROM campaign e"  \
    " WHERE e.case_id = " m ".case_id AND e.author IS NOT NULL AND (e.leaf < " m ".leaf OR"       \
    " (e.day = " m ".day AND e.offers > 0)) AND e.day"                                             \
    " > " m ".day - " TL_CAMPAIGN_SQL(TL_CAMPAIGN_APART_DAYS) " AND " TL_CAMPAIGN_OWNED("e") "))"
/* clang-format on */

/* The share of the balance, in basis points, of the offer that is listed for the debt; or 0. */
int64_t tl_campaign_share(struct tl_casebook *book, const struct tl_id *id);

#endif

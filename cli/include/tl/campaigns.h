/* tl/campaigns.h -- reactivation campaigns: offers to settle debts that were charged off.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CAMPAIGNS_H
#define TL_CAMPAIGNS_H

#include "tl/actions.h"

enum tl_campaign_history { TL_ANY_HISTORY, TL_PAID_BEFORE, TL_NEVER_PAID };
extern const struct tl_names tl_campaign_history_names;

struct tl_campaign_request {
    int64_t percent;  /* of the balance that settles a debt, 1 to 99 */
    int64_t offers;   /* the most for one debt; 0: three */
    int64_t min_days; /* since the charge-off */
    int64_t max_days; /* 0: no limit */
    struct tl_amount min_balance;
    struct tl_amount max_balance;
    const char *currency; /* needed with a balance if the debts are in several */
    enum tl_campaign_history history;
    bool time_barred; /* such debts take part too */
    bool dry_run;
};
/* It picks among the member's own debts that are charged off.  Each row counts those that are
 * picked, or left out for one reason.  TL_ERR_REFUSED: none is picked. */
extern const struct tl_shape tl_campaign_start_shape;
TL_MUST_USE enum tl_status tl_campaign_start(struct tl_workspace *ws,
                                             const struct tl_campaign_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* No further offer goes out.  Those that were sent stay open.  TL_ERR_NOT_FOUND: no such name. */
extern const struct tl_shape tl_campaign_stop_shape;
TL_MUST_USE enum tl_status tl_campaign_stop(struct tl_workspace *ws, const char *name,
                                            struct tl_sink *sink, struct tl_why *why);

/* A row for each campaign and currency, newest first. */
extern const struct tl_shape tl_campaigns_shape;
TL_MUST_USE enum tl_status tl_campaigns_list(struct tl_workspace *ws, struct tl_sink *sink,
                                             struct tl_why *why);

#endif

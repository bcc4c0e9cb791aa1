/* whole.h -- a plan that covers several of the visitor's debts, as one. */
#ifndef TL_PORTAL_WHOLE_H
#define TL_PORTAL_WHOLE_H

#include "pages/portal_areas.h"

#include "tl/offers.h"

struct tl_whole_plan {
    struct tl_arranged arranged;
    bool partial;     /* it leaves out debts that this visitor cannot see or be asked to pay */
    bool has_resting; /* the visitor sees one of those */
    size_t debts;     /* 0: `arranged` is about this debt alone */
    const struct tl_json *debt[TL_DEBTOR_DEBTS_MAX]; /* the page's */
    int64_t next_minor[TL_DEBTOR_DEBTS_MAX];         /* each one's part of the next payment */
};

/* `debt` is one of tl_portal_debts. */
TL_MUST_USE enum tl_status tl_whole_plan_read(struct tl_whole_plan *plan, struct tl_page *page,
                                              const struct tl_json *debt, struct tl_why *why);
/* Whether automatic payments will take the next payment of the plan that was read for `debt`. */
bool tl_whole_plan_is_taken(struct tl_page *page, const struct tl_json *debt,
                            const struct tl_whole_plan *plan);
/* The values of plans/parts/whole.json, to free; NULL if `debts` is 0. */
struct tl_json *tl_whole_plan_words(struct tl_page *page, const struct tl_whole_plan *plan);
/* together.c: sets "may_join" if one plan could cover several debts, the page's own among them. */
void tl_plan_together_offer(struct tl_page *page);
/* Gives the template "plans" for plans/parts/next. */
void tl_whole_plans_show(struct tl_page *page);

#endif

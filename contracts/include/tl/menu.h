/* tl/menu.h -- the plans and the settlement that a debtor may choose without a person's consent.
 *
 * The contract judges a choice with these functions, and clients draw up offers with them.  So an
 * offer that was drawn up from a case is accepted for that case on that day.
 *
 * Give each function a policy whose `here` has the tables of the case's place.  Amounts are minor
 * units.  Pure: any thread, nothing is allocated or kept. */
#ifndef TL_MENU_H
#define TL_MENU_H

#include "tl/policy.h"

#define TL_MENU_PAUSE_DAYS 30u /* where the policy does not say */
/* Of a chosen plan; the rest of TL_DEAL_PARTS_MAX is room for missed installments. */
#define TL_MENU_PARTS_MAX 108u

#define TL_MENU_THEN_DAYS 45 /* the most from a down payment to the first installment */

/* What a custom plan has besides equal installments at one period.  Zeros: nothing. */
struct tl_plan_extras {
    int64_t down_minor; /* is the first payment, */
    int32_t then_on;    /* and the installments begin on this day */
    uint8_t second_day; /* of each month, on which a monthly installment is due as well */
};

/* A plan that a debtor chooses. */
struct tl_plan_terms {
    int64_t total_minor;
    int64_t part_minor; /* each installment; the last is what is left */
    enum tl_step step;
    int32_t first_on;
    struct tl_plan_extras extras;
};

/* Why there is nothing to choose. */
enum tl_menu_closed {
    TL_MENU_OPEN,
    TL_MENU_NOTHING_OWED,
    TL_MENU_HELD, /* bankruptcy, death, identity theft, an attorney, a cease, a regulator */
    TL_MENU_DISPUTED,
    TL_MENU_BARRED, /* or it may be: a payment could restart the time to sue */
    TL_MENU_LEGAL,
    TL_MENU_RUNNING,
    TL_MENU_NO_PLAN, /* to change */
    TL_MENU_ABSENT,
    TL_MENU_SCHEDULE,
    TL_MENU_BROKEN,
    TL_MENU_NO_MOVES
};
extern const struct tl_names tl_menu_closed_names;
/* The cause as a sentence for staff; static. */
const char *tl_menu_closed_text(enum tl_menu_closed closed);

/* What the menu leaves open for one case on one day. */
struct tl_menu_limits {
    const struct tl_menu *menu; /* the policy's */
    enum tl_menu_closed closed; /* unless it is open, only `on` and `owed_minor` are set */
    int32_t on;
    int64_t owed_minor;
    int32_t first_until_on; /* the latest first payment; always after the validation period */
    bool plans;             /* false: interest runs, so fixed installments would not add up */
    int64_t settle_minor;   /* 0: no settlement.  An open offer counts if it is no worse */
    int32_t settle_until_on;
};
/* `change`: for a plan in place of the running one. */
struct tl_menu_limits tl_menu_limits_of(const struct tl_policy *policy, const struct tl_case *c,
                                        const struct tl_facets *facets, int32_t on, bool change);
/* tl_menu_barrier is the part of that which the debtor's rights demand, whatever the policy. */
enum tl_menu_closed tl_menu_barrier(const struct tl_policy *policy, const struct tl_case *c,
                                    const struct tl_facets *facets, int32_t on);

/* tl_menu_step is the period of the plans that the menu lists: the longest that it allows. */
enum tl_step tl_menu_step(const struct tl_menu *menu);
/* tl_menu_least is the smallest installment at that period; 0: there is no such plan. */
int64_t tl_menu_least(const struct tl_menu_limits *limits, enum tl_step step,
                      struct tl_plan_extras extras);
/* Why a choice is outside the menu, as static text; NULL: it is inside. */
const char *tl_menu_plan_fault(const struct tl_menu_limits *limits,
                               const struct tl_plan_terms *plan);
const char *tl_menu_settlement_fault(const struct tl_menu_limits *limits,
                                     const struct tl_body_promise *settlement);

/* tl_menu_move_until is the last day to which an installment of the running plan may move;
 * TL_DATE_NONE: it may not.  `index` counts from 0.  `next_on`: when the one after it is due, or
 * would be; TL_DATE_MAX for the last of a plan that lists its installments. */
int32_t tl_menu_move_until(const struct tl_menu *menu, const struct tl_case *c, uint32_t index,
                           int32_t due_on, int32_t next_on);
/* The longest pause that a debtor in hardship may take without proof. */
uint32_t tl_menu_pause_days(const struct tl_policy *policy);

/* ---- the installments of a plan ---- */

struct tl_plan_part {
    int32_t due_on;
    int64_t amount_minor;
    int64_t sum_minor; /* to be paid by then, since the agreement */
    bool deferred;     /* it was missed and moved to the end, so the sum leaves it out */
};
/* tl_plan_part_at is for a plan with a period, not TL_STEP_LISTED.  `index` counts from 0, and is
 * at most deal_parts. */
struct tl_plan_part tl_plan_part_at(const struct tl_case *c, uint32_t index);
/* For any plan: the day to which an installment was moved, or else `due_on`. */
int32_t tl_plan_moved_on(const struct tl_case *c, uint32_t index, int32_t due_on);
bool tl_plan_deferred(const struct tl_case *c, uint32_t index);
/* How many periods a year has. */
uint32_t tl_step_periods(enum tl_step step);
/* The terms of a PLAN_CHOSEN, PLAN_CHANGE or PLAN_CUSTOM. */
struct tl_plan_terms tl_plan_terms_of(uint16_t type, const union tl_body *body);
bool tl_plan_is_custom(struct tl_plan_extras extras);
/* How many payments make up the total.  The installment is above zero, and the down payment below
 * the total. */
int64_t tl_plan_terms_parts(const struct tl_plan_terms *plan);
/* The day of a payment, counted from 0; TL_DATE_MAX past the calendar's end. */
int32_t tl_plan_terms_day(const struct tl_plan_terms *plan, uint32_t index);
/* What so many payments add up to, at most the total if that is not 0. */
int64_t tl_plan_terms_sum(const struct tl_plan_terms *plan, int64_t payments);
/* Whether two days of the month are about half a month apart. */
bool tl_plan_days_alternate(int32_t day, int32_t other);

#endif

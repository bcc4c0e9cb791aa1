/* crowd.h -- how all of a member's customers have paid lately.  It stands in for a new customer's
 * history, and follows changes that affect everyone. */
#ifndef TL_LEARN_CROWD_H
#define TL_LEARN_CROWD_H

#include "history.h"
#include "spread.h"

enum { TL_CROWD_QUANTILES = 63 };
#define TL_CROWD_UNPAID_MAX 0.99

/* What a model stores. */
struct tl_crowd_summary {
    double late[TL_CROWD_QUANTILES]; /* days from the due day to payment */
    double age[TL_CROWD_QUANTILES];  /* days from issue to payment */
    double weekday[7];               /* shares */
    double unpaid;                   /* the share of debts still open three months past due */
};

struct tl_crowd {
    struct tl_crowd_summary summary;
    int32_t usual;  /* the median lateness */
    double scatter; /* the typical distance from it */
    struct tl_spread by_late;
    struct tl_spread by_age;
};

void tl_crowd_read(const struct tl_learn_history *history, int32_t day, struct tl_crowd *out);
/* Fills in the rest from `summary`. */
void tl_crowd_derive(struct tl_crowd *crowd);

/* The places in `by_late` and `by_age`. */
int32_t tl_crowd_late_place(int32_t late_days);
int32_t tl_crowd_age_place(int32_t age_days);

#endif

/* situation.h -- everything that a prediction for one debt may use, fixed on the day it is made. */
#ifndef TL_LEARN_SITUATION_H
#define TL_LEARN_SITUATION_H

#include "crowd.h"
#include "habits.h"

enum { TL_HORIZON_DAYS = 182 }; /* a curve ends this long after its day, or after a later due day */

struct tl_situation {
    const struct tl_past_debt *debt;
    const struct tl_crowd *crowd;
    struct tl_debt_state state;
    struct tl_habits habits;
    int32_t day;
    int32_t first; /* the curve's first day: `day`, unless the due day is very far away */
    int32_t length;
    int32_t usual; /* the customer's median lateness, or everyone's */
    bool changed;  /* its habits did, and `usual` is its latest lateness instead */

    /* Only the model needs the rest, which tl_situation_study fills in. */
    int32_t likely;  /* the weighted median of the days that past payments point to */
    double scatter;  /* their typical distance from it */
    double evidence; /* their weights */
    double size;     /* log2 of the amount over the customer's usual amount */
    /* Those days, from `first`: barely smoothed, well smoothed, and as one bump around `likely`. */
    struct tl_spread sharp;
    struct tl_spread smooth;
    struct tl_spread bump;
    double weekday[7]; /* the log of how much likelier a payment is than on an average day */
    double month_day[31];
};

#define TL_WHOLE_CURVE INT32_MAX

/* The curve ends at most `days` after the day.  The crowd is borrowed. */
void tl_situation_read(const struct tl_vantage *at, const struct tl_crowd *crowd, int32_t days,
                       struct tl_situation *out);
void tl_situation_study(struct tl_situation *situation);

/* Whether its customer has stopped paying, and nothing says that this debt will differ. */
bool tl_situation_stopped(const struct tl_situation *situation);

/* The first day after the longest curve. */
int32_t tl_horizon_of(int32_t day, int32_t due);

#endif

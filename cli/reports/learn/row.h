/* row.h -- the fixed list of features, for one debt on one day.
 *
 * Changing a feature changes what stored weights mean: raise the version in model_text.c. */
#ifndef TL_LEARN_ROW_H
#define TL_LEARN_ROW_H

#include "situation.h"

enum tl_learn_feature {
    /* Numbers, with one weight each. */
    TL_LEARN_FEATURE_CONSTANT,
    TL_LEARN_FEATURE_SHARP, /* these five are the log odds of payment by a spread of the situation
                             */
    TL_LEARN_FEATURE_SMOOTH,
    TL_LEARN_FEATURE_BUMP,
    TL_LEARN_FEATURE_CROWD_LATE,
    TL_LEARN_FEATURE_CROWD_AGE,
    TL_LEARN_FEATURE_AGING, /* the log odds by the aging table */
    TL_LEARN_FEATURE_WEEKLY_RUN,
    TL_LEARN_FEATURE_MONTHLY_RUN,
    /* Bins, with a weight for each. */
    TL_LEARN_FEATURE_PAST_DUE,
    TL_LEARN_FEATURE_PAST_LIKELY,
    TL_LEARN_FEATURE_SCATTER,
    TL_LEARN_FEATURE_PAYMENTS,
    TL_LEARN_FEATURE_AGE,
    TL_LEARN_FEATURE_TERMS,
    TL_LEARN_FEATURE_WEEKDAY,
    TL_LEARN_FEATURE_MONTH_DAY,
    TL_LEARN_FEATURE_AMOUNT,
    TL_LEARN_FEATURE_SIZE,
    TL_LEARN_FEATURE_LATE_SHARE,
    TL_LEARN_FEATURE_OVERDUE,
    TL_LEARN_FEATURE_PROMISE,
    TL_LEARN_FEATURE_PLAN,
    TL_LEARN_FEATURE_DISPUTE,
    TL_LEARN_FEATURE_PART_PAID,
    TL_LEARN_FEATURES,
};

enum {
    TL_LEARN_FEATURE_BINS = 64, /* at most */
    TL_CONSTANT_VALUE = 3,      /* minus the log odds of a typical day */
};

/* A feature adds `value` times the weight of its bin to the log odds.  Weights are penalized alike,
 * so a larger value lets a feature learn from fewer debts. */
struct tl_learn_feature_row {
    uint32_t bin[TL_LEARN_FEATURES];
    double value[TL_LEARN_FEATURES];
};

/* The situation must have been studied, and the day must be on its curve.  `aging` is the aging
 * table: the hazard in each tl_days_bin past due. */
void tl_learn_feature_row_make(const struct tl_situation *situation, const double *aging,
                               int32_t day, struct tl_learn_feature_row *out);

/* The bin of a number of days past a day, which is narrow near 0. */
uint32_t tl_days_bin(int32_t days);

#endif

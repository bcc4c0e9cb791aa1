/* fit.h -- the baselines' tables and the model's weights, from the days before a cutoff. */
#ifndef TL_LEARN_FIT_H
#define TL_LEARN_FIT_H

#include "row.h"

/* The first two are those of enum tl_learn_baseline. */
enum tl_learn_method { TL_BY_MEDIAN, TL_BY_AGING, TL_BY_MODEL, TL_METHODS };

/* Debts that tend to pay in part at different rates. */
enum tl_part_kind { TL_PART_NONE, TL_PART_BEFORE, TL_PART_PLAN, TL_PART_KINDS };

struct tl_learn_fit {
    struct tl_crowd crowd;
    double table[TL_BY_MODEL]
                [TL_LEARN_FEATURE_BINS]; /* each baseline's hazard, by tl_baseline_bin */
    double part_rate[TL_PART_KINDS];     /* the share of a balance paid in part each day */
    bool fitted;                         /* there was enough to fit the rest */
    double weight[TL_LEARN_FEATURES][TL_LEARN_FEATURE_BINS];
    double mean[TL_LEARN_FEATURES]; /* a feature's usual effect on the day of payment */
};

/* Its time is bounded, apart from a few passes over the debts.  `out` is large: use the heap. */
void tl_learn_fit_make(const struct tl_learn_history *history, int32_t cutoff,
                       struct tl_learn_fit *out);

uint32_t tl_baseline_bin(enum tl_learn_method baseline, const struct tl_situation *situation,
                         int32_t day);
enum tl_part_kind tl_part_kind_of(const struct tl_debt_state *state);

#endif

/* cash.h -- adds debts' curves into weeks, and sets ranges from past errors. */
#ifndef TL_LEARN_CASH_H
#define TL_LEARN_CASH_H

#include "curve.h"

enum {
    TL_CASH_DAYS = 7 * TL_LEARN_WEEKS,
    TL_CASH_TOTAL = TL_LEARN_WEEKS, /* the place of all weeks together */
};

/* In minor units.  The variance is that of independent debts. */
struct tl_cash_sum {
    double expected[TL_LEARN_WEEKS + 1];
    double variance[TL_LEARN_WEEKS + 1];
};

void tl_cash_add(struct tl_cash_sum *sum, const struct tl_learn_fit *fit,
                 const struct tl_situation *situation, const struct tl_curve *curve);

/* Errors have two parts: that of independent debts, and one that grows with the amount expected,
 * because customers pay many debts at once and change together. */
struct tl_cash_scale {
    double shared; /* the second part, as a share of the amount */
    double factor; /* from both to half an 80% range; 0: there were too few errors */
};

/* The first four weeks, the later ones, and the total each have their own. */
enum { TL_CASH_SCALES = 3 };
size_t tl_cash_scale_of(size_t week);

/* Half the width of the range. */
double tl_cash_margin(const struct tl_cash_scale *scale, double expected, double variance);

/* The forecast of one past Monday. */
struct tl_cash_trial {
    struct tl_cash_sum sum[TL_METHODS];
    int64_t received[TL_LEARN_WEEKS];
};

/* From the weeks that had ended after `weeks` consecutive trials. */
void tl_cash_scales(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method,
                    struct tl_cash_scale out[TL_CASH_SCALES]);

/* How often the first four weeks fell in a range set from still earlier errors; -1 if never tried.
 */
double tl_cash_held(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method);

#endif

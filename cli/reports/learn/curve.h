/* curve.h -- a debt's chance of payment on each day, and the figures that follow from it. */
#ifndef TL_LEARN_CURVE_H
#define TL_LEARN_CURVE_H

#include "fit.h"

struct tl_curve {
    int32_t first;
    int32_t length;
    double unpaid[TL_CURVE_DAYS + 1]; /* the chance on the morning of each day from `first` */
};

/* TL_BY_MODEL needs a fitted model and a studied situation. */
void tl_curve_make(const struct tl_learn_fit *fit, enum tl_learn_method method,
                   const struct tl_situation *situation, struct tl_curve *out);

/* The chance of being unpaid on the morning of any day. */
double tl_curve_unpaid(const struct tl_curve *curve, int32_t day);

/* Fills in all but the reasons, from one method's whole curve. */
void tl_curve_outlook(const struct tl_learn_fit *fit, enum tl_learn_method method,
                      const struct tl_situation *situation, struct tl_learn_outlook *out);

#endif

/* spread.h -- turns single pay days into a smooth chance for each day. */
#ifndef TL_LEARN_SPREAD_H
#define TL_LEARN_SPREAD_H

#include <stdint.h>

enum {
    TL_CURVE_DAYS = 512, /* the longest curve */
    TL_SPREAD_MARGIN = 48,
};

/* Weights on the days 0 to length - 1, and on a margin at each side. */
struct tl_pay_days {
    double weight[TL_CURVE_DAYS + 2 * TL_SPREAD_MARGIN];
    double beyond; /* after the margin */
    int32_t length;
};

void tl_pay_days_init(struct tl_pay_days *days, int32_t length);
void tl_pay_days_add(struct tl_pay_days *days, int32_t day, double weight);

struct tl_spread {
    double on[TL_CURVE_DAYS];   /* the weight on each day */
    double from[TL_CURVE_DAYS]; /* on it and after it */
};

/* Smooths with a two-sided exponential kernel, whose scale is `width` days. */
void tl_spread_make(const struct tl_pay_days *days, double width, struct tl_spread *out);

#endif

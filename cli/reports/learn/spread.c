/* Smooths in two passes, so that the time does not depend on the kernel's width. */
#include "private.h"

#include <math.h>
#include <string.h>

/* Keeps the running sums away from subnormal numbers, which are slow. */
#define TINY 1e-30

void tl_pay_days_init(struct tl_pay_days *days, int32_t length)
{
    (void)memset(days->weight, 0, (size_t)(length + 2 * TL_SPREAD_MARGIN) * sizeof days->weight[0]);
    days->beyond = 0;
    days->length = length;
}

void tl_pay_days_add(struct tl_pay_days *days, int32_t day, double weight)
{
    if (day >= days->length + TL_SPREAD_MARGIN)
        days->beyond += weight;
    else if (day >= -TL_SPREAD_MARGIN)
        days->weight[day + TL_SPREAD_MARGIN] += weight;
}

void tl_spread_make(const struct tl_pay_days *days, double width, struct tl_spread *out)
{
    const double *weight = days->weight + TL_SPREAD_MARGIN;
    const double decay = exp(-1 / width);
    const double peak = (1 - decay) / (1 + decay);
    double earlier[TL_CURVE_DAYS];
    double sum = 0;
    double total = days->beyond;

    for (int32_t day = -TL_SPREAD_MARGIN; day < days->length; day++) {
        sum *= decay;
        if (day >= 0)
            earlier[day] = sum;
        sum += weight[day] + TINY;
    }
    sum = 0;
    for (int32_t day = days->length + TL_SPREAD_MARGIN - 1; day >= 0; day--) {
        sum = sum * decay + (weight[day] + TINY);
        total += weight[day];
        if (day < days->length) {
            out->on[day] = peak * (earlier[day] + sum);
            /* The later weights, less what they spill backward, plus what earlier ones spill
             * forward. */
            out->from[day] = total + (earlier[day] - decay * sum) / (1 + decay);
        }
    }
}

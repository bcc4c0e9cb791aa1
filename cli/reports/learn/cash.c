/* The arithmetic of the cash forecast. */
#include "private.h"

#include "tl/order.h"

#include <math.h>
#include <stdlib.h>

#define NORMAL_80 1.2816
enum { NEAR_WEEKS = 4, ERRORS_MIN = 12 };

void tl_cash_add(struct tl_cash_sum *sum, const struct tl_learn_fit *fit,
                 const struct tl_situation *situation, const struct tl_curve *curve)
{
    const double balance = (double)situation->state.balance_minor;
    const double kept = pow(1 - fit->part_rate[tl_part_kind_of(&situation->state)], 7);
    double after_parts = 1;
    double owed = 1; /* the expected share of the balance */

    for (int32_t week = 0; week < TL_LEARN_WEEKS; week++) {
        double share = owed;

        after_parts *= kept;
        owed = after_parts * tl_curve_unpaid(curve, situation->day + 7 * (week + 1));
        share -= owed;
        sum->expected[week] += balance * share;
        sum->variance[week] += balance * balance * share * (1 - share);
    }
    sum->expected[TL_CASH_TOTAL] += balance * (1 - owed);
    sum->variance[TL_CASH_TOTAL] += balance * balance * owed * (1 - owed);
}

size_t tl_cash_scale_of(size_t week)
{
    return week < NEAR_WEEKS ? 0 : week < TL_CASH_TOTAL ? 1 : 2;
}

static double deviation(double shared, double expected, double variance)
{
    return sqrt(variance + shared * shared * expected * expected);
}

double tl_cash_margin(const struct tl_cash_scale *scale, double expected, double variance)
{
    return (scale->factor > 0 ? scale->factor : NORMAL_80) *
           deviation(scale->shared, expected, variance);
}

struct miss {
    double size;
    double expected;
    double variance;
};

static struct miss miss_of(const struct tl_cash_trial *trial, enum tl_learn_method method,
                           size_t week)
{
    const struct tl_cash_sum *sum = &trial->sum[method];
    double received = 0;

    for (size_t i = 0; i < TL_LEARN_WEEKS; i++)
        if (i == week || week == TL_CASH_TOTAL)
            received += (double)trial->received[i];
    return (struct miss){fabs(received - sum->expected[week]), sum->expected[week],
                         sum->variance[week]};
}

TL_ORDER(by_size, struct miss, TL_ASC(size));

static struct tl_cash_scale scale_from(struct miss *miss, size_t count)
{
    struct tl_cash_scale scale = {0};
    double excess = 0;
    double squares = 1;

    if (count < ERRORS_MIN)
        return scale;
    for (size_t i = 0; i < count; i++) {
        excess += miss[i].size * miss[i].size - miss[i].variance;
        squares += miss[i].expected * miss[i].expected;
    }
    scale.shared = fmin(sqrt(fmax(excess, 0) / squares), 1);
    for (size_t i = 0; i < count; i++)
        miss[i].size /= deviation(scale.shared, miss[i].expected, miss[i].variance);
    TL_SORT(miss, count, by_size);
    /* Overlapping forecasts can all be lucky together, so the range never shrinks far. */
    scale.factor = fmin(fmax(miss[(count + 1) * 4 / 5].size, 1), 100);
    return scale;
}

void tl_cash_scales(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method,
                    struct tl_cash_scale out[TL_CASH_SCALES])
{
    for (size_t kind = 0; kind < TL_CASH_SCALES; kind++) {
        struct miss miss[TL_LEARN_TESTED_WEEKS * TL_LEARN_WEEKS];
        size_t count = 0;

        for (size_t i = 0; i < weeks; i++)
            for (size_t week = 0; week <= TL_CASH_TOTAL; week++)
                if (tl_cash_scale_of(week) == kind && i + week - (week == TL_CASH_TOTAL) < weeks &&
                    trials[i].sum[method].variance[week] > 0)
                    miss[count++] = miss_of(&trials[i], method, week);
        out[kind] = scale_from(miss, count);
        if (out[kind].factor == 0 && kind > 0)
            out[kind] = out[kind - 1];
    }
}

double tl_cash_held(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method)
{
    double tried = 0;
    double held = 0;

    for (size_t i = 0; i < weeks; i++) {
        struct tl_cash_scale scale[TL_CASH_SCALES];

        tl_cash_scales(trials, i, method, scale);
        for (size_t week = 0; scale[0].factor > 0 && week < NEAR_WEEKS && i + week < weeks;
             week++) {
            struct miss miss = miss_of(&trials[i], method, week);

            tried += miss.variance > 0;
            held += miss.variance > 0 &&
                    miss.size <= tl_cash_margin(scale, miss.expected, miss.variance);
        }
    }
    return tried > 0 ? held / tried : -1;
}

/* Summarizes everyone's latest payments. */
#include "private.h"

#include "numbers.h"

#include <math.h>

enum {
    WINDOW_DAYS = 91,
    PAYMENTS_MIN = 100, /* the window grows until it has these */
    PAYMENTS_MAX = 1024,
    EARLY_DAYS = 128, /* of `by_late` before the due day */
};

int32_t tl_crowd_late_place(int32_t late_days)
{
    return tl_between(late_days + EARLY_DAYS, 0, TL_CURVE_DAYS - 1);
}

int32_t tl_crowd_age_place(int32_t age_days)
{
    return tl_between(age_days, 0, TL_CURVE_DAYS - 1);
}

static void take_quantiles(int32_t *days, size_t count, double out[TL_CROWD_QUANTILES])
{
    tl_sort_days(days, count);
    for (size_t i = 0; i < TL_CROWD_QUANTILES; i++)
        out[i] = count == 0 ? 0 : days[(2 * i + 1) * count / TL_CROWD_QUANTILES / 2];
}

/* From the newest debts that are old enough to tell. */
static double unpaid_share(const struct tl_learn_history *history, int32_t day)
{
    const size_t end = tl_debt_list_before(&history->training, 0, day - WINDOW_DAYS);
    const size_t span = end - tl_debt_list_before(&history->training, 0, day - 4 * WINDOW_DAYS);
    const size_t count = span < PAYMENTS_MAX ? span : PAYMENTS_MAX;
    double unpaid = 0;
    double all = 1;

    for (size_t i = 0; i < count; i++) {
        const struct tl_past_debt *debt =
            &history->debt[history->training.item[end - 1 - i * span / count].debt];
        const int32_t limit = tl_later(debt->due, debt->start) + WINDOW_DAYS;

        all += limit < day;
        unpaid += limit < day && debt->known > limit;
    }
    return fmin(unpaid / all, TL_CROWD_UNPAID_MAX);
}

void tl_crowd_read(const struct tl_learn_history *history, int32_t day, struct tl_crowd *out)
{
    size_t end = tl_debt_list_before(&history->receipts, 0, day);
    size_t span = end - tl_debt_list_before(&history->receipts, 0, day - WINDOW_DAYS);
    size_t count;
    int32_t late[PAYMENTS_MAX];
    int32_t age[PAYMENTS_MAX];

    if (span < PAYMENTS_MIN)
        span = end < PAYMENTS_MIN ? end : PAYMENTS_MIN;
    count = span < PAYMENTS_MAX ? span : PAYMENTS_MAX;
    for (size_t i = 0; i < 7; i++)
        out->summary.weekday[i] = 1 / ((double)count + 7);
    for (size_t i = 0; i < count; i++) {
        const struct tl_past_debt *debt =
            &history->debt[history->receipts.item[end - 1 - i * span / count].debt];

        late[i] = debt->late;
        age[i] = debt->closed - debt->issued;
        out->summary.weekday[tl_weekday_of(debt->closed)] += 1 / ((double)count + 7);
    }
    out->summary.unpaid = unpaid_share(history, day);
    take_quantiles(late, count, out->summary.late);
    take_quantiles(age, count, out->summary.age);
    tl_crowd_derive(out);
}

/* Half the distance between the quartiles. */
static double scatter_of(const double quantiles[TL_CROWD_QUANTILES])
{
    return fmax(1, (quantiles[TL_CROWD_QUANTILES * 3 / 4] - quantiles[TL_CROWD_QUANTILES / 4]) / 2);
}

static void smooth(const double quantiles[TL_CROWD_QUANTILES], int32_t shift, struct tl_spread *out)
{
    struct tl_pay_days days;

    tl_pay_days_init(&days, TL_CURVE_DAYS);
    for (size_t i = 0; i < TL_CROWD_QUANTILES; i++)
        tl_pay_days_add(&days, (int32_t)quantiles[i] + shift, 1.0 / TL_CROWD_QUANTILES);
    tl_spread_make(&days, fmin(1 + scatter_of(quantiles) / 3, 20), out);
}

void tl_crowd_derive(struct tl_crowd *crowd)
{
    crowd->usual = (int32_t)crowd->summary.late[TL_CROWD_QUANTILES / 2];
    crowd->scatter = scatter_of(crowd->summary.late);
    smooth(crowd->summary.late, EARLY_DAYS, &crowd->by_late);
    smooth(crowd->summary.age, 0, &crowd->by_age);
}

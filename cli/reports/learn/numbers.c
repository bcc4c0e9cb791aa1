/* Calendar positions, bins, medians and repeatable draws. */
#include "numbers.h"

#include <stdckdint.h>

int32_t tl_month_day_of(int32_t day)
{
    /* Years begin on March 1 here, so that the leap day comes last. */
    int32_t of_era = (day + 1 + 719468) % 146097;
    int32_t year = (of_era - of_era / 1460 + of_era / 36524 - of_era / 146096) / 365;
    int32_t of_year = of_era - (365 * year + year / 4 - year / 100);
    int32_t tomorrow = of_year - (153 * ((5 * of_year + 2) / 153) + 2) / 5;

    return tomorrow == 0 ? 30 : tomorrow - 1;
}

int64_t tl_capped_sum(int64_t a, int64_t b)
{
    int64_t sum;

    if (ckd_add(&sum, a, b))
        return b > 0 ? INT64_MAX : INT64_MIN;
    return sum;
}

uint32_t tl_bin_of(int32_t value, const int32_t *edges, size_t count)
{
    uint32_t bin = 0;

    while (bin < count && edges[bin] <= value)
        bin++;
    return bin;
}

TL_ORDER(by_value, int32_t, TL_COMPARE(*a, *b));

void tl_sort_days(int32_t *days, size_t count)
{
    TL_SORT(days, count, by_value);
}

int32_t tl_median_of(const int32_t *sorted, size_t count)
{
    return (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
}

/* The finalizer of SplitMix64. */
static uint64_t mix(uint64_t x)
{
    x = (x ^ x >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    x = (x ^ x >> 27) * UINT64_C(0x94d049bb133111eb);
    return x ^ x >> 31;
}

double tl_draw(uint64_t a, uint64_t b)
{
    return (double)(mix(mix(a + UINT64_C(0x9e3779b97f4a7c15)) + b) >> 11) * 0x1p-53;
}

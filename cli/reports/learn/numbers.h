/* numbers.h -- small arithmetic that the files of this folder share. */
#ifndef TL_LEARN_NUMBERS_H
#define TL_LEARN_NUMBERS_H

#include "tl/basics.h"
#include "tl/learn.h"

#define TL_LENGTH_OF(array) (sizeof(array) / sizeof(array)[0])

static inline int32_t tl_between(int32_t value, int32_t low, int32_t high)
{
    return tl_later(low, tl_earlier(value, high));
}

static inline int32_t tl_valid_day(int32_t day)
{
    return tl_between(day, 0, TL_LEARN_DAY_MAX);
}

/* Monday is 0. */
static inline int32_t tl_weekday_of(int32_t day)
{
    return (day + 3) % 7;
}

/* 0 to 30.  The last day of every month is 30. */
int32_t tl_month_day_of(int32_t day);

/* Stops at the ends of the range instead of overflowing. */
int64_t tl_capped_sum(int64_t a, int64_t b);

/* How many of the rising edges are at or below the value. */
uint32_t tl_bin_of(int32_t value, const int32_t *edges, size_t count);
#define TL_BIN_OF(value, edges) tl_bin_of(value, edges, TL_LENGTH_OF(edges))

void tl_sort_days(int32_t *days, size_t count);
/* Of at least one sorted value; a half is rounded toward zero. */
int32_t tl_median_of(const int32_t *sorted, size_t count);

/* A number in [0, 1) that looks random and depends only on its arguments. */
double tl_draw(uint64_t a, uint64_t b);

#endif

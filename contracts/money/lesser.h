/* lesser.h -- the lesser of two numbers, the sooner of two days (private). */
#ifndef TL_MONEY_LESSER_H
#define TL_MONEY_LESSER_H

#include "tl/entry.h"

static inline int64_t lesser(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static inline uint32_t lesser_u32(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* An unknown day is before all others; the sooner of two is the one that is known. */
static_assert(TL_DATE_NONE < TL_DATE_MIN, "an unknown day is before all others");

static inline int32_t later(int32_t a, int32_t b)
{
    return a > b ? a : b;
}

static inline int32_t sooner(int32_t a, int32_t b)
{
    if (a == TL_DATE_NONE || b == TL_DATE_NONE)
        return later(a, b);
    return a < b ? a : b;
}

#endif

/* Simple interest, exact: a whole number of minor units and what is left over. */
#include "tl/interest.h"

#include "wide.h"

static bool terms_ok(int64_t principal_minor, uint32_t rate_bp)
{
    return principal_minor >= 0 && rate_bp <= TL_RATE_BP_MAX;
}

enum tl_status tl_interest_simple(struct tl_exact *out, int64_t principal_minor, uint32_t rate_bp,
                                  enum tl_daycount convention, int32_t from, int32_t to)
{
    int64_t parts;
    wide product;

    *out = (struct tl_exact){0, 0};
    if (!terms_ok(principal_minor, rate_bp) ||
        tl_daycount_parts(convention, from, to, &parts) != TL_OK)
        return TL_ERR_RANGE;
    /* 63 bits by 24, and a span of at most 35: 122 bits. */
    static_assert(TL_RATE_BP_MAX < (1u << 24), "rates have 24 bits");
    TL_CHECK(parts < INT64_C(1) << 35);
    product = wide_mul(principal_minor, (int64_t)rate_bp) * (wide)(uint64_t)parts;
    if (!wide_div(product, TL_EXACT_DEN, &out->whole))
        return TL_ERR_RANGE;
    out->part = wide_mod(product, TL_EXACT_DEN);
    return TL_OK;
}

enum tl_status tl_exact_add(struct tl_exact *out, struct tl_exact a, struct tl_exact b)
{
    int64_t part = a.part + b.part;
    int64_t whole;

    *out = (struct tl_exact){0, 0};
    if (!sum_fits(a.whole, b.whole, &whole) ||
        !sum_fits(whole, part >= TL_EXACT_DEN ? 1 : 0, &whole))
        return TL_ERR_RANGE;
    *out = (struct tl_exact){whole, part >= TL_EXACT_DEN ? part - TL_EXACT_DEN : part};
    return TL_OK;
}

/* Reasons about conditions.  Each is a sum of features that must lie in a span, or beside a point.
 */
#include "conditions.h"

#include "tl/basics.h"

/* Sums count in ten-thousandths, as the contract's do, so that shares are exact. */
__extension__ typedef __int128 wide;
enum { WHOLE = 10000 };
#define FAR ((wide)1 << 100)

struct span {
    wide least;
    wide most;
};

struct condition {
    int32_t weight[TL_FEATURE_COUNT]; /* the first that is not 0 is positive */
    uint32_t terms;
    struct span span;
    bool excludes; /* the sum must not be span.least */
};

void tl_feature_ranges_init(struct tl_feature_ranges *out, const struct tl_rule *rule)
{
    static const struct {
        enum tl_feature feature;
        struct tl_feature_range range;
    } special[] = {{TL_FEATURE_NONE, {0, 0}},
                   {TL_FEATURE_ADJUSTED, {INT64_MIN, INT64_MAX}},
                   {TL_FEATURE_SCORE, {INT64_MIN, INT64_MAX}},
                   {TL_FEATURE_DAYS_PAST_DUE, {0, INT64_MAX}},
                   {TL_FEATURE_ARM, {0, 99}},
                   {TL_FEATURE_RESPONSE, {0, 2}},
                   {TL_FEATURE_RISK, {0, 3}},
                   {TL_FEATURE_BAND, {0, UINT8_MAX}},
                   {TL_FEATURE_DEBT_CLASS, {0, TL_DEBT_PUBLIC}}};
    struct tl_feature_range *stage = &out->of[TL_FEATURE_STAGE];

    for (uint32_t i = 0; i < TL_FEATURE_COUNT; i++) {
        const enum tl_feature_kind kind = tl_feature_kind((enum tl_feature)i);

        out->of[i].least = kind == TL_FEATURE_IS_DATE || kind == TL_FEATURE_IS_DAYS ? INT32_MIN : 0;
        out->of[i].most = kind == TL_FEATURE_IS_FLAG ? 1 : INT64_MAX;
    }
    for (size_t i = 0; i < TL_COUNT(special); i++)
        out->of[special[i].feature] = special[i].range;
    *stage = (struct tl_feature_range){TL_STAGE_UNCOLLECTIBLE, 0};
    for (int32_t i = 0; i <= TL_STAGE_UNCOLLECTIBLE; i++)
        if ((rule->from_stages & tl_stage_bit((enum tl_stage)i)) != 0)
            *stage = (struct tl_feature_range){tl_lesser(stage->least, i), i};
}

static struct span span_of(enum tl_op op, wide value, wide step)
{
    return (struct span){op == TL_OP_LT || op == TL_OP_LE ? -FAR
                         : op == TL_OP_GT                 ? value + step
                                                          : value,
                         op == TL_OP_GT || op == TL_OP_GE ? FAR
                         : op == TL_OP_LT                 ? value - step
                                                          : value};
}

static void condition_read(struct condition *out, const struct tl_clause *clause)
{
    int32_t sign = 0;
    wide step = WHOLE;

    *out = (struct condition){.excludes = clause->op == TL_OP_NE};
    for (uint32_t i = 0; i < clause->left_count; i++)
        out->weight[clause->left[i]] += clause->share_bp[0][i] ? clause->share_bp[0][i] : WHOLE;
    for (uint32_t i = 0; i < clause->right_count; i++)
        out->weight[clause->right[i]] -= clause->share_bp[1][i] ? clause->share_bp[1][i] : WHOLE;
    for (uint32_t i = 0; i < TL_FEATURE_COUNT; i++) {
        if (out->weight[i] == 0)
            continue;
        if (out->terms++ == 0)
            sign = out->weight[i] > 0 ? 1 : -1;
        if (out->weight[i] % WHOLE != 0)
            step = 1;
        out->weight[i] *= sign;
    }
    out->span = span_of((enum tl_op)clause->op, (wide)clause->constant * WHOLE, step);
    if (sign < 0)
        out->span = (struct span){-out->span.most, -out->span.least};
}

static void narrow(struct span *span, const struct condition *by)
{
    if (by->excludes) {
        span->least += span->least == by->span.least;
        span->most -= span->most == by->span.least;
        return;
    }
    span->least = span->least > by->span.least ? span->least : by->span.least;
    span->most = span->most < by->span.most ? span->most : by->span.most;
}

/* What a sum can be while the rule's conditions hold.  It is empty if they cannot. */
static struct span span_under(const struct condition *sum, const struct tl_rule *rule,
                              const struct tl_feature_ranges *ranges)
{
    struct condition known[TL_CLAUSES_MAX];
    struct span all = {0, 0};

    for (uint32_t k = 0; k < rule->guard_count; k++)
        condition_read(&known[k], &rule->guard[k]);
    for (uint32_t i = 0; i < TL_FEATURE_COUNT; i++) {
        struct span one = {(wide)ranges->of[i].least * WHOLE, (wide)ranges->of[i].most * WHOLE};
        const wide weight = sum->weight[i];

        for (uint32_t k = 0; k < rule->guard_count && weight != 0; k++)
            if (known[k].terms == 1 && known[k].weight[i] == WHOLE && !known[k].excludes)
                narrow(&one, &known[k]);
        all.least += weight * ((weight > 0 ? one.least : one.most) / WHOLE);
        all.most += weight * ((weight > 0 ? one.most : one.least) / WHOLE);
    }
    for (uint32_t k = 0; k < rule->guard_count; k++)
        if (memcmp(known[k].weight, sum->weight, sizeof sum->weight) == 0)
            narrow(&all, &known[k]);
    return all;
}

const struct tl_clause *tl_conditions_clash(const struct tl_rule *rule,
                                            const struct tl_feature_ranges *ranges)
{
    for (uint32_t k = rule->guard_count; k-- > 0;) {
        struct condition condition;
        struct span span;

        condition_read(&condition, &rule->guard[k]);
        span = span_under(&condition, rule, ranges);
        if (span.least > span.most)
            return &rule->guard[k];
    }
    return NULL;
}

/* A comparison with a date is also false while that is not set, which no span shows. */
static bool reads_a_date(const struct condition *condition)
{
    for (uint32_t i = 0; i < TL_FEATURE_COUNT; i++)
        if (condition->weight[i] != 0 && tl_feature_kind((enum tl_feature)i) == TL_FEATURE_IS_DATE)
            return true;
    return false;
}

bool tl_conditions_imply(const struct tl_rule *rule, const struct tl_rule *other,
                         const struct tl_feature_ranges *ranges)
{
    for (uint32_t k = 0; k < other->guard_count; k++) {
        struct condition wanted;
        struct span span;

        condition_read(&wanted, &other->guard[k]);
        span = span_under(&wanted, rule, ranges);
        if (reads_a_date(&wanted) ||
            (wanted.excludes ? span.least <= wanted.span.least && wanted.span.least <= span.most
                             : span.least < wanted.span.least || span.most > wanted.span.most))
            return false;
    }
    return true;
}

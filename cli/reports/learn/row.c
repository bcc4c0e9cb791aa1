/* Computes the features. */
#include "private.h"

#include "numbers.h"

#include <math.h>

/* Some debts stray from every past payment.  Theirs is the aging table's hazard, up to this one. */
#define STRAY_SHARE  0.02
#define STRAY_HAZARD 0.02
/* Everyone's payments count as this many of the customer's own. */
#define CROWD_WEIGHT 0.6
/* The values of bins. */
#define TIMING_VALUE 0.4
#define TRAIT_VALUE  0.3
#define DETAIL_VALUE 0.2

static const int32_t day_edges[] = {-60, -45, -30, -21, -14, -10, -7,  -5,  -4, -3, -2,
                                    -1,  0,   1,   2,   3,   4,   5,   6,   8,  11, 15,
                                    22,  31,  46,  61,  91,  121, 181, 366, 731};
static const int32_t coarse_edges[] = {-14, -7, -3, -1, 2, 4, 8, 15, 31};
static const int32_t phase_edges[] = {-7, 0, 8, 31};
static const int32_t age_edges[] = {1, 3, 5, 8, 11, 15, 22, 28, 33, 46, 61, 91};
static const int32_t scatter_edges[] = {1, 2, 4, 8, 16};
static const int32_t payment_edges[] = {1, 2, 4, 10, 20};
static const int32_t term_edges[] = {1, 8, 13, 18, 26, 36, 50, 75};
static const int32_t percent_edges[] = {1, 10, 25, 50, 75, 95};
static const int32_t promise_edges[] = {-7, -2, 0, 1, 3, 8, 31};
static const int32_t part_edges[] = {7, 14, 27, 33, 61, 121};

#define COARSE_BINS ((uint32_t)TL_LENGTH_OF(coarse_edges) + 1)
#define PHASE_BINS  ((uint32_t)TL_LENGTH_OF(phase_edges) + 1)

uint32_t tl_days_bin(int32_t days)
{
    return TL_BIN_OF(days, day_edges);
}

static void set(struct tl_learn_feature_row *row, enum tl_learn_feature feature, uint32_t bin,
                double value)
{
    row->bin[feature] = bin;
    row->value[feature] = value;
}

/* Weights of payments on a day, and on or after it. */
struct chance {
    double on;
    double from;
};

/* Relative to a typical hazard, so that the constant has little to make up for. */
static double log_odds(struct chance base, double on, double from)
{
    return log((base.on + on) / (base.from + from - base.on - on)) + TL_CONSTANT_VALUE;
}

static void set_numbers(const struct tl_situation *s, double aging, int32_t day,
                        struct tl_learn_feature_row *row)
{
    const struct tl_crowd *crowd = s->crowd;
    const int32_t at = day - s->first;
    const int32_t late = tl_crowd_late_place(day - s->state.due);
    const int32_t age = tl_crowd_age_place(day - s->debt->issued);
    const double strays = STRAY_SHARE + crowd->summary.unpaid / (1 - crowd->summary.unpaid);
    const double hazard = fmin(aging, STRAY_HAZARD);
    const struct chance stray = {strays * hazard, strays};
    const double own = s->evidence * STRAY_SHARE;
    const struct chance base = {CROWD_WEIGHT * (crowd->by_late.on[late] + stray.on) + own * hazard,
                                CROWD_WEIGHT * (crowd->by_late.from[late] + stray.from) + own};

    set(row, TL_LEARN_FEATURE_CONSTANT, 0, TL_CONSTANT_VALUE);
    set(row, TL_LEARN_FEATURE_SHARP, 0,
        log_odds(base, 0.7 * s->sharp.on[at] + 0.3 * s->smooth.on[at],
                 0.7 * s->sharp.from[at] + 0.3 * s->smooth.from[at]));
    set(row, TL_LEARN_FEATURE_SMOOTH, 0, log_odds(base, s->smooth.on[at], s->smooth.from[at]));
    set(row, TL_LEARN_FEATURE_BUMP, 0, log_odds(base, s->bump.on[at], s->bump.from[at]));
    set(row, TL_LEARN_FEATURE_CROWD_LATE, 0,
        log_odds(stray, crowd->by_late.on[late], crowd->by_late.from[late]));
    set(row, TL_LEARN_FEATURE_CROWD_AGE, 0,
        log_odds(stray, crowd->by_age.on[age], crowd->by_age.from[age]));
    set(row, TL_LEARN_FEATURE_AGING, 0, log_odds((struct chance){0}, aging, 1));
    set(row, TL_LEARN_FEATURE_WEEKLY_RUN, 0, s->weekday[tl_weekday_of(day)]);
    set(row, TL_LEARN_FEATURE_MONTHLY_RUN, 0, s->month_day[tl_month_day_of(day)]);
}

static uint32_t share_bin(uint32_t part, uint32_t all)
{
    return all == 0 ? 0 : 1 + TL_BIN_OF((int32_t)(100 * part / all), percent_edges);
}

/* A trait may matter before the due day and not after it, so most have a bin for each phase. */
static void set_bins(const struct tl_situation *s, int32_t day, struct tl_learn_feature_row *row)
{
    const struct tl_habits *habits = &s->habits;
    const uint32_t coarse = TL_BIN_OF(day - s->likely, coarse_edges);
    const uint32_t phase = TL_BIN_OF(day - s->state.due, phase_edges);
    const int32_t digits = ilogb(fmax((double)s->debt->amount_minor, 1));
    const int32_t size = tl_between((int32_t)lround(s->size), -3, 3) + 3;

    set(row, TL_LEARN_FEATURE_PAST_DUE, tl_days_bin(day - s->state.due), TIMING_VALUE);
    set(row, TL_LEARN_FEATURE_PAST_LIKELY, tl_days_bin(day - s->likely), TIMING_VALUE);
    set(row, TL_LEARN_FEATURE_SCATTER,
        TL_BIN_OF((int32_t)s->scatter, scatter_edges) * COARSE_BINS + coarse, TRAIT_VALUE);
    set(row, TL_LEARN_FEATURE_PAYMENTS,
        TL_BIN_OF((int32_t)habits->payments, payment_edges) * COARSE_BINS + coarse, TRAIT_VALUE);
    set(row, TL_LEARN_FEATURE_AGE, TL_BIN_OF(day - s->debt->issued, age_edges), TIMING_VALUE);
    set(row, TL_LEARN_FEATURE_TERMS,
        TL_BIN_OF(s->debt->due - s->debt->issued, term_edges) * PHASE_BINS + phase, TRAIT_VALUE);
    set(row, TL_LEARN_FEATURE_WEEKDAY, (uint32_t)tl_weekday_of(day), TRAIT_VALUE);
    set(row, TL_LEARN_FEATURE_MONTH_DAY, (uint32_t)tl_month_day_of(day), DETAIL_VALUE);
    set(row, TL_LEARN_FEATURE_AMOUNT, (uint32_t)digits, DETAIL_VALUE);
    set(row, TL_LEARN_FEATURE_SIZE, (uint32_t)size, DETAIL_VALUE);
    set(row, TL_LEARN_FEATURE_LATE_SHARE,
        share_bin(habits->late, habits->matured) * PHASE_BINS + phase, TRAIT_VALUE);
    set(row, TL_LEARN_FEATURE_OVERDUE,
        share_bin(habits->overdue, habits->matured) * PHASE_BINS + phase, TIMING_VALUE);
}

static void set_facts(const struct tl_debt_state *state, int32_t day,
                      struct tl_learn_feature_row *row)
{
    set(row, TL_LEARN_FEATURE_PROMISE, 0, 0);
    set(row, TL_LEARN_FEATURE_PART_PAID, 0, 0);
    if (state->promised != TL_LEARN_NEVER)
        set(row, TL_LEARN_FEATURE_PROMISE, TL_BIN_OF(day - state->promised, promise_edges), 1);
    if (state->part_paid != TL_LEARN_NEVER)
        set(row, TL_LEARN_FEATURE_PART_PAID, TL_BIN_OF(day - state->part_paid, part_edges), 1);
    set(row, TL_LEARN_FEATURE_PLAN, 0, state->plan);
    set(row, TL_LEARN_FEATURE_DISPUTE, 0, state->disputed);
}

void tl_learn_feature_row_make(const struct tl_situation *situation, const double *aging,
                               int32_t day, struct tl_learn_feature_row *out)
{
    set_numbers(situation, aging[tl_days_bin(day - situation->state.due)], day, out);
    set_bins(situation, day, out);
    set_facts(&situation->state, day, out);
}

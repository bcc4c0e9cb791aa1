/* From daily hazards to days and chances. */
#include "private.h"

#include "numbers.h"

#include <math.h>

/* Below this chance of being unpaid, later days change no figure. */
#define NEGLIGIBLE 1e-5
/* The part of the model's risk, in log odds, that comes straight from the customer's record. */
#define RECORD_SHARE 0.6
/* In that record, the aging table and each overdue debt count as this many payments. */
#define AGING_WEIGHT   0.6
#define OVERDUE_WEIGHT 0.3
/* With fewer payments, a customer has no range of its own. */
#define RANGE_PAYMENTS_MIN 5

/* A customer without payments has no median, and is taken to be like everyone. */
static enum tl_learn_method method_for(enum tl_learn_method method,
                                       const struct tl_situation *situation)
{
    return method == TL_BY_MEDIAN && situation->habits.recents == 0 ? TL_BY_AGING : method;
}

static double hazard_on(const struct tl_learn_fit *fit, enum tl_learn_method method,
                        const struct tl_situation *situation, int32_t day)
{
    struct tl_learn_feature_row row;
    double odds = 0;

    if (method != TL_BY_MODEL)
        return fit->table[method][tl_baseline_bin(method, situation, day)];
    tl_learn_feature_row_make(situation, fit->table[TL_BY_AGING], day, &row);
    for (size_t f = 0; f < TL_LEARN_FEATURES; f++)
        odds += fit->weight[f][row.bin[f]] * row.value[f];
    return 1 / (1 + exp(-odds));
}

/* Of a customer who has stopped paying, no debt is likelier to be paid than one as old as the first
 * that it missed.  Few histories have enough such customers to teach that. */
static double hazard_limit(const struct tl_learn_fit *fit, const struct tl_situation *s,
                           int32_t day)
{
    if (!tl_situation_stopped(s))
        return 1;
    return fit->table[TL_BY_AGING][tl_days_bin(day - s->habits.stopped)];
}

void tl_curve_make(const struct tl_learn_fit *fit, enum tl_learn_method method,
                   const struct tl_situation *situation, struct tl_curve *out)
{
    int32_t i = 0;

    method = method_for(method, situation);
    out->first = situation->first;
    out->unpaid[0] = 1;
    for (; i < situation->length && out->unpaid[i] > NEGLIGIBLE; i++)
        out->unpaid[i + 1] =
            out->unpaid[i] * (1 - fmin(hazard_on(fit, method, situation, out->first + i),
                                       hazard_limit(fit, situation, out->first + i)));
    out->length = i;
}

double tl_curve_unpaid(const struct tl_curve *curve, int32_t day)
{
    return curve->unpaid[tl_between(day - curve->first, 0, curve->length)];
}

/* The day by which that share of the curve's payments has come. */
static int32_t quantile_of(const struct tl_curve *curve, double share)
{
    const double unpaid = 1 - share * (1 - curve->unpaid[curve->length]);
    int32_t i = 0;

    while (i + 1 < curve->length && curve->unpaid[i + 1] > unpaid)
        i++;
    return tl_valid_day(curve->first + i);
}

static int32_t late_day(const struct tl_situation *s)
{
    return s->state.due + TL_LEARN_LATE_DAYS + 1;
}

static double curve_risk(const struct tl_learn_fit *fit, enum tl_learn_method method,
                         const struct tl_situation *s)
{
    struct tl_curve curve;

    tl_curve_make(fit, method, s, &curve);
    return tl_curve_unpaid(&curve, late_day(s));
}

/* Of the customer's debts that stayed open as long as this one, the share that went on to be late.
 */
static double record_risk(const struct tl_learn_fit *fit, const struct tl_situation *s)
{
    const int32_t at = tl_between(late_day(s) - s->first, 0, s->length - 1);
    const double overdue = OVERDUE_WEIGHT * s->habits.overdue;
    const double late = (s->smooth.from[at] + s->bump.from[at]) / 2 + overdue;
    const double all = (s->smooth.from[0] + s->bump.from[0]) / 2 + overdue;

    return (late + AGING_WEIGHT * curve_risk(fit, TL_BY_AGING, s)) / (all + AGING_WEIGHT);
}

/* The model's curve for the same debt, had nothing happened to it. */
static double plain_risk(const struct tl_learn_fit *fit, const struct tl_situation *s)
{
    struct tl_situation plain = *s;

    plain.state.promised = plain.state.part_paid = TL_LEARN_NEVER;
    plain.state.plan = plain.state.disputed = false;
    return curve_risk(fit, TL_BY_MODEL, &plain);
}

static bool has_facts(const struct tl_debt_state *state)
{
    return state->promised != TL_LEARN_NEVER || state->part_paid != TL_LEARN_NEVER || state->plan ||
           state->disputed;
}

static double log_odds(double chance)
{
    chance = fmax(NEGLIGIBLE, fmin(chance, 1 - NEGLIGIBLE));
    return log(chance / (1 - chance));
}

/* A curve's risk is the product of weeks of hazards, so their small errors add up.  The record's
 * errors are others, and the two together rank debts better than either.  The record knows nothing
 * of promises, plans, disputes and part payments, so those keep their whole effect. */
static double steadied_risk(const struct tl_learn_fit *fit, const struct tl_situation *s,
                            double risk)
{
    const double plain = has_facts(&s->state) ? plain_risk(fit, s) : risk;
    const double shift = RECORD_SHARE * (log_odds(record_risk(fit, s)) - log_odds(plain));

    return 1 / (1 + exp(-log_odds(risk) - shift));
}

/* The table's range is everyone's, which is too narrow for a customer who pays erratically. */
static void widen_to_record(const struct tl_situation *s, struct tl_learn_outlook *out)
{
    const struct tl_habits *habits = &s->habits;
    const uint32_t outer = habits->recents / 10;

    if (habits->recents < RANGE_PAYMENTS_MIN)
        return;
    out->earliest =
        tl_earlier(out->earliest, tl_later(s->day, s->state.due + habits->recent[outer]));
    out->latest = tl_later(
        out->latest, tl_valid_day(s->state.due + habits->recent[habits->recents - 1 - outer]));
}

void tl_curve_outlook(const struct tl_learn_fit *fit, enum tl_learn_method method,
                      const struct tl_situation *s, struct tl_learn_outlook *out)
{
    struct tl_curve curve;

    tl_curve_make(fit, method, s, &curve);
    *out = (struct tl_learn_outlook){
        .unlikely =
            tl_curve_unpaid(&curve, tl_later(s->day, s->state.due) + 7 * TL_LEARN_WEEKS) > 0.5,
        .expected = quantile_of(&curve, 0.5),
        .earliest = quantile_of(&curve, 0.1),
        .latest = quantile_of(&curve, 0.9),
        .risk = tl_curve_unpaid(&curve, late_day(s)),
        .unpaid = tl_curve_unpaid(&curve, s->day + TL_LEARN_UNPAID_DAYS),
        .balance_minor = s->state.balance_minor};
    if (tl_situation_stopped(s))
        return;
    if (method == TL_BY_MEDIAN && !s->changed)
        widen_to_record(s, out);
    if (method == TL_BY_MODEL && s->day < late_day(s))
        out->risk = steadied_risk(fit, s, out->risk);
    /* Once the customer's usual day has passed, only the table can say more. */
    if (method_for(method, s) == TL_BY_MEDIAN && s->state.due + s->usual >= s->day) {
        out->expected = tl_valid_day(s->state.due + s->usual);
        out->earliest = tl_earlier(out->earliest, out->expected);
        out->latest = tl_later(out->latest, out->expected);
    }
}

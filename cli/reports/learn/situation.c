/* Projects a customer's past payments onto one debt. */
#include "private.h"

#include "numbers.h"

#include <math.h>

static constexpr int PAY_DAYS_MAX = 30; /* that show a weekly or monthly payment run */

int32_t tl_horizon_of(int32_t day, int32_t due)
{
    return tl_later(day, due) + TL_HORIZON_DAYS;
}

void tl_situation_read(const struct tl_vantage *at, const struct tl_crowd *crowd, int32_t days,
                       struct tl_situation *out)
{
    int32_t end;

    out->debt = at->debt;
    out->crowd = crowd;
    out->day = at->day;
    out->changed = false;
    out->state = tl_debt_state_on(at->history, at->debt, at->day);
    end = tl_horizon_of(at->day, out->state.due);
    out->first = tl_later(at->day, end - TL_CURVE_DAYS);
    out->length = tl_between(days - (out->first - at->day), 0, end - out->first);
    tl_habits_read(at, &out->habits);
    out->usual = out->habits.recents > 0 ? tl_median_of(out->habits.recent, out->habits.recents)
                                         : crowd->usual;
}

bool tl_situation_stopped(const struct tl_situation *s)
{
    return s->habits.stopped != TL_LEARN_NEVER && !s->state.plan &&
           s->state.part_paid == TL_LEARN_NEVER &&
           (s->state.promised == TL_LEARN_NEVER || s->state.promised < s->day);
}

/* A day that a past payment points to. */
struct hint {
    int32_t day;
    double weight;
};

TL_ORDER(by_day, struct hint, TL_ASC(day), TL_ASC(weight));

static double log_amount(const struct tl_past_debt *debt)
{
    return log2(fmax((double)debt->amount_minor, 1));
}

/* A payment counts for more if it is recent, and if its debt resembles this one.  Debts that were
 * paid together count for less than as many separate payments. */
static void weigh(struct tl_situation *s, double *weight)
{
    const struct tl_habits *habits = &s->habits;
    const double amount = log_amount(s->debt);
    double recency = 1;
    uint32_t end;

    s->size = 0;
    s->evidence = 0;
    for (uint32_t first = 0; first < habits->payments; first = end) {
        for (end = first; end < habits->payments &&
                          habits->payment[end]->known == habits->payment[first]->known;)
            end++;
        for (uint32_t i = first; i < end; i++) {
            const struct tl_past_debt *past = habits->payment[i];
            int32_t terms = abs((past->due - past->issued) - (s->debt->due - s->debt->issued));
            double larger = past->currency == s->debt->currency ? amount - log_amount(past) : 0;

            weight[i] = recency / sqrt(end - first) * (0.2 + 0.8 / (1 + terms / 2.0)) /
                        (1 + 0.3 * fabs(larger)) / (1 + (s->day - past->closed) / 300.0);
            if (tl_weekday_of(past->issued) == tl_weekday_of(s->debt->issued))
                weight[i] *= 1.3;
            s->size += larger / habits->payments;
            s->evidence += weight[i];
        }
        recency *= 0.97;
    }
}

/* Sorts the hints, and gives their weighted median and the weighted sum of distances from it. */
static int32_t center_of(struct hint *hint, uint32_t count, double total, double *distance)
{
    uint32_t middle = 0;

    TL_SORT(hint, count, by_day);
    for (double below = hint[0].weight; below < total / 2 && middle + 1 < count;)
        below += hint[++middle].weight;
    *distance = 0;
    for (uint32_t i = 0; i < count; i++)
        *distance += hint[i].weight * fmin(abs(hint[i].day - hint[middle].day), 60);
    return hint[middle].day;
}

/* Moves a median toward the mean of the days near it, which is steadier with few payments. */
static int32_t steadied(const struct tl_situation *s, const struct hint *hint, int32_t median)
{
    const double reach = 1.5 * s->scatter;
    double shift = 0;

    for (uint32_t i = 0; i < s->habits.payments; i++)
        shift += hint[i].weight * fmax(-reach, fmin(hint[i].day - median, reach));
    return median + (int32_t)lround(shift / s->evidence);
}

/* Some customers count from the due day and others from the invoice's date.  The count that has
 * been steadier gets the larger share. */
static void project(struct tl_situation *s, struct tl_pay_days *days)
{
    const uint32_t count = s->habits.payments;
    double weight[TL_HABIT_PAYMENTS];
    struct hint by_due[TL_HABIT_PAYMENTS];
    struct hint by_issue[TL_HABIT_PAYMENTS];
    double due_distance;
    double issue_distance;
    double share;
    int32_t from_due;
    int32_t from_issue;

    weigh(s, weight);
    s->likely = s->state.due + s->usual;
    s->scatter = s->crowd->scatter;
    if (count == 0)
        return;
    for (uint32_t i = 0; i < count; i++) {
        const struct tl_past_debt *past = s->habits.payment[i];

        by_due[i] = (struct hint){s->state.due + past->late, weight[i]};
        by_issue[i] = (struct hint){s->debt->issued + past->closed - past->issued, weight[i]};
    }
    from_due = center_of(by_due, count, s->evidence, &due_distance);
    from_issue = center_of(by_issue, count, s->evidence, &issue_distance);
    share = s->state.due != s->debt->due
                ? 1
                : 1 / (1 + pow((due_distance + 1) / (issue_distance + 1.2), 6));
    for (uint32_t i = 0; i < count; i++) {
        tl_pay_days_add(days, by_due[i].day - s->first, share * by_due[i].weight);
        tl_pay_days_add(days, by_issue[i].day - s->first, (1 - share) * by_issue[i].weight);
    }
    s->scatter =
        (fmin(due_distance, issue_distance) + 1.5 * s->crowd->scatter) / (s->evidence + 1.5);
    s->likely = share >= 0.5 ? steadied(s, by_due, from_due) : steadied(s, by_issue, from_issue);
}

/* A week or a month, in which a customer may have a payment run. */
struct cycle {
    int32_t length;
    int32_t (*place_of)(int32_t day);
    const double *usual; /* the share of each place without a run; NULL: all alike */
    double blur;         /* the share that slips to each of the two places before and after */
};

static double usual_share(const struct cycle *cycle, int32_t place)
{
    return cycle->usual != NULL ? cycle->usual[place] : 1.0 / cycle->length;
}

static void count_place(const struct cycle *cycle, int32_t place, double *count)
{
    for (int32_t slip = -2; slip <= 2; slip++)
        count[(place + slip + cycle->length) % cycle->length] +=
            slip == 0 ? 1 - 4 * cycle->blur : cycle->blur;
}

/* Averages three beliefs (a strict run, a loose one, none), each by how well it foretold the
 * customer's pay days.  So chance clusters count for little, and a true run shows after a few. */
static void find_run(const struct tl_habits *habits, const struct cycle *cycle, double *out)
{
    static const double doubt[] = {0.7, 6, 300};
    double belief[] = {0.15, 0.25, 0.6};
    double count[31] = {0};
    double seen = 0;

    for (uint32_t i = 0; i < habits->payments && seen < PAY_DAYS_MAX; i++) {
        int32_t place = cycle->place_of(habits->payment[i]->closed);

        if (i > 0 && habits->payment[i]->closed == habits->payment[i - 1]->closed)
            continue;
        for (size_t k = 0; k < TL_LENGTH_OF(doubt); k++)
            belief[k] *= (count[place] + doubt[k] * usual_share(cycle, place)) / (seen + doubt[k]);
        count_place(cycle, place, count);
        seen++;
    }
    for (int32_t place = 0; place < cycle->length; place++) {
        double share = 0;

        for (size_t k = 0; k < TL_LENGTH_OF(doubt); k++)
            share += belief[k] * (count[place] + doubt[k] * usual_share(cycle, place)) /
                     (seen + doubt[k]);
        out[place] = log(0.02 + share / (belief[0] + belief[1] + belief[2]) * cycle->length);
    }
}

void tl_situation_study(struct tl_situation *s)
{
    const struct cycle week = {7, tl_weekday_of, s->crowd->summary.weekday, 0};
    const struct cycle month = {31, tl_month_day_of, NULL, 0.09};
    struct tl_pay_days days;

    tl_pay_days_init(&days, s->length);
    project(s, &days);
    tl_spread_make(&days, 0.5, &s->sharp);
    tl_spread_make(&days, 0.7 + 0.5 * s->scatter, &s->smooth);
    tl_pay_days_init(&days, s->length);
    tl_pay_days_add(&days, s->likely - s->first, s->evidence);
    tl_spread_make(&days, 0.5 + s->scatter, &s->bump);
    find_run(&s->habits, &week, s->weekday);
    find_run(&s->habits, &month, s->month_day);
}

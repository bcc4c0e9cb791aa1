/* Fits on episodes.  An episode follows a debt from one day, with what was known on that day, as a
 * prediction does.  One begins when the debt is recorded, when its curve ends, and after a fact. */
#include "private.h"

#include "base/mem.h"
#include "numbers.h"

#include <math.h>

static constexpr int WINDOW_DAYS = 728;
static constexpr int SHORT_WINDOW_DAYS = 364; /* if it has enough debts */
static constexpr int DEBTS_MAX = 10000;       /* more are sampled */
static constexpr int FACT_EPISODES_MAX = 4;   /* for each debt */
static constexpr int UNPAID_ROWS_MAX = 80000;
static constexpr int UNPAID_ROWS_PER_PAID = 10;
static constexpr int PAID_MIN = 30;
static constexpr int BELIEF_PAYMENTS = 150;
static constexpr int PRIOR_DAYS = 20; /* of a table's starting guess */

struct episode {
    size_t order; /* in which it was chosen */
    uint32_t debt;
    int32_t day;
    int32_t end; /* the first day that it does not observe */
    bool paid;   /* on the day before `end` */
};

struct fit {
    const struct tl_learn_history *history;
    int32_t cutoff;
    int32_t since;
    struct episode *episode;
    size_t episodes;
    size_t episodes_cap;
    double keep; /* the share of unpaid days that become rows; 0: no model */
    struct tl_solver solver;
    double days[TL_BY_MODEL][TL_LEARN_FEATURE_BINS];
    double paid[TL_BY_MODEL][TL_LEARN_FEATURE_BINS];
    double part_days[TL_PART_KINDS];
    double part_paid[TL_PART_KINDS];
    struct tl_crowd crowd;
    struct tl_situation situation;
};

uint32_t tl_baseline_bin(enum tl_learn_method baseline, const struct tl_situation *situation,
                         int32_t day)
{
    return tl_days_bin(day - situation->state.due -
                       (baseline == TL_BY_MEDIAN ? situation->usual : 0));
}

enum tl_part_kind tl_part_kind_of(const struct tl_debt_state *state)
{
    if (state->plan)
        return TL_PART_PLAN;
    return state->part_paid != TL_LEARN_NEVER ? TL_PART_BEFORE : TL_PART_NONE;
}

/* A debt that ended unpaid was not observed on its last day. */
static int32_t observed_until(const struct tl_past_debt *debt, int32_t cutoff)
{
    return debt->known < cutoff ? debt->closed + debt->paid : cutoff;
}

/* Returns the day on which its curve ends. */
static int32_t add_episode(struct fit *f, uint32_t index, int32_t day)
{
    const struct tl_past_debt *debt = &f->history->debt[index];
    const int32_t horizon = tl_horizon_of(day, tl_debt_state_on(f->history, debt, day).due);
    const int32_t until = observed_until(debt, f->cutoff);

    if (day < until) {
        f->episode = tl_mem_grow(f->episode, &f->episodes_cap, f->episodes + 1, sizeof *f->episode);
        f->episode[f->episodes] =
            (struct episode){f->episodes, index, day, tl_earlier(horizon, until),
                             debt->paid && debt->known < f->cutoff && until <= horizon};
        f->episodes++;
    }
    return horizon;
}

static void add_episodes(struct fit *f, uint32_t index)
{
    const struct tl_past_debt *debt = &f->history->debt[index];
    const struct tl_learn_fact *fact = &f->history->fact[debt->first_fact];
    int32_t last = tl_later(debt->start, f->since);
    uint32_t added = 0;

    for (int32_t day = last; day < observed_until(debt, f->cutoff);)
        day = add_episode(f, index, day);
    for (uint32_t i = 0; i < debt->facts && added < FACT_EPISODES_MAX; i++)
        if (fact[i].recorded >= last && fact[i].kind != TL_LEARN_ADJUSTMENT) {
            last = fact[i].recorded + 1;
            (void)add_episode(f, index, last);
            added++;
        }
}

static bool in_window(const struct fit *f, size_t place, int32_t since)
{
    const struct tl_past_debt *debt = &f->history->debt[f->history->training.item[place].debt];

    return debt->amount_minor >= 0 &&
           observed_until(debt, f->cutoff) > tl_later(debt->start, since);
}

static size_t count_window(const struct fit *f, size_t end, int32_t since)
{
    size_t count = 0;

    for (size_t i = 0; i < end; i++)
        count += in_window(f, i, since);
    return count;
}

TL_ORDER(by_day, struct episode, TL_ASC(day), TL_ASC(order));

static void choose_episodes(struct fit *f)
{
    const size_t end = tl_debt_list_before(&f->history->training, 0, f->cutoff);
    size_t count = count_window(f, end, f->cutoff - SHORT_WINDOW_DAYS);

    f->since = f->cutoff - SHORT_WINDOW_DAYS;
    if (count < DEBTS_MAX / 2) {
        f->since = f->cutoff - WINDOW_DAYS;
        count = count_window(f, end, f->since);
    }
    for (size_t i = 0; i < end; i++)
        if (in_window(f, i, f->since) && tl_draw(i, 0) * (double)count < DEBTS_MAX)
            add_episodes(f, f->history->training.item[i].debt);
    TL_SORT(f->episode, f->episodes, by_day);
}

static double share_to_keep(const struct fit *f)
{
    double paid = 0;
    double days = 0;

    for (size_t i = 0; i < f->episodes; i++) {
        paid += f->episode[i].paid;
        days += f->episode[i].end - f->episode[i].day;
    }
    if (paid < PAID_MIN)
        return 0;
    return fmin(1, fmin(UNPAID_ROWS_MAX, UNPAID_ROWS_PER_PAID * paid) / days);
}

static void count_part_payments(struct fit *f, const struct episode *episode)
{
    const struct tl_situation *s = &f->situation;
    const struct tl_learn_fact *fact = &f->history->fact[s->debt->first_fact];
    const enum tl_part_kind kind = tl_part_kind_of(&s->state);
    double left = 1;

    f->part_days[kind] += episode->end - episode->day;
    for (uint32_t i = 0; i < s->debt->facts && fact[i].recorded < episode->end; i++) {
        double share;

        if (fact[i].kind != TL_LEARN_PART_PAYMENT || fact[i].recorded < episode->day ||
            fact[i].amount_minor <= 0)
            continue;
        share = fmin(left, (double)fact[i].amount_minor / fmax((double)s->state.balance_minor, 1));
        left -= share;
        f->part_paid[kind] += share;
        f->part_days[kind] -= share * (episode->end - 1 - fact[i].recorded);
    }
}

static void count_day(struct fit *f, int32_t day, bool paid)
{
    for (enum tl_learn_method baseline = TL_BY_MEDIAN; baseline < TL_BY_MODEL; baseline++) {
        uint32_t bin = tl_baseline_bin(baseline, &f->situation, day);

        if (baseline == TL_BY_MEDIAN && f->situation.habits.recents == 0)
            continue;
        f->days[baseline][bin]++;
        f->paid[baseline][bin] += paid;
    }
}

/* Reads the situation of an episode.  They must come in order. */
static void begin_episode(struct fit *f, size_t place)
{
    const struct episode *episode = &f->episode[place];
    const struct tl_vantage at = {f->history, &f->history->debt[episode->debt], episode->day, true};
    const int32_t monday = episode->day - tl_weekday_of(episode->day);

    /* A prediction's crowd is as old as the week's training. */
    if (place == 0 || episode[-1].day < monday)
        tl_crowd_read(f->history, monday, &f->crowd);
    tl_situation_read(&at, &f->crowd, episode->end - episode->day, &f->situation);
}

static void count_episode(struct fit *f, const struct episode *episode)
{
    count_part_payments(f, episode);
    for (int32_t day = f->situation.first; day < episode->end; day++)
        count_day(f, day, episode->paid && day == episode->end - 1);
}

static void add_rows(struct fit *f, const struct episode *episode, const double *aging)
{
    struct tl_learn_feature_row row;

    tl_situation_study(&f->situation);
    for (int32_t day = f->situation.first; day < episode->end; day++) {
        bool paid = episode->paid && day == episode->end - 1;

        if (paid || tl_draw(episode->order, (uint64_t)day) < f->keep) {
            tl_learn_feature_row_make(&f->situation, aging, day, &row);
            tl_solver_add(&f->solver, &row, paid);
        }
    }
}

/* What a member without history gets: most pay on the due day or in the weeks after it. */
static double guessed_hazard(uint32_t bin)
{
    if (bin < tl_days_bin(0))
        return bin < tl_days_bin(-7) ? 0.003 : 0.03;
    if (bin == tl_days_bin(0))
        return 0.4;
    return bin <= tl_days_bin(14) ? 0.06 : bin <= tl_days_bin(90) ? 0.02 : 0.003;
}

static void make_tables(const struct fit *f, struct tl_learn_fit *out)
{
    for (size_t baseline = 0; baseline < TL_BY_MODEL; baseline++)
        for (uint32_t bin = 0; bin < TL_LEARN_FEATURE_BINS; bin++)
            out->table[baseline][bin] =
                (f->paid[baseline][bin] + PRIOR_DAYS * guessed_hazard(bin)) /
                (f->days[baseline][bin] + PRIOR_DAYS);
    for (size_t kind = 0; kind < TL_PART_KINDS; kind++)
        out->part_rate[kind] = f->part_paid[kind] / (f->part_days[kind] + PRIOR_DAYS);
}

/* LIBLINEAR pulls weights toward 0, which is a poor guess.  So few payments are also pulled toward
 * the plain belief that a customer will pay as before. */
static void temper(struct tl_learn_fit *fit, double payments)
{
    static const double belief[TL_LEARN_FEATURES] = {[TL_LEARN_FEATURE_CONSTANT] = -1,
                                                     [TL_LEARN_FEATURE_SMOOTH] = 0.4,
                                                     [TL_LEARN_FEATURE_BUMP] = 0.6,
                                                     [TL_LEARN_FEATURE_WEEKLY_RUN] = 0.8,
                                                     [TL_LEARN_FEATURE_MONTHLY_RUN] = 0.8};
    const double trust = payments / (payments + BELIEF_PAYMENTS);

    for (size_t feature = 0; feature < TL_LEARN_FEATURES; feature++) {
        for (size_t bin = 0; bin < TL_LEARN_FEATURE_BINS; bin++)
            fit->weight[feature][bin] *= trust;
        fit->weight[feature][0] += (1 - trust) * belief[feature];
        fit->mean[feature] *= trust;
    }
}

void tl_learn_fit_make(const struct tl_learn_history *history, int32_t cutoff,
                       struct tl_learn_fit *out)
{
    struct fit *f = tl_mem_new(1, sizeof *f);

    (void)memset(out, 0, sizeof *out);
    f->history = history;
    f->cutoff = cutoff;
    choose_episodes(f);
    for (size_t i = 0; i < f->episodes; i++) {
        begin_episode(f, i);
        count_episode(f, &f->episode[i]);
    }
    make_tables(f, out);
    f->keep = share_to_keep(f);
    for (size_t i = 0; f->keep > 0 && i < f->episodes; i++) {
        begin_episode(f, i);
        add_rows(f, &f->episode[i], out->table[TL_BY_AGING]);
    }
    tl_crowd_read(history, cutoff, &out->crowd);
    out->fitted = tl_solver_solve(&f->solver, out->weight, out->mean);
    /* Leaving out unpaid days raised all odds by one factor. */
    if (out->fitted) {
        out->weight[TL_LEARN_FEATURE_CONSTANT][0] += log(f->keep) / TL_CONSTANT_VALUE;
        temper(out, (double)f->solver.paid);
    }
    tl_solver_fini(&f->solver);
    tl_mem_free(f->episode);
    tl_mem_free(f);
}

/* private.h -- what only the files of reports/learn share. */
#ifndef TL_REPORTS_LEARN_PRIVATE_H
#define TL_REPORTS_LEARN_PRIVATE_H

#include "tl/learn.h"

#include <stdint.h>

/* ---- history.c ----
 * The debts and facts of a history, indexed for queries "as of" a day.
 *
 * Nothing recorded on or after a day moves anything recorded before it in these orders.  So samples
 * that go by position are the same whatever is recorded later. */

struct tl_past_debt {
    int64_t amount_minor;
    uint32_t customer;
    uint32_t currency;
    uint32_t first_fact;
    uint32_t facts;
    int32_t issued;
    int32_t due;
    int32_t start;  /* the first day observed */
    int32_t closed; /* TL_LEARN_NEVER while open, as is `known` */
    int32_t known;  /* when the closing was recorded; never before `start` */
    int32_t late;   /* of a closed debt: days after its last due day */
    bool paid;
    bool excluded;
    bool no_cash;
};

/* Debts by customer, then by a day.  A list of all customers has 0 as the customer. */
struct tl_debt_list {
    struct tl_debt_item {
        uint32_t customer;
        int32_t day;
        uint32_t debt;
    } * item;
    size_t count;
};

struct tl_learn_history {
    struct tl_past_debt *debt;
    size_t debts;
    struct tl_learn_fact *fact;   /* by debt, then by the day recorded */
    struct tl_debt_list matured;  /* each customer's, by the later of `due` and `start` */
    struct tl_debt_list payments; /* each customer's, by `known` */
    struct tl_debt_list training; /* all that may train, by `start` */
    struct tl_debt_list receipts; /* all payments that may train, by `known` */
};

/* The number of items that sort before the customer's items of that day. */
size_t tl_debt_list_before(const struct tl_debt_list *list, uint32_t customer, int32_t day);

/* A debt after the facts recorded before a day. */
struct tl_debt_state {
    int64_t balance_minor;
    int32_t due;
    int32_t promised;  /* TL_LEARN_NEVER: no promise */
    int32_t part_paid; /* the day of the last part payment, or TL_LEARN_NEVER */
    bool plan;
    bool disputed;
};
struct tl_debt_state tl_debt_state_on(const struct tl_learn_history *history,
                                      const struct tl_past_debt *debt, int32_t day);

/* Adds to `weeks` what the debt paid in the weeks from `day`, as recorded before `until`. */
void tl_debt_add_cash(const struct tl_learn_history *history, const struct tl_past_debt *debt,
                      int32_t day, int32_t until, int64_t weeks[TL_LEARN_WEEKS]);

/* spread.c: turns single pay days into a smooth chance for each day. */

enum {
    TL_CURVE_DAYS = 512, /* the longest curve */
    TL_SPREAD_MARGIN = 48,
};

/* Weights on the days 0 to length - 1, and on a margin at each side. */
struct tl_pay_days {
    double weight[TL_CURVE_DAYS + 2 * TL_SPREAD_MARGIN];
    double beyond; /* after the margin */
    int32_t length;
};

void tl_pay_days_init(struct tl_pay_days *days, int32_t length);
void tl_pay_days_add(struct tl_pay_days *days, int32_t day, double weight);

struct tl_spread {
    double on[TL_CURVE_DAYS];   /* the weight on each day */
    double from[TL_CURVE_DAYS]; /* on it and after it */
};

/* Smooths with a two-sided exponential kernel, whose scale is `width` days. */
void tl_spread_make(const struct tl_pay_days *days, double width, struct tl_spread *out);

/* ---- crowd.c ----
 * How all of a member's customers have paid lately.  It stands in for a new customer's
 * history, and follows changes that affect everyone. */

static constexpr int TL_CROWD_QUANTILES = 63;
#define TL_CROWD_UNPAID_MAX 0.99

/* What a model stores. */
struct tl_crowd_summary {
    double late[TL_CROWD_QUANTILES]; /* days from the due day to payment */
    double age[TL_CROWD_QUANTILES];  /* days from issue to payment */
    double weekday[7];               /* shares */
    double unpaid;                   /* the share of debts still open three months past due */
};

struct tl_crowd {
    struct tl_crowd_summary summary;
    int32_t usual;  /* the median lateness */
    double scatter; /* the typical distance from it */
    struct tl_spread by_late;
    struct tl_spread by_age;
};

void tl_crowd_read(const struct tl_learn_history *history, int32_t day, struct tl_crowd *out);
/* Fills in the rest from `summary`. */
void tl_crowd_derive(struct tl_crowd *crowd);

/* The places in `by_late` and `by_age`. */
int32_t tl_crowd_late_place(int32_t late_days);
int32_t tl_crowd_age_place(int32_t age_days);

/* habits.c: what is known on a day about how a debt's customer pays. */

enum {
    TL_RECENT_PAYMENTS = 20, /* that give the customer's median */
    TL_HABIT_PAYMENTS = 200, /* that are read at most */
};

/* A debt on a day. */
struct tl_vantage {
    const struct tl_learn_history *history;
    const struct tl_past_debt *debt;
    int32_t day;
    bool training; /* excluded debts do not exist */
};

struct tl_habits {
    const struct tl_past_debt *payment[TL_HABIT_PAYMENTS]; /* the newest first */
    uint32_t payments;
    int32_t recent[TL_RECENT_PAYMENTS]; /* the lateness of the newest, sorted */
    uint32_t recents;
    /* Of the customer's other debts that fell due lately: */
    uint32_t matured;
    uint32_t late;    /* paid late, or late and still open */
    uint32_t overdue; /* late and still open */
    /* If the customer has stopped paying, the first due day that it missed; else TL_LEARN_NEVER. */
    int32_t stopped;
};

void tl_habits_read(const struct tl_vantage *at, struct tl_habits *out);

/* True if each of the latest payments came at least a week sooner than the usual late one. */
bool tl_habits_improved(const struct tl_habits *habits, int32_t usual_days, int32_t *lately_days);

/* "usually pays 12 days late" */
void tl_habits_text(char out[TL_LEARN_TEXT_SIZE], int32_t usual_days, uint32_t payments);

/* ---- situation.c ----
 * Everything that a prediction for one debt may use, fixed on the day it is made. */

enum { TL_HORIZON_DAYS = 182 }; /* a curve ends this long after its day, or after a later due day */

struct tl_situation {
    const struct tl_past_debt *debt;
    const struct tl_crowd *crowd;
    struct tl_debt_state state;
    struct tl_habits habits;
    int32_t day;
    int32_t first; /* the curve's first day: `day`, unless the due day is very far away */
    int32_t length;
    int32_t usual; /* the customer's median lateness, or everyone's */
    bool changed;  /* its habits did, and `usual` is its latest lateness instead */

    /* Only the model needs the rest, which tl_situation_study fills in. */
    int32_t likely;  /* the weighted median of the days that past payments point to */
    double scatter;  /* their typical distance from it */
    double evidence; /* their weights */
    double size;     /* log2 of the amount over the customer's usual amount */
    /* Those days, from `first`: barely smoothed, well smoothed, and as one bump around `likely`. */
    struct tl_spread sharp;
    struct tl_spread smooth;
    struct tl_spread bump;
    double weekday[7]; /* the log of how much likelier a payment is than on an average day */
    double month_day[31];
};

#define TL_WHOLE_CURVE INT32_MAX

/* The curve ends at most `days` after the day.  The crowd is borrowed. */
void tl_situation_read(const struct tl_vantage *at, const struct tl_crowd *crowd, int32_t days,
                       struct tl_situation *out);
void tl_situation_study(struct tl_situation *situation);

/* Whether its customer has stopped paying, and nothing says that this debt will differ. */
bool tl_situation_stopped(const struct tl_situation *situation);

/* The first day after the longest curve. */
int32_t tl_horizon_of(int32_t day, int32_t due);

/* ---- row.c ----
 * The fixed list of features, for one debt on one day.
 *
 * Changing a feature changes what stored weights mean: raise the version in model_text.c. */

enum tl_learn_feature {
    /* Numbers, with one weight each. */
    TL_LEARN_FEATURE_CONSTANT,
    TL_LEARN_FEATURE_SHARP, /* these five are the log odds of payment by a spread of the situation
                             */
    TL_LEARN_FEATURE_SMOOTH,
    TL_LEARN_FEATURE_BUMP,
    TL_LEARN_FEATURE_CROWD_LATE,
    TL_LEARN_FEATURE_CROWD_AGE,
    TL_LEARN_FEATURE_AGING, /* the log odds by the aging table */
    TL_LEARN_FEATURE_WEEKLY_RUN,
    TL_LEARN_FEATURE_MONTHLY_RUN,
    /* Bins, with a weight for each. */
    TL_LEARN_FEATURE_PAST_DUE,
    TL_LEARN_FEATURE_PAST_LIKELY,
    TL_LEARN_FEATURE_SCATTER,
    TL_LEARN_FEATURE_PAYMENTS,
    TL_LEARN_FEATURE_AGE,
    TL_LEARN_FEATURE_TERMS,
    TL_LEARN_FEATURE_WEEKDAY,
    TL_LEARN_FEATURE_MONTH_DAY,
    TL_LEARN_FEATURE_AMOUNT,
    TL_LEARN_FEATURE_SIZE,
    TL_LEARN_FEATURE_LATE_SHARE,
    TL_LEARN_FEATURE_OVERDUE,
    TL_LEARN_FEATURE_PROMISE,
    TL_LEARN_FEATURE_PLAN,
    TL_LEARN_FEATURE_DISPUTE,
    TL_LEARN_FEATURE_PART_PAID,
    TL_LEARN_FEATURES,
};

static constexpr int TL_LEARN_FEATURE_BINS = 64; /* at most */
static constexpr int TL_CONSTANT_VALUE = 3;      /* minus the log odds of a typical day */

/* A feature adds `value` times the weight of its bin to the log odds.  Weights are penalized alike,
 * so a larger value lets a feature learn from fewer debts. */
struct tl_learn_feature_row {
    uint32_t bin[TL_LEARN_FEATURES];
    double value[TL_LEARN_FEATURES];
};

/* The situation must have been studied, and the day must be on its curve.  `aging` is the aging
 * table: the hazard in each tl_days_bin past due. */
void tl_learn_feature_row_make(const struct tl_situation *situation, const double *aging,
                               int32_t day, struct tl_learn_feature_row *out);

/* The bin of a number of days past a day, which is narrow near 0. */
uint32_t tl_days_bin(int32_t days);

/* fit.c: the baselines' tables and the model's weights, from the days before a cutoff. */

/* The first two are those of enum tl_learn_baseline. */
enum tl_learn_method { TL_BY_MEDIAN, TL_BY_AGING, TL_BY_MODEL, TL_METHODS };

/* Debts that tend to pay in part at different rates. */
enum tl_part_kind { TL_PART_NONE, TL_PART_BEFORE, TL_PART_PLAN, TL_PART_KINDS };

struct tl_learn_fit {
    struct tl_crowd crowd;
    double table[TL_BY_MODEL]
                [TL_LEARN_FEATURE_BINS]; /* each baseline's hazard, by tl_baseline_bin */
    double part_rate[TL_PART_KINDS];     /* the share of a balance paid in part each day */
    bool fitted;                         /* there was enough to fit the rest */
    double weight[TL_LEARN_FEATURES][TL_LEARN_FEATURE_BINS];
    double mean[TL_LEARN_FEATURES]; /* a feature's usual effect on the day of payment */
};

/* Its time is bounded, apart from a few passes over the debts.  `out` is large: use the heap. */
void tl_learn_fit_make(const struct tl_learn_history *history, int32_t cutoff,
                       struct tl_learn_fit *out);

uint32_t tl_baseline_bin(enum tl_learn_method baseline, const struct tl_situation *situation,
                         int32_t day);
enum tl_part_kind tl_part_kind_of(const struct tl_debt_state *state);

/* curve.c: a debt's chance of payment on each day, and the figures that follow from it. */

struct tl_curve {
    int32_t first;
    int32_t length;
    double unpaid[TL_CURVE_DAYS + 1]; /* the chance on the morning of each day from `first` */
};

/* TL_BY_MODEL needs a fitted model and a studied situation. */
void tl_curve_make(const struct tl_learn_fit *fit, enum tl_learn_method method,
                   const struct tl_situation *situation, struct tl_curve *out);

/* The chance of being unpaid on the morning of any day. */
double tl_curve_unpaid(const struct tl_curve *curve, int32_t day);

/* Fills in all but the reasons, from one method's whole curve. */
void tl_curve_outlook(const struct tl_learn_fit *fit, enum tl_learn_method method,
                      const struct tl_situation *situation, struct tl_learn_outlook *out);

/* cash.c: adds debts' curves into weeks, and sets ranges from past errors. */

enum {
    TL_CASH_DAYS = 7 * TL_LEARN_WEEKS,
    TL_CASH_TOTAL = TL_LEARN_WEEKS, /* the place of all weeks together */
};

/* In minor units.  The variance is that of independent debts. */
struct tl_cash_sum {
    double expected[TL_LEARN_WEEKS + 1];
    double variance[TL_LEARN_WEEKS + 1];
};

void tl_cash_add(struct tl_cash_sum *sum, const struct tl_learn_fit *fit,
                 const struct tl_situation *situation, const struct tl_curve *curve);

/* Errors have two parts: that of independent debts, and one that grows with the amount expected,
 * because customers pay many debts at once and change together. */
struct tl_cash_scale {
    double shared; /* the second part, as a share of the amount */
    double factor; /* from both to half an 80% range; 0: there were too few errors */
};

/* The first four weeks, the later ones, and the total each have their own. */
enum { TL_CASH_SCALES = 3 };
size_t tl_cash_scale_of(size_t week);

/* Half the width of the range. */
double tl_cash_margin(const struct tl_cash_scale *scale, double expected, double variance);

/* The forecast of one past Monday. */
struct tl_cash_trial {
    struct tl_cash_sum sum[TL_METHODS];
    int64_t received[TL_LEARN_WEEKS];
};

/* From the weeks that had ended after `weeks` consecutive trials. */
void tl_cash_scales(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method,
                    struct tl_cash_scale out[TL_CASH_SCALES]);

/* How often the first four weeks fell in a range set from still earlier errors; -1 if never tried.
 */
double tl_cash_held(const struct tl_cash_trial *trials, size_t weeks, enum tl_learn_method method);

/* gate.c: decides from a backtest's cases whether the model beats the better baseline. */

struct tl_gate_case {
    uint32_t group;  /* cases of a group are resampled together; its number changes no result */
    uint32_t period; /* a ranking compares cases of one period only */
    /* For errors: each method's error, and what the errors are divided by.  For a ranking: each
     * method's chance, and 1 if it came true, else 0. */
    double value[TL_METHODS];
    double outcome;
};

/* Start with a zeroed struct. */
struct tl_hazard_gate {
    struct tl_gate_case *item;
    size_t count;
    size_t cap;
};

void tl_gate_add(struct tl_hazard_gate *gate, const struct tl_gate_case *item);

/* Sets all of `score` but `held`.  Without `eligible`, the verdict is TL_LEARN_TOO_FEW. */
void tl_gate_judge(const struct tl_hazard_gate *gate, enum tl_learn_output output, bool eligible,
                   struct tl_learn_score *score);
void tl_gate_fini(struct tl_hazard_gate *gate);

/* The method that a score puts in use. */
enum tl_learn_method tl_gate_method(const struct tl_learn_score *score);

/* model: what training leaves behind. */

struct tl_learn_model {
    struct tl_learn_backtest backtest;
    struct tl_learn_fit fit;
    struct tl_cash_scale scale[TL_CASH_SCALES];
    char *text;
};

/* Rounds the numbers to what the text can hold, so that a model that was read back predicts exactly
 * the same, and writes the text. */
void tl_model_seal(struct tl_learn_model *model);

/* reasons.c: says in plain words what a prediction rests on. */

/* Adds the reasons to an outlook that has its days.  It names only what the method used. */
void tl_reasons_give(const struct tl_learn_fit *fit, enum tl_learn_method method,
                     const struct tl_situation *situation, struct tl_learn_outlook *outlook);

/* solver.c: regularized logistic regression.  The only adapter to LIBLINEAR. */

/* Rows and their outcomes.  Start with a zeroed struct. */
struct tl_solver {
    struct feature_node *node;
    size_t nodes;
    size_t nodes_cap;
    double *outcome;
    size_t rows;
    size_t rows_cap;
    size_t paid;
};

void tl_solver_add(struct tl_solver *solver, const struct tl_learn_feature_row *row, bool paid);

/* `means` gets each feature's mean effect on the log odds of the paid rows.  False without rows of
 * both outcomes, or without LIBLINEAR. */
bool tl_solver_solve(const struct tl_solver *solver,
                     double weights[TL_LEARN_FEATURES][TL_LEARN_FEATURE_BINS],
                     double means[TL_LEARN_FEATURES]);
void tl_solver_fini(struct tl_solver *solver);

#endif

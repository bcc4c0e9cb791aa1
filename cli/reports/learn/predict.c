/* Predictions, each by the method that the gate chose for it. */
#include "numbers.h"
#include "private.h"

#include <math.h>

static enum tl_learn_method method_of(const struct tl_learn_model *model,
                                      enum tl_learn_output output)
{
    return tl_gate_method(&model->backtest.scores[output]);
}

/* A median is slow to show that habits changed, so the latest lateness takes its place.  That
 * costs too much to replay, and the backtest goes without it. */
static void read_situation(const struct tl_learn_model *model, const struct tl_vantage *at,
                           int32_t days, struct tl_situation *out)
{
    struct tl_learn_record record;

    tl_situation_read(at, &model->fit.crowd, days, out);
    if (out->habits.late == 0)
        return;
    tl_learn_record(at->history, (size_t)(at->debt - at->history->debt), at->day, &record);
    out->changed = record.worse && record.lately_days > out->usual;
    if (out->changed)
        out->usual = record.lately_days;
    else
        out->changed = tl_habits_improved(&out->habits, out->usual, &out->usual);
}

void tl_learn_predict(const struct tl_learn_model *model, const struct tl_learn_history *history,
                      size_t debt, int32_t day, struct tl_learn_outlook *out)
{
    const struct tl_vantage at = {history, &history->debt[debt], tl_valid_day(day), false};
    const enum tl_learn_method date = method_of(model, TL_LEARN_DATE);
    const enum tl_learn_method risk = method_of(model, TL_LEARN_RISK);
    const enum tl_learn_method unpaid = method_of(model, TL_LEARN_UNPAID);
    struct tl_learn_outlook by[TL_METHODS];
    struct tl_situation situation;

    read_situation(model, &at, TL_WHOLE_CURVE, &situation);
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++) {
        if (method != date && method != risk && method != unpaid)
            continue;
        if (method == TL_BY_MODEL)
            tl_situation_study(&situation);
        tl_curve_outlook(&model->fit, method, &situation, &by[method]);
    }
    *out = by[date];
    out->risk = by[risk].risk;
    out->unpaid = by[unpaid].unpaid;
    tl_reasons_give(&model->fit, date, &situation, out);
}

/* No more can arrive than is owed. */
static int64_t within(double minor, int64_t open_minor)
{
    return minor >= (double)open_minor ? open_minor : llround(fmax(minor, 0));
}

static struct tl_learn_amount amount_of(const struct tl_learn_model *model,
                                        const struct tl_cash_sum *sum, size_t week,
                                        int64_t open_minor)
{
    double expected = sum->expected[week];
    double margin =
        tl_cash_margin(&model->scale[tl_cash_scale_of(week)], expected, sum->variance[week]);

    return (struct tl_learn_amount){within(expected, open_minor),
                                    within(expected - margin, open_minor),
                                    within(expected + margin, open_minor)};
}

/* Rounds the running total, so that the weeks add up to the total exactly. */
static void round_weeks(const struct tl_cash_sum *sum, struct tl_learn_cash *out)
{
    double running = 0;
    int64_t before = 0;

    for (size_t week = 0; week <= TL_CASH_TOTAL; week++) {
        struct tl_learn_amount *amount = week < TL_CASH_TOTAL ? &out->weeks[week] : &out->total;

        if (week < TL_CASH_TOTAL) {
            running += sum->expected[week];
            amount->expected_minor = within(running, out->open_minor) - before;
            before += amount->expected_minor;
        } else {
            amount->expected_minor = before;
        }
        if (amount->low_minor > amount->expected_minor)
            amount->low_minor = amount->expected_minor;
        if (amount->high_minor < amount->expected_minor)
            amount->high_minor = amount->expected_minor;
    }
}

void tl_learn_cash(const struct tl_learn_model *model, const struct tl_learn_history *history,
                   uint32_t currency, int32_t day, struct tl_learn_cash *out)
{
    const enum tl_learn_method method = method_of(model, TL_LEARN_CASH);
    struct tl_cash_sum sum = {0};
    struct tl_situation situation;
    struct tl_curve curve;

    *out = (struct tl_learn_cash){.scaled = model->scale[0].factor > 0};
    for (size_t i = 0; i < history->debts; i++) {
        const struct tl_vantage at = {history, &history->debt[i], tl_valid_day(day), false};

        if (at.debt->currency != currency || at.debt->no_cash ||
            !tl_learn_is_open(history, i, at.day))
            continue;
        read_situation(model, &at, TL_CASH_DAYS, &situation);
        if (method == TL_BY_MODEL)
            tl_situation_study(&situation);
        tl_curve_make(&model->fit, method, &situation, &curve);
        tl_cash_add(&sum, &model->fit, &situation, &curve);
        out->debts++;
        out->open_minor = tl_capped_sum(out->open_minor, situation.state.balance_minor);
    }
    for (size_t week = 0; week < TL_LEARN_WEEKS; week++)
        out->weeks[week] = amount_of(model, &sum, week, out->open_minor);
    out->total = amount_of(model, &sum, TL_CASH_TOTAL, out->open_minor);
    round_weeks(&sum, out);
}

/* Replays the last weeks with each method, lets the gate choose, and fits on everything. */
#include "base/mem.h"
#include "numbers.h"
#include "private.h"

#include <math.h>

static constexpr int PERIOD_WEEKS = 4; /* that share a fit, and are resampled together for cash */
static constexpr int NEW_DEBTS_MAX = 30000; /* of all weeks; more are sampled */
static constexpr int OPEN_DEBTS_MAX = 8000; /* of one week */

struct replay {
    const struct tl_learn_history *history;
    int32_t today;
    int32_t first_monday;
    uint32_t currency; /* the cash is tested in this one */
    double new_share;
    struct tl_hazard_gate gate[TL_LEARN_OUTPUTS];
    double held[TL_METHODS]; /* pay dates within their range */
    struct tl_cash_trial cash[TL_LEARN_TESTED_WEEKS];
    size_t weeks; /* of `cash` */
    struct tl_learn_fit fit;
    struct tl_situation situation;
};

static const struct tl_past_debt *debt_at(const struct replay *r, size_t place)
{
    return &r->history->debt[r->history->training.item[place].debt];
}

static size_t debts_before(const struct replay *r, int32_t day)
{
    return tl_debt_list_before(&r->history->training, 0, day);
}

/* The majority's, by Boyer and Moore's vote; without a majority, a frequent one. */
static uint32_t main_currency(const struct replay *r)
{
    uint32_t currency = 0;
    size_t lead = 0;

    for (size_t i = 0, end = debts_before(r, r->today); i < end; i++) {
        if (lead == 0)
            currency = debt_at(r, i)->currency;
        lead = debt_at(r, i)->currency == currency ? lead + 1 : lead - 1;
    }
    return currency;
}

/* Until there is a model, the baseline takes its place. */
static enum tl_learn_method method_for(const struct replay *r, enum tl_learn_method method,
                                       enum tl_learn_method baseline)
{
    return method == TL_BY_MODEL && !r->fit.fitted ? baseline : method;
}

static void look_at(struct replay *r, const struct tl_past_debt *debt, int32_t day, int32_t days)
{
    const struct tl_vantage at = {r->history, debt, day, true};

    tl_situation_read(&at, &r->fit.crowd, days, &r->situation);
    if (r->fit.fitted)
        tl_situation_study(&r->situation);
}

/* Adds a case of "still unpaid on the morning of the day", unless that is unknown or was certain.
 */
static void add_ranking(struct replay *r, enum tl_learn_output output, struct tl_gate_case *item,
                        int32_t day)
{
    const struct tl_past_debt *debt = r->situation.debt;
    const bool closed = debt->known < r->today && debt->closed < day;

    item->outcome = !closed;
    if (day > r->situation.day && day <= r->today && (!closed || debt->paid))
        tl_gate_add(&r->gate[output], item);
}

static void test_new_debt(struct replay *r, const struct tl_past_debt *debt, uint32_t period)
{
    struct tl_gate_case date = {.group = debt->customer, .outcome = 1};
    struct tl_gate_case risk = {.group = debt->customer, .period = period};
    const bool paid = debt->paid && debt->known < r->today;

    /* Of debts that are not yet late, only the early payers have an outcome. */
    if (debt->due + TL_LEARN_LATE_DAYS >= r->today ||
        (debt->known < r->today && debt->closed < debt->start))
        return;
    look_at(r, debt, debt->start, TL_WHOLE_CURVE);
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++) {
        struct tl_learn_outlook outlook;

        tl_curve_outlook(&r->fit, method_for(r, method, TL_BY_MEDIAN), &r->situation, &outlook);
        risk.value[method] = outlook.risk;
        date.value[method] = abs(outlook.expected - debt->closed);
        r->held[method] +=
            paid && outlook.earliest <= debt->closed && debt->closed <= outlook.latest;
    }
    if (paid)
        tl_gate_add(&r->gate[TL_LEARN_DATE], &date);
    add_ranking(r, TL_LEARN_RISK, &risk, r->situation.state.due + TL_LEARN_LATE_DAYS + 1);
}

static void test_open_debt(struct replay *r, const struct tl_past_debt *debt, int32_t monday,
                           uint32_t week)
{
    struct tl_gate_case unpaid = {.group = debt->customer, .period = week};
    struct tl_cash_trial *cash = &r->cash[r->weeks];

    look_at(r, debt, monday, TL_CASH_DAYS);
    for (enum tl_learn_method method = TL_BY_MEDIAN; method < TL_METHODS; method++) {
        struct tl_curve curve;

        tl_curve_make(&r->fit, method_for(r, method, TL_BY_AGING), &r->situation, &curve);
        unpaid.value[method] = tl_curve_unpaid(&curve, monday + TL_LEARN_UNPAID_DAYS);
        if (debt->currency == r->currency)
            tl_cash_add(&cash->sum[method], &r->fit, &r->situation, &curve);
    }
    if (debt->currency == r->currency)
        tl_debt_add_cash(r->history, debt, monday, r->today, cash->received);
    add_ranking(r, TL_LEARN_UNPAID, &unpaid, monday + TL_LEARN_UNPAID_DAYS);
}

static void add_cash_case(struct replay *r, uint32_t week)
{
    const struct tl_cash_trial *cash = &r->cash[r->weeks++];
    struct tl_gate_case item = {.group = week / PERIOD_WEEKS};

    for (size_t ahead = 0; ahead < TL_LEARN_WEEKS && week + ahead < TL_LEARN_TESTED_WEEKS;
         ahead++) {
        item.outcome += (double)cash->received[ahead];
        for (size_t method = 0; method < TL_METHODS; method++)
            item.value[method] +=
                fabs(cash->sum[method].expected[ahead] - (double)cash->received[ahead]);
    }
    if (cash->sum[TL_BY_AGING].expected[TL_CASH_TOTAL] > 0)
        tl_gate_add(&r->gate[TL_LEARN_CASH], &item);
}

static void test_week(struct replay *r, uint32_t week)
{
    const int32_t monday = r->first_monday + 7 * (int32_t)week;
    const size_t old = debts_before(r, monday);
    double open = 0;

    if (week % PERIOD_WEEKS == 0)
        tl_learn_fit_make(r->history, monday, &r->fit);
    else
        tl_crowd_read(r->history, monday, &r->fit.crowd);
    for (size_t i = 0; i < old; i++)
        open += debt_at(r, i)->known >= monday;
    for (size_t i = 0; i < old; i++)
        if (debt_at(r, i)->known >= monday && tl_draw(i, 1) * open < OPEN_DEBTS_MAX)
            test_open_debt(r, debt_at(r, i), monday, week);
    add_cash_case(r, week);
    for (size_t i = old, end = debts_before(r, monday + 7); i < end; i++)
        if (tl_draw(i, 2) < r->new_share)
            test_new_debt(r, debt_at(r, i), week / PERIOD_WEEKS);
}

static void judge(const struct replay *r, struct tl_learn_model *model)
{
    struct tl_learn_backtest *backtest = &model->backtest;
    struct tl_learn_score *date = &backtest->scores[TL_LEARN_DATE];
    struct tl_learn_score *cash = &backtest->scores[TL_LEARN_CASH];

    backtest->trained = r->today;
    backtest->debts = (uint32_t)debts_before(r, r->today);
    backtest->paid = (uint32_t)tl_debt_list_before(&r->history->receipts, 0, r->today);
    for (enum tl_learn_output output = TL_LEARN_DATE; output < TL_LEARN_OUTPUTS; output++) {
        tl_gate_judge(&r->gate[output], output,
                      backtest->paid >= TL_LEARN_PAID_MIN && model->fit.fitted,
                      &backtest->scores[output]);
        backtest->scores[output].held = -1;
    }
    if (date->tested > 0)
        date->held = r->held[tl_gate_method(date)] / date->tested;
    cash->held = tl_cash_held(r->cash, r->weeks, tl_gate_method(cash));
    tl_cash_scales(r->cash, r->weeks, tl_gate_method(cash), model->scale);
}

struct tl_learn_model *tl_learn_train(const struct tl_learn_history *history, int32_t day,
                                      bool (*stop)(void *context), void *context)
{
    struct replay *r = tl_mem_new(1, sizeof *r);
    struct tl_learn_model *model = NULL;
    uint32_t week = 0;

    r->history = history;
    r->today = tl_valid_day(day);
    r->first_monday = r->today - tl_weekday_of(r->today) - 7 * TL_LEARN_TESTED_WEEKS;
    r->currency = main_currency(r);
    r->new_share =
        NEW_DEBTS_MAX / (double)(debts_before(r, r->today) - debts_before(r, r->first_monday) + 1);
    while (week < TL_LEARN_TESTED_WEEKS && (stop == NULL || !stop(context)))
        test_week(r, week++);
    if (week == TL_LEARN_TESTED_WEEKS) {
        model = tl_mem_new(1, sizeof *model);
        tl_learn_fit_make(history, r->today, &model->fit);
        judge(r, model);
        tl_model_seal(model);
    }
    for (size_t output = 0; output < TL_LEARN_OUTPUTS; output++)
        tl_gate_fini(&r->gate[output]);
    tl_mem_free(r);
    return model;
}

const struct tl_learn_backtest *tl_learn_backtest(const struct tl_learn_model *model)
{
    return &model->backtest;
}

const char *tl_learn_output_name(enum tl_learn_output output)
{
    static const char *const names[TL_LEARN_OUTPUTS] = {"pay date", "risk of being late",
                                                        "staying unpaid", "cash"};

    return names[output];
}

const char *tl_learn_baseline_name(enum tl_learn_baseline baseline)
{
    return baseline == TL_LEARN_AGING ? "the aging table" : "the customer's median lateness";
}

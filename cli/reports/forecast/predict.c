/* Stores each open debt's prediction, and each customer's habit. */
#include "refresh.h"

#include "base/mem.h"
#include "records/predictions.h"

#include <math.h>

/* Rows in one transaction.  They are computed before it begins, so the sender never waits long. */
#define BATCH 256u

struct predictor {
    const struct tl_member_history *history;
    const struct tl_learn_history *copy;
    const struct tl_learn_model *model;
    struct tl_hash hash;
    int64_t refresh;
    struct tl_prediction prediction[BATCH];
    size_t predictions;
    struct tl_pay_habit habit[BATCH];
    size_t habits;
};

static void flush(struct predictor *p)
{
    struct tl_records *records = p->history->records;

    tl_db_begin(records->db);
    for (size_t i = 0; i < p->predictions; i++)
        tl_prediction_put(records, &p->prediction[i], p->refresh);
    for (size_t i = 0; i < p->habits; i++)
        tl_pay_habit_put(records, &p->habit[i], p->refresh);
    tl_db_script(records->db, "COMMIT");
    tl_db_rollback(records->db);
    p->predictions = p->habits = 0;
}

static uint16_t permille(double chance)
{
    return chance >= 1 ? 1000u : chance > 0 ? (uint16_t)lround(chance * 1000) : 0u;
}

static int32_t day_of(const struct tl_learn_outlook *outlook, int32_t day)
{
    return outlook->unlikely || day > TL_DATE_MAX ? TL_DATE_NONE : day;
}

/* Returns its risk. */
static uint16_t predict(struct predictor *p, uint32_t debt)
{
    const struct tl_debt_origin *origin = &p->history->origin[debt];
    struct tl_prediction *one;
    struct tl_learn_outlook outlook;

    if (p->predictions + p->habits == BATCH)
        flush(p);
    tl_learn_predict(p->model, p->copy, debt, p->history->today, &outlook);
    one = &p->prediction[p->predictions++];
    *one = (struct tl_prediction){.case_id = origin->case_id,
                                  .customer = origin->customer,
                                  .made_on = p->history->today,
                                  .model = p->hash,
                                  .currency = (uint16_t)p->history->debt[debt].currency,
                                  .owed_minor = origin->owed_minor,
                                  .risk_permille = permille(outlook.risk),
                                  .unpaid_permille = permille(outlook.unpaid),
                                  .expected_on = day_of(&outlook, outlook.expected),
                                  .earliest_on = day_of(&outlook, outlook.earliest),
                                  .latest_on = day_of(&outlook, outlook.latest)};
    for (size_t i = 0; i < outlook.reason_count && i < TL_PREDICTION_REASONS; i++)
        TL_COPY(one->reason[i], outlook.reasons[i]);
    return one->risk_permille;
}

static void add_habit(struct predictor *p, struct tl_pay_habit habit, uint32_t debt)
{
    struct tl_learn_record record;

    tl_learn_record(p->copy, debt, p->history->today, &record);
    habit.customer = p->history->origin[debt].customer;
    habit.case_id = p->history->origin[debt].case_id;
    habit.paid = record.paid;
    habit.counted = (int32_t)record.recent;
    habit.paid_on_time = (int32_t)record.on_time;
    habit.usual_days = record.usual_days;
    habit.earliest_days = record.earliest_days;
    habit.latest_days = record.latest_days;
    habit.last_paid_on = record.paid > 0 ? record.last_paid : TL_DATE_NONE;
    habit.worse_on = record.worse ? p->history->today : TL_DATE_NONE;
    habit.earlier_days = record.before_days;
    habit.recent_days = record.lately_days;
    if (p->predictions + p->habits == BATCH)
        flush(p);
    p->habit[p->habits++] = habit;
}

/* Its newest open debt stands for a customer, or else its newest of the ledger. */
static void add_customer(struct predictor *p, const uint32_t *debts, size_t count)
{
    const struct tl_member_history *history = p->history;
    struct tl_pay_habit habit = {.open = 0};
    uint32_t chosen = debts[0];

    for (size_t i = 0; i < count && debts[i] < history->ledger_count; i++) {
        const bool open = history->debt[debts[i]].closed == TL_LEARN_NEVER;
        const uint16_t risk =
            open && history->origin[debts[i]].owed_minor > 0 ? predict(p, debts[i]) : 0u;

        if (open || habit.open == 0)
            chosen = debts[i];
        habit.open += open;
        habit.estimated += history->origin[debts[i]].estimated;
        if (risk > habit.risk_permille)
            habit.risk_permille = risk;
    }
    add_habit(p, habit, chosen);
}

void tl_forecast_predict(const struct tl_member_history *history,
                         const struct tl_learn_history *copy, const struct tl_learn_model *model)
{
    struct predictor *p = tl_mem_new(1, sizeof *p);
    uint32_t *order = tl_member_history_by_customer(history);

    p->history = history;
    p->copy = copy;
    p->model = model;
    p->refresh = tl_predictions_begin(history->records);
    tl_learn_model_hash(model, &p->hash);
    for (size_t first = 0, end = 0; first < history->count; first = end) {
        while (end < history->count &&
               history->debt[order[end]].customer == history->debt[order[first]].customer)
            end++;
        if (!history->origin[order[first]].erased)
            add_customer(p, &order[first], end - first);
    }
    flush(p);
    tl_predictions_end(history->records, p->refresh, history->today);
    tl_mem_free(order);
    tl_mem_free(p);
}

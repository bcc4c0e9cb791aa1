/* Reads the history, trains when that is due, and stores what follows from it. */
#include "refresh.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "records/past_invoices.h"
#include "workspace/inside.h"

#define MODEL_DAYS 7
/* A payment can be recorded, or returned, this long after its week. */
#define SETTLING_DAYS 60
#define CURRENCIES    1000u

static_assert(TL_FORECAST_WEEKS == (unsigned)TL_LEARN_WEEKS, "the records keep every week");

struct refresh {
    const struct tl_listener *listener;
    struct tl_member_history history;
    struct tl_learn_history *copy;
    struct tl_learn_model *model;
    bool trained;
    struct tl_forecast_inputs inputs;
    struct tl_forecasts today;
};

enum tl_status tl_forecast_records(struct tl_workspace *ws, struct tl_records **records,
                                   struct tl_why *why)
{
    if (ws->guest != 0)
        return tl_why_set(why, TL_ERR_DENIED, "a guest has no forecasts");
    return tl_workspace_records(ws, records, why);
}

bool tl_forecast_is_stale(struct tl_records *records, int64_t patience_s)
{
    const struct tl_forecast_inputs last = tl_forecast_inputs_read(records);
    const int64_t age_s = tl_now_s() - last.at_s;

    if (last.day != tl_today() || last.past_revision != tl_past_invoices_revision(records))
        return true;
    return (last.debts == 0 || age_s < 0 || age_s >= patience_s) &&
           last.labels != tl_labels_last(records);
}

/* An invoice that is undone loses its postings and gets no new one.  A refresh that found no open
 * debt has stored no leaf, so any posting counts then. */
bool tl_forecast_money_moved(struct tl_records *records, struct tl_casebook *book)
{
    const int32_t day = tl_forecast_inputs_read(records).day;
    struct tl_forecasts stored = {0};
    int64_t leaf;

    if (day == TL_DATE_NONE)
        return false;
    tl_forecasts_load(records, day, day, &stored);
    leaf = stored.count > 0 ? stored.at[0].leaf : -1;
    tl_mem_free(stored.at);
    return tl_db_number(
               book->db,
               "SELECT 1 WHERE EXISTS (SELECT 1 FROM posting WHERE leaf > ? AND kind <>"
               " 'recovery') OR EXISTS (SELECT 1 FROM leaf WHERE leaf > ? AND type = 'UNDO')",
               TL_VALUES(leaf, leaf), 0) != 0;
}

/* ---- the model ---- */

struct tl_learn_model *tl_forecast_model(struct tl_records *records, int64_t *past_revision)
{
    struct tl_learn_model *model = NULL;

    *past_revision = 0;
    TL_STORED_MODELS (stored, records, 1) {
        if (tl_learn_model_read(stored->text, &model) != TL_OK)
            model = NULL;
        *past_revision = stored->past_revision;
    }
    return model;
}

/* A member whose history has doubled does not wait for the week to end. */
static bool is_outdated(const struct refresh *r, int64_t past_revision)
{
    const struct tl_learn_backtest *backtest = tl_learn_backtest(r->model);
    const int32_t age = r->history.today - backtest->trained;
    size_t paid = 0;

    for (size_t i = 0; i < r->history.count; i++)
        paid += r->history.debt[i].paid && !r->history.debt[i].no_training;
    return age < 0 || age >= MODEL_DAYS || past_revision != r->inputs.past_revision ||
           paid > 2u * (size_t)backtest->paid + TL_LEARN_PAID_MIN;
}

static void choose_model(struct refresh *r, bool train)
{
    struct tl_why why = {0};
    int64_t past_revision = 0;

    r->model = train ? NULL : tl_forecast_model(r->history.records, &past_revision);
    r->trained = r->model == NULL || is_outdated(r, past_revision);
    if (!r->trained)
        return;
    tl_learn_model_free(r->model);
    if (r->history.count >= TL_LEARN_PAID_MIN && tl_learn_can_fit(&why) != TL_OK)
        tl_warn(r->listener, NULL, "only the baselines are in use: %s", why.text);
    r->model = tl_learn_train(r->copy, r->history.today, NULL, NULL);
}

/* ---- cash ---- */

static struct tl_forecast_amount amount_of(struct tl_learn_amount amount)
{
    return (struct tl_forecast_amount){amount.expected_minor, amount.low_minor, amount.high_minor};
}

static void add_forecast(struct refresh *r, uint16_t currency)
{
    struct tl_forecasts *all = &r->today;
    struct tl_learn_cash cash;
    struct tl_forecast *one;

    tl_learn_cash(r->model, r->copy, currency, r->history.today, &cash);
    one = TL_APPENDED(all->at, all->count, all->cap);
    *one = (struct tl_forecast){.made_on = r->history.today,
                                .currency = currency,
                                .scaled = cash.scaled,
                                .debts = cash.debts,
                                .open_minor = cash.open_minor,
                                .leaf = r->history.leaf,
                                .total = amount_of(cash.total)};
    for (size_t w = 0; w < TL_FORECAST_WEEKS; w++)
        one->week[w] = amount_of(cash.weeks[w]);
}

static void forecast_cash(struct refresh *r)
{
    bool open[CURRENCIES] = {false};

    for (size_t i = 0; i < r->history.ledger_count; i++)
        if (r->history.debt[i].closed == TL_LEARN_NEVER)
            open[r->history.debt[i].currency % CURRENCIES] = true;
    for (uint16_t currency = 0; currency < CURRENCIES; currency++)
        if (open[currency])
            add_forecast(r, currency);
}

/* Reading the history counts their money again. */
static void load_earlier(struct refresh *r)
{
    const int32_t today = r->history.today;

    tl_forecasts_load(r->history.records, today - 7 * TL_LEARN_WEEKS - SETTLING_DAYS, today - 7,
                      &r->history.earlier);
    for (size_t i = 0; i < r->history.earlier.count; i++) {
        struct tl_forecast *one = &r->history.earlier.at[i];
        const uint32_t weeks = (uint32_t)(today - one->made_on) / 7u;

        one->ended_weeks = weeks < TL_FORECAST_WEEKS ? weeks : TL_FORECAST_WEEKS;
        (void)memset(one->received_minor, 0, sizeof one->received_minor);
    }
}

/* ---- the whole ---- */

static void count_inputs(struct refresh *r)
{
    const struct tl_member_history *history = &r->history;

    r->inputs.debts = (int64_t)history->ledger_count;
    r->inputs.past = (int64_t)(history->count - history->ledger_count);
    for (size_t i = 0; i < history->ledger_count; i++) {
        r->inputs.estimated += history->origin[i].estimated;
        r->inputs.excluded += history->debt[i].no_training;
    }
}

static enum tl_status begin(struct refresh *r, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_forecast_records(ws, &r->history.records, why);

    r->listener = tl_workspace_listener(ws);
    r->history.today = tl_today();
    if (status == TL_OK)
        status = tl_workspace_book(ws, &r->history.book, why);
    return status == TL_OK ? tl_forecast_records(ws, &r->history.records, why) : status;
}

static enum tl_status compute(struct refresh *r, bool train, bool stores, struct tl_why *why)
{
    struct tl_records *records = r->history.records;
    enum tl_status status;

    r->inputs = (struct tl_forecast_inputs){.day = r->history.today,
                                            .labels = tl_labels_last(records),
                                            .past_revision = tl_past_invoices_revision(records)};
    if (stores)
        load_earlier(r);
    tl_member_history_read(&r->history);
    tl_member_history_add_past(&r->history);
    status = tl_databases_status(r->history.book, records->db, why);
    if (status != TL_OK)
        return status;
    count_inputs(r);
    for (size_t i = 0; i < r->history.count; i++)
        r->history.debt[i].no_cash =
            r->history.debt[i].closed != TL_LEARN_NEVER || r->history.origin[i].owed_minor <= 0;
    r->copy = tl_member_history_copy(&r->history);
    choose_model(r, train);
    forecast_cash(r);
    return tl_db_status(records->db, why);
}

static enum tl_status store_model(const struct refresh *r, struct tl_why *why)
{
    struct tl_stored_model stored = {.trained_on = r->history.today,
                                     .past_revision = r->inputs.past_revision,
                                     .text = tl_learn_model_text(r->model)};

    tl_learn_model_hash(r->model, &stored.hash);
    tl_db_begin(r->history.records->db);
    tl_stored_model_put(r->history.records, &stored);
    return tl_records_commit(r->history.records->db, why);
}

/* The inputs come last, so an interrupted refresh is due again. */
static enum tl_status store_forecasts(struct refresh *r, struct tl_why *why)
{
    struct tl_records *records = r->history.records;

    r->inputs.at_s = tl_now_s();
    tl_db_begin(records->db);
    for (size_t i = 0; i < r->history.earlier.count; i++)
        tl_forecast_put(records, &r->history.earlier.at[i]);
    tl_forecasts_drop_day(records, r->history.today);
    for (size_t i = 0; i < r->today.count; i++)
        tl_forecast_put(records, &r->today.at[i]);
    tl_forecast_inputs_put(records, &r->inputs);
    return tl_records_commit(records->db, why);
}

static void finish(struct refresh *r)
{
    tl_learn_model_free(r->model);
    tl_learn_history_free(r->copy);
    tl_member_history_free(&r->history);
}

enum tl_status tl_forecast_refresh(struct tl_workspace *ws, bool train, struct tl_why *why)
{
    struct refresh r = {.trained = false};
    enum tl_status status = begin(&r, ws, why);

    if (status == TL_OK) {
        tl_past_invoices_refile(r.history.records);
        status = compute(&r, train, true, why);
    }
    if (status == TL_OK && r.trained)
        status = store_model(&r, why);
    if (status == TL_OK) {
        tl_forecast_predict(&r.history, r.copy, r.model);
        status = store_forecasts(&r, why);
    }
    tl_mem_free(r.today.at);
    finish(&r);
    return status;
}

enum tl_status tl_forecast_current(struct tl_workspace *ws, struct tl_forecasts *out,
                                   struct tl_why *why)
{
    struct refresh r = {.today = *out};
    enum tl_status status = begin(&r, ws, why);

    if (status != TL_OK)
        return status;
    if (tl_forecast_is_stale(r.history.records, 0) ||
        tl_forecast_money_moved(r.history.records, r.history.book)) {
        status = compute(&r, false, false, why);
    } else {
        tl_forecasts_load(r.history.records, r.history.today, r.history.today, &r.today);
        status = tl_databases_status(r.history.book, r.history.records->db, why);
    }
    *out = r.today;
    finish(&r);
    return status;
}

/* Shows which methods are in use, how well they have done, and the models that are kept. */
#include "refresh.h"

#include "base/mem.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include <math.h>

#define PAST_WEEKS 26

static const struct tl_column summary_columns[] = {
    TL_COLUMN("trained_on", "trained on", DATE),
    TL_COLUMN("model", "model", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("paid_debts", "paid debts learned from", NUMBER),
    TL_COLUMN("past_invoices", "past invoices", NUMBER),
    TL_COLUMN("estimated", "pay dates between two lists", NUMBER),
    TL_COLUMN("excluded", "debts that may not train", NUMBER),
    TL_COLUMN("predicted_on", "predicted on", DATE),
    TL_COLUMN_END};
static const struct tl_column change_columns[] = {
    TL_COLUMN("read", "invoices read", NUMBER),
    TL_COLUMN("added", "new", NUMBER),
    TL_COLUMN("erased", "of erased customers", NUMBER),
    TL_COLUMN("deleted", "deleted", NUMBER),
    TL_COLUMN("customers", "customers", NUMBER),
    TL_COLUMN("matched", "already yours", NUMBER),
    TL_COLUMN_END};
#define METHOD_COLUMNS                                                                             \
    TL_COLUMN("output", "output", WORD, .in = TL_IN_DATA),                                         \
        TL_COLUMN("title", "prediction", TEXT, .rank = 1),                                         \
        TL_COLUMN("method", "in use", WORD, .rank = 2),                                            \
        TL_COLUMN("measure", "measure", TEXT, .rank = 5),                                          \
        TL_COLUMN("model_result", "model", TEXT, .rank = 3),                                       \
        TL_COLUMN("baseline_result", "baseline", TEXT, .rank = 4),                                 \
        TL_COLUMN("held_bp", "range held", RATE, .sparse = true),                                  \
        TL_COLUMN("tested", "tested on", NUMBER, .in = TL_IN_DATA),                                \
        TL_COLUMN("baseline", "baseline", TEXT, .in = TL_IN_DATA),                                 \
        TL_COLUMN("verdict", "verdict", WORD, .in = TL_IN_DATA),                                   \
        TL_COLUMN("reason", "why", TEXT, .in = TL_IN_DATA)
static const struct tl_column method_columns[] = {METHOD_COLUMNS, TL_COLUMN_END};
static const struct tl_column reason_columns[] = {TL_COLUMN("text", "why", PROSE), TL_COLUMN_END};
static const struct tl_column total_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 1),
    TL_COLUMN("debts", "debts", NUMBER),
    TL_COLUMN("renewed", "made just now, as money has moved", FLAG, .in = TL_IN_JSON),
    TL_COLUMN("open_minor", "open", MONEY, .rank = 5),
    TL_COLUMN("expected_minor", "expected", MONEY, .rank = 2),
    TL_COLUMN("low_minor", "low", MONEY, .rank = 3),
    TL_COLUMN("high_minor", "high", MONEY, .rank = 4),
    TL_COLUMN("range_is_tested", "past errors set the range", FLAG, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column past_columns[] = {
    TL_COLUMN("made_on", "made on", DATE, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 2),
    TL_COLUMN("expected_minor", "first week", MONEY, .rank = 3),
    TL_COLUMN("low_minor", "low", MONEY, .rank = 6),
    TL_COLUMN("high_minor", "high", MONEY, .rank = 6),
    TL_COLUMN("received_minor", "received", MONEY, .rank = 4),
    TL_COLUMN("held", "in range", FLAG, .rank = 5),
    TL_COLUMN("range_is_tested", "past errors set the range", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("weeks", "weeks ended", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("expected_so_far_minor", "expected in them", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("received_so_far_minor", "received in them", MONEY, .in = TL_IN_DATA),
    TL_COLUMN_END};

enum { SUMMARY, CHANGE, METHODS, REASONS, TOTALS, PAST, SECTIONS };
const struct tl_shape tl_forecast_shape = {
    "learn",
    "What was learned",
    {{.in = TL_IN_TABLE | TL_IN_JSON, .columns = summary_columns},
     {.key = "loaded", .in = TL_IN_TABLE | TL_IN_JSON, .columns = change_columns},
     {.key = "methods", .list = true, .empty = "nothing is learned yet", .columns = method_columns},
     {.key = "reasons", .list = true, .in = TL_IN_TABLE, .columns = reason_columns},
     {.key = "forecasts", .title = "Cash in 13 weeks", .list = true, .columns = total_columns},
     {.key = "past", .title = "Past forecasts", .list = true, .columns = past_columns}}};

/* ---- methods ---- */

static void set_result(struct tl_json *row, const char *key, enum tl_learn_output output,
                       double value)
{
    const long long scaled = llround(value * (output == TL_LEARN_DATE ? 10 : 100));
    char text[48];

    if (output == TL_LEARN_DATE)
        TL_FORMAT(text, "%lld.%lld days", scaled / 10, scaled % 10);
    else if (output == TL_LEARN_CASH)
        TL_FORMAT(text, "%lld%%", scaled);
    else
        TL_FORMAT(text, "%lld.%02lld", scaled / 100, scaled % 100);
    tl_json_set_str(row, key, text);
}

static const char *reason_of(const struct tl_learn_backtest *backtest, enum tl_learn_output output)
{
    switch (backtest->scores[output].verdict) {
    case TL_LEARN_TOO_FEW:
        return backtest->paid < TL_LEARN_PAID_MIN ? "a model needs 500 paid debts"
                                                  : "too few recent debts could test a model";
    case TL_LEARN_NOT_BETTER:
        return "the model did not clearly beat it";
    case TL_LEARN_BETTER:
        break;
    }
    return "it clearly did better on later weeks";
}

static struct tl_json *method_of(const struct tl_learn_backtest *backtest,
                                 enum tl_learn_output output)
{
    static const char *const words[TL_LEARN_OUTPUTS] = {"date", "risk", "unpaid", "cash"};
    static const char *const measures[TL_LEARN_OUTPUTS] = {"mean error", "AUC", "AUC",
                                                           "weekly error"};
    static const char *const verdicts[] = {"too_few", "not_better", "better"};
    const struct tl_learn_score *score = &backtest->scores[output];
    struct tl_json *row =
        TL_OBJECT(TL_STR("output", words[output]), TL_STR("title", tl_learn_output_name(output)),
                  TL_STR("method", score->verdict == TL_LEARN_BETTER ? "model" : "baseline"),
                  TL_STR("measure", measures[output]));

    if (score->tested > 0 && score->verdict != TL_LEARN_TOO_FEW)
        set_result(row, "model_result", output, score->model);
    if (score->tested > 0)
        set_result(row, "baseline_result", output, score->baseline);
    if (score->tested > 0 && score->held >= 0)
        tl_json_set_int(row, "held_bp", 100 * llround(score->held * 100));
    TL_SET(row, TL_INT("tested", score->tested),
           TL_STR("baseline", tl_learn_baseline_name(score->against)),
           TL_STR("verdict", verdicts[score->verdict]),
           TL_STR("reason", reason_of(backtest, output)));
    return row;
}

static void add_reason(struct tl_json *reasons, const struct tl_json *method)
{
    struct tl_json *row = tl_json_object();
    TL_TEXT(text, "%s: %s, because %s", tl_json_get_str(method, "title"),
            tl_json_has_str(method, "method", "model") ? "the model"
                                                       : tl_json_get_str(method, "baseline"),
            tl_json_get_str(method, "reason"));

    tl_json_set_str(row, "text", text);
    tl_json_add(reasons, row);
}

static void add_model(struct tl_records *records, struct tl_json *const section[SECTIONS])
{
    int64_t revision;
    struct tl_learn_model *model = tl_forecast_model(records, &revision);
    const struct tl_learn_backtest *backtest;
    struct tl_hash hash;

    if (model == NULL)
        return;
    backtest = tl_learn_backtest(model);
    tl_learn_model_hash(model, &hash);
    TL_SET(section[SUMMARY], TL_STR("trained_on", TL_DATE(backtest->trained)),
           TL_TREE("model", tl_json_hex(tl_bytes(hash.b, sizeof hash.b))),
           TL_INT("paid_debts", backtest->paid));
    for (unsigned output = 0; output < TL_LEARN_OUTPUTS; output++) {
        struct tl_json *method = method_of(backtest, (enum tl_learn_output)output);

        add_reason(section[REASONS], method);
        tl_json_add(section[METHODS], method);
    }
    tl_learn_model_free(model);
}

/* ---- forecasts ---- */

static struct tl_json *amount_row(const struct tl_forecast *forecast,
                                  const struct tl_forecast_amount *amount)
{
    return TL_OBJECT(
        TL_INT("currency", forecast->currency), TL_INT("expected_minor", amount->expected_minor),
        TL_INT("low_minor", amount->low_minor), TL_INT("high_minor", amount->high_minor));
}

static struct tl_json *total_of(const struct tl_forecast *forecast)
{
    struct tl_json *row = amount_row(forecast, &forecast->total);

    TL_SET(row, TL_INT("debts", forecast->debts), TL_INT("open_minor", forecast->open_minor),
           TL_BOOL("range_is_tested", forecast->scaled));
    return row;
}

static struct tl_json *past_of(const struct tl_forecast *forecast)
{
    const struct tl_forecast_amount *first = &forecast->week[0];
    const int64_t received = forecast->received_minor[0];
    struct tl_json *row = amount_row(forecast, first);
    int64_t sum[2] = {0, 0};

    for (size_t w = 0; w < forecast->ended_weeks; w++) {
        sum[0] += forecast->week[w].expected_minor;
        sum[1] += forecast->received_minor[w];
    }
    TL_SET(row, TL_STR("made_on", TL_DATE(forecast->made_on)), TL_INT("received_minor", received),
           TL_BOOL("held", received >= first->low_minor && received <= first->high_minor),
           TL_BOOL("range_is_tested", forecast->scaled), TL_INT("weeks", forecast->ended_weeks),
           TL_INT("expected_so_far_minor", sum[0]), TL_INT("received_so_far_minor", sum[1]));
    return row;
}

/* Past forecasts are shown newest first and a week apart, so that no payment counts twice. */
static void add_past(struct tl_records *records, int32_t day, struct tl_json *rows)
{
    struct tl_forecasts all = {0};
    int32_t shown = day;

    tl_forecasts_load(records, day - 7 * PAST_WEEKS, day, &all);
    for (size_t i = all.count; i-- > 0;) {
        const struct tl_forecast *one = &all.at[i];

        if (one->ended_weeks == 0 || (one->made_on != shown && one->made_on > shown - 7))
            continue;
        shown = one->made_on;
        tl_json_add(rows, past_of(one));
    }
    tl_mem_free(all.at);
}

/* The totals of the last refresh, or with `renews` those of now if money has moved since. */
static enum tl_status add_totals(struct tl_workspace *ws, int32_t day, bool renews,
                                 struct tl_json *rows, struct tl_why *why)
{
    struct tl_forecasts all = {0};
    struct tl_casebook *book;
    enum tl_status status = renews ? tl_workspace_book(ws, &book, why) : TL_OK;
    const bool moved = renews && status == TL_OK && tl_forecast_money_moved(&ws->records, book);

    if (moved)
        status = tl_forecast_current(ws, &all, why);
    else
        tl_forecasts_load(&ws->records, day, day, &all);
    for (size_t i = 0; i < all.count; i++) {
        struct tl_json *row = total_of(&all.at[i]);

        tl_json_set_flag(row, "renewed", moved);
        tl_json_add(rows, row);
    }
    tl_mem_free(all.at);
    return status;
}

/* ---- the whole ---- */

static struct tl_json *change_of(const struct tl_past_change *change)
{
    struct tl_json *row;

    if (change == NULL || !change->made)
        return NULL;
    row = TL_OBJECT(TL_INT("read", change->read), TL_INT("added", change->added));
    tl_json_set_nonzero(row, "erased", change->erased);
    tl_json_set_nonzero(row, "deleted", change->deleted);
    tl_json_set_int(row, "customers", change->customers);
    tl_json_set_int(row, "matched", change->matched);
    return row;
}

static enum tl_status show(struct tl_workspace *ws, struct tl_records *records,
                           const struct tl_past_change *change, struct tl_sink *sink,
                           struct tl_why *why)
{
    const struct tl_forecast_inputs inputs = tl_forecast_inputs_read(records);
    struct tl_json *const section[SECTIONS] = {tl_json_object(), change_of(change),
                                               tl_json_array(),  tl_json_array(),
                                               tl_json_array(),  tl_json_array()};
    enum tl_status status = TL_OK;

    add_model(records, section);
    if (inputs.day != TL_DATE_NONE) {
        tl_json_set_int(section[SUMMARY], "past_invoices", inputs.past);
        tl_json_set_nonzero(section[SUMMARY], "estimated", inputs.estimated);
        tl_json_set_nonzero(section[SUMMARY], "excluded", inputs.excluded);
        tl_json_set_str(section[SUMMARY], "predicted_on", TL_DATE(inputs.day));
        add_past(records, inputs.day, section[PAST]);
        status = add_totals(ws, inputs.day, change == NULL || !change->made, section[TOTALS], why);
    }
    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_forecast_shape, section, why);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(section[i]);
    return status;
}

enum tl_status tl_forecast_learn(struct tl_workspace *ws, enum tl_forecast_work work,
                                 const struct tl_past_change *change, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status =
        work == TL_FORECAST_NOTHING ? TL_OK : tl_forecast_refresh(ws, work == TL_FORECAST_ALL, why);

    if (status == TL_OK)
        status = tl_forecast_records(ws, &records, why);
    return status == TL_OK ? show(ws, records, change, sink, why) : status;
}

/* ---- the models that are kept ---- */

static const struct tl_column model_columns[] = {
    TL_COLUMN("trained_on", "trained on", DATE, .rank = 1),
    TL_COLUMN("model", "hash", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("paid_debts", "paid debts", NUMBER, .rank = 3),
    TL_COLUMN("used_for", "model in use for", TEXT, .rank = 2),
    TL_COLUMN("methods", "backtest", TREE),
    TL_COLUMN("text", "the model", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_forecast_models_shape = {
    "learn.models",
    "Models",
    {{.list = true, .empty = "nothing is learned yet", .columns = model_columns}}};

static void set_backtest(struct tl_json *row, const struct tl_learn_backtest *backtest)
{
    struct tl_json *methods = tl_json_array();
    char used[64] = "";

    for (unsigned output = 0; output < TL_LEARN_OUTPUTS; output++) {
        struct tl_json *method = method_of(backtest, (enum tl_learn_output)output);

        if (backtest->scores[output].verdict == TL_LEARN_BETTER)
            TL_FORMAT_MORE(used, sizeof used, "%s%s", used[0] != '\0' ? ", " : "",
                           tl_json_get_str(method, "output"));
        tl_json_add(methods, method);
    }
    TL_SET(row, TL_INT("paid_debts", backtest->paid),
           TL_STR("used_for", used[0] != '\0' ? used : "nothing"), TL_TREE("methods", methods));
}

enum tl_status tl_forecast_models(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *rows;
    enum tl_status status = tl_forecast_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    TL_STORED_MODELS (stored, records, INT32_MAX) {
        /* A model that this program cannot read has only its text, which holds its backtest too. */
        struct tl_json *row = TL_OBJECT(
            TL_STR("trained_on", TL_DATE(stored->trained_on)),
            TL_TREE("model", tl_json_hex(tl_bytes(stored->hash.b, sizeof stored->hash.b))));
        struct tl_learn_model *model;

        if (tl_learn_model_read(stored->text, &model) == TL_OK) {
            set_backtest(row, tl_learn_backtest(model));
            tl_learn_model_free(model);
        }
        tl_json_set_str(row, "text", stored->text);
        tl_json_add(rows, row);
    }
    status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &tl_forecast_models_shape, &rows, why);
}

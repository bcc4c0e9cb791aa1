/* The page of the cash forecast, its downloads, and the upload of past invoices. */
#include "portfolio.h"

#include "base/currency.h"
#include "base/today.h"
#include "charts/chart.h"
#include "web/operations.h"
#include "web/words.h"

#include "tl/operations.h"
#include "tl/past_books.h"

#define HERE  "/portfolio/forecast"
#define WEEKS 13u

struct view {
    struct tl_page *page;
    const struct tl_json *learned; /* tl_forecast_shape */
    const struct tl_json *total;   /* of the currency that is shown */
    int64_t currency;
};

static struct tl_json *money(const struct view *v, const struct tl_json *row, const char *key)
{
    return tl_say_money(tl_json_get_int(row, key), v->currency);
}

/* Until past errors have set a range, it holds far less often than 80% of the time. */
static bool has_range(const struct tl_json *forecast)
{
    return tl_json_get_bool(forecast, "range_is_tested");
}

static struct tl_json *amounts_of(const struct view *v, const struct tl_json *row, bool ranged)
{
    struct tl_json *shown =
        TL_OBJECT(TL_TREE("expected", money(v, row, "expected_minor")), TL_BOOL("range", false));

    if (ranged) {
        struct tl_json *low = money(v, row, "low_minor");
        struct tl_json *high = money(v, row, "high_minor");

        tl_json_set(shown, "range", tl_say("%s to %s", tl_json_chars(low), tl_json_chars(high)));
        tl_json_free(low);
        tl_json_free(high);
    }
    return shown;
}

/* The one that was asked for, or else the one with the most open debts. */
static void choose_currency(struct view *v)
{
    const struct tl_json *totals = tl_json_get(v->learned, "forecasts");
    const int64_t asked = tl_page_number(v->page, "currency", 0);
    struct tl_json *choices = tl_json_array();

    TL_EACH_ITEM (row, totals) {
        if (v->total == NULL || tl_json_get_int(row, "currency") == asked ||
            (v->currency != asked &&
             tl_json_get_int(row, "debts") > tl_json_get_int(v->total, "debts")))
            v->total = row;
        v->currency = tl_json_get_int(v->total, "currency");
    }
    TL_EACH_ITEM (total, totals) {
        const int64_t number = tl_json_get_int(total, "currency");
        const struct tl_currency *currency = tl_currency_numbered(number);

        tl_json_add(choices,
                    TL_OBJECT(TL_TREE("text", currency != NULL ? tl_json_str(currency->code)
                                                               : tl_say("%03d", (int)number)),
                              TL_TREE("link", tl_say(HERE "?currency=%03d", (int)number)),
                              TL_BOOL("current", number == v->currency)));
    }
    tl_json_set_bool(v->page->data, "several", tl_json_count(choices) > 1);
    tl_json_set(v->page->data, "currencies", choices);
}

/* ---- the weeks ---- */

static struct tl_json *chart_of(const struct view *v, const struct tl_json *shown,
                                const int64_t value[3][WEEKS])
{
    struct tl_chart_point point[WEEKS] = {{0}};
    const struct tl_chart chart = {
        .summary = "The cash expected in each of 13 weeks. The table below has the figures.",
        .unit = tl_portfolio_unit(v->currency),
        .point = point,
        .points = tl_json_count(shown),
        .height = 250,
        .series = {{"Expected", TL_CHART_BLUE, value[0], WEEKS, NULL}},
        .low = has_range(v->total) ? value[1] : NULL,
        .high = value[2]};

    for (size_t w = 0; w < chart.points; w++) {
        point[w].label = tl_json_get_str(tl_json_at(shown, w), "from");
        point[w].title = tl_json_get_str(tl_json_at(shown, w), "title");
        point[w].later = true;
    }
    return tl_chart_bars(&chart);
}

static void set_weeks(const struct view *v, const struct tl_json *rows)
{
    static const char *const keys[] = {"expected_minor", "low_minor", "high_minor"};
    struct tl_json *shown = tl_json_array();
    int64_t value[3][WEEKS] = {{0}};

    for (size_t i = 0; i < tl_json_count(rows) && tl_json_count(shown) < WEEKS; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct tl_json *week;

        if (tl_json_get_int(row, "currency") != v->currency)
            continue;
        for (size_t k = 0; k < 3u; k++)
            value[k][tl_json_count(shown)] = tl_json_get_int(row, keys[k]);
        week = amounts_of(v, row, has_range(v->total));
        tl_json_set(week, "from", tl_say_date(tl_json_get(row, "from_on")));
        tl_json_set(week, "title",
                    tl_say(has_range(v->total) ? "Week of %s: %s (%s)" : "Week of %s: %s%s",
                           tl_json_get_str(week, "from"), tl_json_get_str(week, "expected"),
                           tl_json_get_str(week, "range")));
        tl_json_add(shown, week);
    }
    tl_json_set(v->page->data, "chart", chart_of(v, shown, (const int64_t(*)[WEEKS])value));
    tl_json_set(v->page->data, "weeks", shown);
}

/* With dates, the report reads only what is stored. */
static enum tl_status stored_weeks(struct tl_page *page, int32_t since, int32_t until,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_report_request request = {.report = TL_REPORT_FORECAST,
                                              .has_since = true,
                                              .since = since,
                                              .has_until = true,
                                              .until = until};

    return tl_report(page->ws, &request, sink, why);
}

static enum tl_status set_cash(const struct view *v, struct tl_why *why)
{
    struct tl_json *cash = amounts_of(v, v->total, has_range(v->total));
    struct tl_sink *sink = tl_page_sink(v->page);
    int32_t day = tl_today();
    enum tl_status status = TL_OK;

    if (tl_json_get_bool(v->total, "renewed"))
        status = tl_report(v->page->ws, &(struct tl_report_request){.report = TL_REPORT_FORECAST},
                           sink, why);
    else if (tl_date_parse(tl_bytes_str(tl_json_get_str(v->learned, "predicted_on")), &day))
        status = stored_weeks(v->page, day, day, sink, why);
    set_weeks(v, tl_sink_tree_value(sink));
    TL_SET(cash, TL_TREE("open", money(v, v->total, "open_minor")),
           TL_TREE("rest", tl_say_money(tl_json_get_int(v->total, "open_minor") -
                                            tl_json_get_int(v->total, "expected_minor"),
                                        v->currency)),
           TL_TREE("debts",
                   tl_say_count(tl_json_get_int(v->total, "debts"), "open case", "open cases")),
           TL_BOOL("narrow", !has_range(v->total)), TL_BOOL("stale", day < tl_today() - 1),
           TL_TREE("first", tl_json_keep(tl_json_at(tl_json_get(v->page->data, "weeks"), 0))));
    tl_json_set(v->page->data, "cash", cash);
    return status;
}

/* ---- how well it has done ---- */

static struct tl_json *result_of(const struct tl_json *method)
{
    const char *model = tl_json_get_chars(method, "model_result");
    const char *baseline = tl_json_get_chars(method, "baseline_result");
    const char *measure = "Ranking, where 0.50 is chance and 1 is perfect";

    if (tl_json_has_str(method, "output", "date"))
        measure = "Average miss";
    if (tl_json_has_str(method, "output", "cash"))
        measure = "Weekly miss";
    if (baseline == NULL)
        return NULL;
    return model != NULL ? tl_say("%s: model %s, simple rule %s.", measure, model, baseline)
                         : tl_say("%s: %s.", measure, baseline);
}

static void set_methods(const struct view *v)
{
    const struct tl_json *methods = tl_json_get(v->learned, "methods");
    struct tl_json *shown = tl_json_array();

    TL_EACH_ITEM (method, methods) {
        struct tl_json *row =
            TL_OBJECT(TL_TREE("title", tl_say_label(tl_json_get_str(method, "title"))),
                      TL_BOOL("model", tl_json_has_str(method, "method", "model")),
                      TL_STR("baseline", tl_json_get_str(method, "baseline")),
                      TL_STR("reason", tl_json_get_str(method, "reason")));

        tl_json_set(row, "result", result_of(method));
        if (tl_json_get(method, "held_bp") != NULL)
            tl_json_set(row, "held", tl_say("%d%%", (int)tl_json_get_int(method, "held_bp") / 100));
        tl_json_add(shown, row);
    }
    tl_json_set(v->page->data, "methods", shown);
}

static void set_learned(const struct view *v)
{
    static const char *const counts[] = {"past_invoices", "estimated", "excluded"};
    struct tl_json *learned =
        TL_OBJECT(TL_TREE("trained", tl_say_date(tl_json_get(v->learned, "trained_on"))),
                  TL_TREE("paid", tl_say_count(tl_json_get_int(v->learned, "paid_debts"),
                                               "paid debt", "paid debts")));

    for (size_t i = 0; i < TL_COUNT(counts); i++)
        if (tl_json_get_int(v->learned, counts[i]) > 0)
            tl_json_set(learned, counts[i], tl_say_number(tl_json_get_int(v->learned, counts[i])));
    tl_json_set(v->page->data, "learned", learned);
    tl_json_set(v->page->data, "as_of", tl_say_date(tl_json_get(v->learned, "predicted_on")));
    set_methods(v);
}

static void set_past(const struct view *v)
{
    const struct tl_json *past = tl_json_get(v->learned, "past");
    struct tl_json *shown = tl_json_array();
    size_t ranged = 0;
    size_t held = 0;

    TL_EACH_ITEM (one, past) {
        struct tl_json *row;

        if (tl_json_get_int(one, "currency") != v->currency)
            continue;
        row = amounts_of(v, one, has_range(one));
        ranged += has_range(one);
        held += has_range(one) && tl_json_get_bool(one, "held");
        tl_json_set(row, "made", tl_say_date(tl_json_get(one, "made_on")));
        tl_json_set(row, "received", money(v, one, "received_minor"));
        tl_json_set_bool(row, "missed", has_range(one) && !tl_json_get_bool(one, "held"));
        tl_json_set(row, "ended", tl_say_count(tl_json_get_int(one, "weeks"), "week", "weeks"));
        tl_json_set(row, "expected_so_far", money(v, one, "expected_so_far_minor"));
        tl_json_set(row, "received_so_far", money(v, one, "received_so_far_minor"));
        tl_json_add(shown, row);
    }
    if (ranged > 0)
        tl_json_set(v->page->data, "past_held", tl_say("%zu of %zu", held, ranged));
    tl_json_set(v->page->data, "past", shown);
}

/* ---- handlers ---- */

static void show(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct view v = {.page = page};
    struct tl_why why = {0};
    enum tl_status status = tl_forecast_learn(page->ws, TL_FORECAST_NOTHING, NULL, sink, &why);

    v.learned = tl_sink_tree_value(sink);
    choose_currency(&v);
    if (status == TL_OK && v.total != NULL)
        status = set_cash(&v, &why);
    if (tl_json_get(v.learned, "trained_on") != NULL)
        set_learned(&v);
    set_past(&v);
    if ((page->can & TL_CAN_BOOKKEEP) != 0)
        tl_json_set(page->data, "connections", tl_past_books_names(page->ws));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "portfolio/forecast", "Cash forecast");
}

/* After a payment, the forecast is made again from all debts. */
static void show_or_defer(struct tl_page *page)
{
    if (!tl_page_is_large(page) || !tl_page_defer(page))
        show(page);
}

static void send_weeks(struct tl_page *page)
{
    struct tl_why why = {0};
    const enum tl_status status =
        stored_weeks(page, tl_today() - 366, tl_today(), tl_page_csv(page, "forecasts.csv"), &why);

    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}

static void send_scores(struct tl_page *page)
{
    tl_page_saw(page, NULL);
    (void)tl_page_download(page, &tl_op_learn_scores, NULL, "scores.csv");
}

static void send_models(struct tl_page *page)
{
    struct tl_sink *sink = tl_sink_json(tl_page_file(page, "application/json", "models.json"));
    struct tl_why why = {0};
    const enum tl_status status = tl_forecast_models(page->ws, sink, &why);

    tl_sink_free(sink);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}

static void load(struct tl_page *page)
{
    struct tl_json *args =
        tl_page_args(page, &tl_op_learn, "history encoding currency source connection");
    const struct tl_json *result;
    const struct tl_json *loaded;

    tl_json_set_bool(args, "later", true);
    result = tl_page_change(page, &tl_op_learn, args);
    if (result == NULL) {
        show(page);
        return;
    }
    loaded = tl_json_get(result, "loaded");
    tl_page_notice(page,
                   "Invoices read: %d, of which %d are new. Of their %d customers, you already "
                   "have %d. The daily routine learns from them in its next round.",
                   (int)tl_json_get_int(loaded, "read"), (int)tl_json_get_int(loaded, "added"),
                   (int)tl_json_get_int(loaded, "customers"),
                   (int)tl_json_get_int(loaded, "matched"));
    tl_page_go(page, HERE);
}

static void forget(struct tl_page *page)
{
    const struct tl_json *result =
        tl_page_change(page, &tl_op_learn_forget,
                       tl_page_args(page, &tl_op_learn_forget, "currency source customer"));

    if (result == NULL) {
        show(page);
        return;
    }
    tl_page_notice(page, "Past invoices deleted: %d.",
                   (int)tl_json_get_int(tl_json_get(result, "loaded"), "deleted"));
    tl_page_go(page, HERE);
}

const struct tl_page_route tl_forecast_routes[] = {
    {"GET", HERE, show_or_defer, TL_CAN_VIEW, 0},
    {"GET", HERE "/weeks.csv", send_weeks, TL_CAN_VIEW, 0},
    {"GET", HERE "/scores.csv", send_scores, TL_CAN_VIEW | TL_CAN_PERSONAL, 0},
    {"GET", HERE "/models.json", send_models, TL_CAN_VIEW, 0},
    {"POST", HERE "/history", load, TL_CAN_BOOKKEEP, TL_PAGE_UPLOAD},
    {"POST", HERE "/forget", forget, TL_CAN_BOOKKEEP, 0},
    {.method = NULL}};

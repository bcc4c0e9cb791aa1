/* The explorer's first page: what was verified, the members, the newest checkpoint, and charts. */
#include "ledger.h"

#include "base/mem.h"
#include "charts/chart.h"
#include "pages/portfolio/portfolio.h"

#include "tl/case_timeline.h"

#define EPOCHS_SHOWN 3u
#define STAGE_PIXELS 24u /* of the chart that stands beside the stages */

static enum tl_status count(struct tl_workspace *ws, const struct tl_json *args,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_operation_call(
        ws, &(struct tl_arguments){.operation = &tl_op_ledger_figures, .args = args}, sink, why);

    if (status == TL_OK)
        *out = tl_json_keep(tl_sink_tree_value(sink));
    tl_sink_free(sink);
    return status;
}

static const struct tl_figures_kind figures_kind = {"ledger", count};

/* The rows in one currency, for the caller.  Amounts in different currencies are never added. */
static struct tl_json *rows_in(const struct tl_json *rows, int64_t currency)
{
    struct tl_json *found = tl_json_array();

    TL_EACH_ITEM (row, rows)
        if (tl_json_get_int(row, "currency") == currency)
            tl_json_add(found, tl_json_keep(row));
    return found;
}

static struct tl_json *stage_bars(const struct tl_json *stages)
{
    struct tl_json *bars = tl_json_array();
    int64_t most = 0;

    TL_EACH_ITEM (row, stages)
        most = tl_json_get_int(row, "cases") > most ? tl_json_get_int(row, "cases") : most;
    TL_EACH_ITEM (row, stages) {
        const char *stage = tl_json_get_str(row, "stage");
        const struct tl_chart_part part = {tl_json_get_int(row, "cases"), TL_CHART_GREEN};

        tl_json_add(bars, TL_OBJECT(TL_TREE("name", tl_say_label(tl_stage_title(stage))),
                                    TL_TREE("link", TL_LINK("/ledger/cases", "stage", stage)),
                                    TL_TREE("cases", tl_say_number(part.value)),
                                    TL_TREE("owed", tl_say_row_amount(row, "owed_minor")),
                                    TL_TREE("meter", tl_chart_meter(&part, 1, most))));
    }
    return bars;
}

/* 2026-03 becomes a count of months. */
static int64_t month_number(const struct tl_json *row)
{
    char first[16];
    int32_t day = 0;

    TL_FORMAT(first, "%.7s-01", tl_json_get_str(row, "month"));
    if (!tl_date_parse(tl_bytes_str(first), &day))
        return 0;
    return (int64_t)tl_date_to_civil(day).year * 12 + tl_date_to_civil(day).month - 1;
}

/* The chart has a bar for every month from the first to the last, also for one without money. */
static struct tl_json *money_card(const struct tl_json *months, int64_t currency, size_t stages)
{
    const int64_t first = month_number(tl_json_at(months, 0));
    const size_t points =
        (size_t)(month_number(tl_json_at(months, tl_json_count(months) - 1u)) - first) + 1u;
    struct tl_chart_point *point = tl_mem_new(points, sizeof *point);
    int64_t *value = tl_mem_new(points, sizeof *value);
    struct tl_json *texts = tl_json_array();
    struct tl_json *rows = tl_json_array();
    struct tl_json *card =
        TL_OBJECT(TL_TREE("total", tl_say_money(tl_json_sum(months, "amount_minor"), currency)));

    for (size_t i = 0; i < points; i++) {
        const int64_t month = first + (int64_t)i;
        struct tl_json *name = tl_say("%04d-%02d", (int)(month / 12), (int)(month % 12) + 1);

        tl_json_add(texts, tl_say_date(name));
        point[i].label = tl_json_chars(tl_json_at(texts, i));
        tl_json_free(name);
    }
    TL_EACH_ITEM (row, months) {
        value[month_number(row) - first] = tl_json_get_int(row, "amount_minor");
        tl_json_add(rows, TL_OBJECT(TL_TREE("month", tl_say_date(tl_json_get(row, "month"))),
                                    TL_TREE("payments", tl_explorer_count(row, "payments")),
                                    TL_TREE("amount", tl_say_row_amount(row, "amount_minor"))));
    }
    tl_json_set(card, "chart",
                tl_chart_bars(&(struct tl_chart){
                    .summary = "A chart of the money collected in each month. The table below it "
                               "has the same figures.",
                    .unit = tl_portfolio_unit(currency),
                    .point = point,
                    .height = (uint32_t)stages * STAGE_PIXELS,
                    .points = points,
                    .series = {{.color = TL_CHART_BLUE, .value = value, .count = points}}}));
    tl_json_set(card, "months", rows);
    tl_json_free(texts);
    tl_mem_free(value);
    tl_mem_free(point);
    return card;
}

/* Each currency gets its own pair of charts. */
static struct tl_json *charts_of(const struct tl_json *figures)
{
    const struct tl_json *all = tl_json_get(figures, "stages");
    struct tl_json *charts = tl_json_array();

    TL_EACH_ITEM (row, all) {
        const int64_t currency = tl_json_get_int(row, "currency");
        struct tl_json *stages = rows_in(all, currency);
        struct tl_json *months = rows_in(tl_json_get(figures, "months"), currency);

        if (tl_json_at(stages, 0) == row)
            tl_json_add(
                charts,
                TL_OBJECT(
                    TL_TREE("stages", stage_bars(stages)),
                    TL_TREE("owed", tl_say_money(tl_json_sum(stages, "owed_minor"), currency)),
                    TL_TREE("money", tl_json_count(months) > 0
                                         ? money_card(months, currency, tl_json_count(stages))
                                         : NULL)));
        tl_json_free(stages);
        tl_json_free(months);
    }
    return charts;
}

static struct tl_json *checkpoint_of(struct tl_page *page, const struct tl_json *ledger)
{
    struct tl_json *facts = tl_json_array();

    tl_fact(facts, "Block", tl_explorer_number(ledger, "height"), "/ledger/blocks/");
    tl_fact(facts, "Time", tl_explorer_date(ledger, "time"), NULL);
    tl_fact(facts, "Days closed through", tl_explorer_date(ledger, "closed_on"), NULL);
    tl_fact(facts, "Records in the log", tl_explorer_count(ledger, "records"), NULL);
    tl_fact(facts, "Signed by", tl_explorer_members(page, ledger, "signed_by"), NULL);
    tl_fact_id(facts, "Log root", tl_json_get_chars(ledger, "log_root"));
    tl_fact_id(facts, "State root", tl_json_get_chars(ledger, "state_root"));
    return TL_OBJECT(TL_TREE("facts", facts));
}

void tl_explore_overview(struct tl_page *page)
{
    const struct tl_json *ledger = tl_explorer_ask(page, &tl_op_ledger, NULL);
    const struct tl_json *figures;

    if (ledger == NULL || !tl_explorer_membership(page, EPOCHS_SHOWN))
        return;
    TL_SET(page->data, TL_SHARED("id", ledger),
           TL_FILLED("successor", tl_json_get_str(ledger, "successor")),
           TL_TREE("checkpoint", checkpoint_of(page, ledger)));
    figures = tl_page_figures(page, &figures_kind, NULL);
    if (figures != NULL)
        tl_json_set(
            page->data, "figures",
            TL_OBJECT(TL_TREE("charts", charts_of(figures)),
                      TL_TREE("violations", tl_explorer_count(figures, "violations")),
                      TL_TREE("denied", tl_explorer_count(figures, "denied")),
                      TL_TREE("blocked",
                              tl_json_get_int(figures, "blocked_steps") > 0
                                  ? tl_say_count(tl_json_get_int(figures, "blocked_steps"),
                                                 "step of a policy is", "steps of policies are")
                                  : NULL),
                      TL_TREE("changes", tl_explorer_number(ledger, "epoch"))));
    tl_explorer_show(page, "ledger/overview", "Overview");
}

/* The card "From message to payment", and its CSV file. */
#include "portfolio.h"

#include "charts/chart.h"
#include "result/emit.h"
#include "web/words.h"

#include "tl/funnel.h"

static const struct {
    const char *key;
    const char *heading;
    const char *bar; /* NULL: it has none */
} figures[] = {
    {"messages", "Messages", NULL},          {"customers", "Customers", "Customers written to"},
    {"signed_in", "Signed in", "Signed in"}, {"agreed", "Agreed", "Agreed to a plan or settlement"},
    {"paid", "Paid", "Paid on the portal"},  {"disputed", "Disputed", NULL},
    {"opted_out", "Opted out", NULL}};
#define FIGURES TL_COUNT(figures)

static struct tl_json *figure_of(const struct tl_json *row, size_t i)
{
    return tl_portfolio_cell(figures[i].heading, true,
                             tl_say_number(tl_json_get_int(row, figures[i].key)), NULL);
}

static struct tl_json *share_of(const struct tl_json *total, const char *key)
{
    const int64_t all = tl_json_get_int(total, "customers");

    return tl_say_rate(all > 0 ? (tl_json_get_int(total, key) * 10000 + all / 2) / all : 0);
}

static struct tl_json *name_of(const struct tl_json *row)
{
    const char *step = tl_json_get_chars(row, "step");
    struct tl_json *label =
        step == NULL ? NULL
                     : tl_say_label(strcmp(step, "predue_reminder") == 0 ? "early reminder" : step);
    struct tl_json *name =
        label == NULL ? tl_say("All")
                      : tl_say("%s by %s", tl_json_chars(label), tl_json_get_chars(row, "channel"));

    tl_json_free(label);
    return name;
}

static struct tl_json *rows_of(const struct tl_json *all, size_t from, size_t to)
{
    struct tl_json *rows = tl_json_array();

    for (size_t at = from; at < to; at++) {
        struct tl_json *row = tl_json_object();
        struct tl_json *cells = tl_json_array();

        for (size_t i = 0; i < FIGURES; i++)
            tl_json_add(cells, figure_of(tl_json_at(all, at), i));
        tl_json_set(row, "head", tl_portfolio_cell("", false, name_of(tl_json_at(all, at)), NULL));
        tl_json_set(row, "cells", cells);
        tl_json_add(rows, row);
    }
    return rows;
}

static struct tl_json *table_of(const struct tl_json *all, const char *period)
{
    const size_t count = tl_json_count(all) - 1u;
    struct tl_json *table = tl_json_object();
    struct tl_json *headings = tl_json_array();
    struct tl_json *sums = tl_json_object();

    tl_json_add(headings, tl_portfolio_cell("Message", false, NULL, NULL));
    for (size_t i = 0; i < FIGURES; i++)
        tl_json_add(headings, tl_portfolio_cell(figures[i].heading, true, NULL, NULL));
    tl_json_set(sums, "rows", rows_of(all, count, count + 1u));
    TL_SET(table, TL_STR("caption", tl_funnel_shape.title),
           TL_TREE("csv", TL_LINK("/portfolio/funnel.csv", "period", period, "amounts", "plain")),
           TL_TREE("headings", headings), TL_TREE("rows", rows_of(all, 0, count)),
           TL_TREE("sums", sums));
    return table;
}

static struct tl_json *bar_of(const struct tl_json *total, size_t i)
{
    const struct tl_chart_part part = {tl_json_get_int(total, figures[i].key), TL_CHART_GREEN};
    struct tl_json *bar =
        TL_OBJECT(TL_STR("name", figures[i].bar), TL_TREE("value", figure_of(total, i)));

    tl_json_set(bar, "share", share_of(total, figures[i].key));
    tl_json_set(bar, "meter", tl_chart_meter(&part, 1, tl_json_get_int(total, "customers")));
    return bar;
}

struct tl_json *tl_card_funnel(const struct tl_counts *counts)
{
    const struct tl_json *all = tl_counts_rows(counts, "funnel");
    const struct tl_json *total;
    struct tl_json *card;
    struct tl_json *bars;

    if (tl_json_count(all) == 0)
        return NULL;
    total = tl_json_at(all, tl_json_count(all) - 1u);
    card = tl_json_object();
    bars = tl_json_array();
    for (size_t i = 0; i < FIGURES; i++)
        if (figures[i].bar != NULL)
            tl_json_add(bars, bar_of(total, i));
    TL_SET(card, TL_TREE("bars", bars), TL_TREE("disputed", share_of(total, "disputed")),
           TL_TREE("opted_out", share_of(total, "opted_out")),
           TL_TREE("table", table_of(all, counts->period->name)));
    return card;
}

void tl_portfolio_send_funnel(struct tl_page *page)
{
    struct tl_counts counts;
    struct tl_why why = {0};
    struct tl_json *rows;
    enum tl_status status;

    if (!tl_counts_get(page, &counts)) {
        if (counts.period != NULL)
            tl_page_show(page, "portfolio/overview", "Reports");
        return;
    }
    rows = tl_json_keep(tl_counts_rows(&counts, "funnel"));
    status =
        tl_emit(tl_page_csv(page, "from-message-to-payment.csv"), &tl_funnel_shape, &rows, &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}

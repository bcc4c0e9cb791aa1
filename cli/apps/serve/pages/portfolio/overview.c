/* The Portfolio page, its CSV files and the area's routes. */
#include "portfolio.h"

#include "aging.h"

#include "base/currency.h"
#include "pages/areas.h"
#include "result/emit.h"
#include "web/words.h"

#define CURRENCIES 1000
#define CAMPAIGNS  6u

static struct tl_json *currency_name(int64_t number)
{
    const struct tl_currency *currency = tl_currency_numbered(number);

    return currency != NULL ? tl_json_str(currency->code) : tl_say("currency %03d", (int)number);
}

static void add_choice(struct tl_json *choices, struct tl_json *text,
                       const struct tl_counts *counts, const struct tl_period *period,
                       int64_t currency)
{
    struct tl_json *choice = tl_json_object();
    char digits[24];

    TL_FORMAT(digits, "%03d", (int)currency);
    TL_SET(choice, TL_TREE("text", text),
           TL_TREE("link", TL_LINK("/portfolio", "period", period->name, "currency", digits)),
           TL_BOOL("current", period == counts->period && currency == counts->currency));
    tl_json_add(choices, choice);
}

static void set_switch(struct tl_page *page, const char *name, struct tl_json *choices)
{
    struct tl_json *holder = TL_OBJECT(TL_TREE("choices", choices));

    if (tl_json_count(choices) > 1)
        tl_json_set(page->data, name, holder);
    else
        tl_json_free(holder);
}

/* For each currency: 0 if no figure has it, and otherwise more for more open cases. */
static void weigh(const struct tl_counts *counts, int64_t weight[CURRENCIES])
{
    static const char *const figures[] = {"strategy",  "move",     "placement",
                                          "agency",    "creditor", "collector",
                                          "collected", "before",   "aging"};

    for (size_t f = 0; f < TL_COUNT(figures); f++) {
        const struct tl_json *rows = tl_counts_rows(counts, figures[f]);

        TL_EACH_ITEM (row, rows) {
            int64_t *of = &weight[tl_json_get_int(row, "currency")];

            if (f == 0 || *of == 0)
                *of = 1 + (f == 0 ? tl_json_get_int(row, "cases") : 0);
        }
    }
}

/* False: there is nothing to show.  A currency that was asked for is shown even without figures. */
static bool choose_currency(struct tl_page *page, struct tl_counts *counts)
{
    const int64_t asked = tl_page_number(page, "currency", CURRENCIES);
    int64_t weight[CURRENCIES] = {0};
    struct tl_json *choices = tl_json_array();

    weigh(counts, weight);
    if (asked < CURRENCIES)
        weight[asked] = INT64_MAX;
    for (int64_t i = 0; i < CURRENCIES; i++)
        counts->currency = weight[i] > weight[counts->currency] ? i : counts->currency;
    for (int64_t i = 0; i < CURRENCIES; i++)
        if (weight[i] != 0)
            add_choice(choices, currency_name(i), counts, counts->period, i);
    set_switch(page, "currencies", choices);
    return weight[counts->currency] != 0;
}

static void set_heading(struct tl_page *page, const struct tl_counts *counts)
{
    struct tl_json *choices = tl_json_array();
    struct tl_json *since = tl_say_day((int32_t)tl_json_get_int(counts->then, "since"));
    struct tl_json *until = tl_say_day((int32_t)tl_json_get_int(counts->then, "until"));
    struct tl_json *currency = currency_name(counts->currency);

    for (size_t i = 0; i < TL_PERIODS; i++)
        add_choice(choices, tl_json_str(tl_periods[i].title), counts, &tl_periods[i],
                   counts->currency);
    set_switch(page, "periods", choices);
    tl_json_set(page->data, "about",
                tl_say("%s to %s, in %s", tl_json_chars(since), tl_json_chars(until),
                       tl_json_chars(currency)));
    tl_json_free(since);
    tl_json_free(until);
    tl_json_free(currency);
}

static void set_table(struct tl_page *page, const char *name, const struct tl_counts *counts,
                      enum tl_report_by by)
{
    const struct tl_shown shown = tl_counts_figure(counts, by);

    tl_json_set(page->data, name, tl_shown_table(&shown));
}

static void set_cards(struct tl_page *page, const struct tl_counts *counts)
{
    struct tl_json *recovery = tl_card_recovery(counts);
    struct tl_json *ranking = tl_card_ranking(counts);

    TL_SET(page->data, TL_TREE("headlines", tl_card_headlines(counts)),
           TL_TREE("collected", tl_card_collected(counts)), TL_TREE("owed", tl_card_owed(counts)),
           TL_TREE("funnel", tl_card_funnel(counts)), TL_TREE("moves", tl_card_moves(counts)));
    tl_json_set(page->data, "campaigns", tl_card_campaigns(page, CAMPAIGNS));
    if (recovery != NULL || ranking != NULL)
        tl_json_set(page->data, "placements",
                    TL_OBJECT(TL_TREE("recovery", recovery), TL_TREE("ranking", ranking)));
    set_table(page, "agencies", counts, TL_REPORT_BY_AGENCY);
    set_table(page, "creditors", counts, TL_REPORT_BY_CREDITOR);
    set_table(page, "collectors", counts, TL_REPORT_BY_COLLECTOR);
    if (!tl_page_is_alone(page)) /* it compares the versions of policies */
        set_table(page, "strategies", counts, TL_REPORT_BY_STRATEGY);
}

static void show_overview(struct tl_page *page)
{
    struct tl_counts counts;
    const bool counted = tl_counts_get(page, &counts);

    if (counts.period == NULL)
        return;
    if (counted && choose_currency(page, &counts)) {
        set_heading(page, &counts);
        set_cards(page, &counts);
    } else if (counted) {
        tl_json_set_bool(page->data, "empty", true);
    }
    tl_page_show(page, "portfolio/overview", "Reports");
}

/* The rows that the page shows, so that the file has the same figures. */
static void send_figures(struct tl_page *page)
{
    const char *name = tl_page_value(page, "figure");
    const struct tl_view *view = tl_view_named(name);
    struct tl_counts counts;
    struct tl_why why = {0};
    struct tl_json *rows;
    enum tl_status status;

    if (!tl_counts_get(page, &counts)) {
        if (counts.period != NULL)
            tl_page_show(page, "portfolio/overview", "Reports");
        return;
    }
    rows = view != NULL ? tl_json_keep(tl_counts_rows(&counts, name)) : NULL;
    if (rows == NULL) {
        (void)tl_page_refuse(page, 404, "This link does not name a figure of the portfolio.");
        return;
    }
    TL_TEXT(file, "portfolio-by-%s.csv", name);
    status = tl_emit(tl_page_csv(page, file), tl_report_shape(TL_REPORT_PORTFOLIO, view->by), &rows,
                     &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
}

const struct tl_page_route tl_portfolio_routes[] = {
    {"GET", "/portfolio", show_overview, TL_CAN_VIEW, 0},
    {"GET", "/portfolio/figures.csv", send_figures, TL_CAN_VIEW, 0},
    {"GET", "/portfolio/funnel.csv", tl_portfolio_send_funnel, TL_CAN_VIEW, 0},
    {"GET", "/portfolio/campaigns", tl_campaigns_show, TL_CAN_VIEW, 0},
    {"POST", "/portfolio/campaigns", tl_campaigns_start, TL_CAN_MANAGE, TL_PAGE_LONG},
    {"POST", "/portfolio/campaigns/stop", tl_campaigns_stop, TL_CAN_MANAGE, TL_PAGE_LONG},
    {"GET", "/portfolio/cases", tl_portfolio_show_cases, TL_CAN_VIEW, 0},
    {"GET", "/portfolio/cases.csv", tl_portfolio_send_cases, TL_CAN_VIEW | TL_CAN_PERSONAL, 0},
    {"GET", "/portfolio/aging", tl_aging_show, TL_CAN_VIEW, 0},
    {"GET", "/portfolio/aging.csv", tl_aging_send, TL_CAN_VIEW | TL_CAN_PERSONAL, 0},
    {.method = NULL}};

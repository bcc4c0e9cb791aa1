/* Runs the reports that the overview shows, through the cache of slow figures. */
#include "portfolio.h"

#include "tl/funnel.h"

const struct tl_period tl_periods[TL_PERIODS] = {
    {"4-weeks", "4 weeks", 28}, {"12-weeks", "12 weeks", 84}, {"year", "Year", 0}};
#define USUAL_PERIOD (&tl_periods[1])

static const struct tl_period *period_named(const char *name)
{
    for (size_t i = 0; name != NULL && i < TL_PERIODS; i++)
        if (strcmp(tl_periods[i].name, name) == 0)
            return &tl_periods[i];
    return name == NULL ? USUAL_PERIOD : NULL;
}

static enum tl_report_by step_of(const struct tl_period *period)
{
    return period->days != 0 ? TL_REPORT_BY_WEEK : TL_REPORT_BY_MONTH;
}

/* ---- counting ---- */

struct counter {
    struct tl_workspace *ws;
    struct tl_report_request request;
    struct tl_json *out;
    struct tl_why *why;
    enum tl_status status;
};

static void add_report(struct counter *c, const char *name, enum tl_report_kind report,
                       enum tl_report_by by)
{
    struct tl_sink *sink = tl_sink_tree();

    c->request.report = report;
    c->request.by = by;
    c->request.book = true;
    if (c->status == TL_OK)
        c->status = tl_report(c->ws, &c->request, sink, c->why);
    tl_json_set(c->out, name, tl_json_keep(tl_sink_tree_value(sink)));
    tl_sink_free(sink);
}

static void add_figure(struct counter *c, enum tl_report_by by)
{
    add_report(c, tl_name_of(&tl_report_by_words, by), TL_REPORT_PORTFOLIO, by);
}

static void add_funnel(struct counter *c)
{
    const struct tl_funnel_request request = {.since = {.given = true, .days = c->request.since},
                                              .until = {.given = true, .days = c->request.until}};
    struct tl_sink *sink = tl_sink_tree();

    if (c->status == TL_OK)
        c->status = tl_funnel(c->ws, &request, sink, c->why);
    tl_json_set(c->out, "funnel", tl_json_keep(tl_sink_tree_value(sink)));
    tl_sink_free(sink);
}

static enum tl_status count_now(struct tl_workspace *ws, const struct tl_json *args,
                                struct tl_json **out, struct tl_why *why)
{
    struct counter c = {.ws = ws, .out = tl_json_object(), .why = why};

    (void)args;
    add_report(&c, "aging", TL_REPORT_AGING, TL_REPORT_BY_DEFAULT);
    add_figure(&c, TL_REPORT_BY_MOVE);
    add_figure(&c, TL_REPORT_BY_PLACEMENT);
    add_report(&c, "dso", TL_REPORT_DSO, TL_REPORT_BY_DEFAULT);
    *out = c.out;
    return c.status;
}

static int32_t first_day(const struct tl_period *period, int32_t until)
{
    const struct tl_civil day = tl_date_to_civil(until);
    const struct tl_civil first = {day.year - (day.month < 12), day.month % 12 + 1, 1};

    return period->days != 0 ? until - period->days + 1 : tl_date_from_civil(first);
}

static enum tl_status count_period(struct tl_workspace *ws, const struct tl_json *args,
                                   struct tl_json **out, struct tl_why *why)
{
    const struct tl_period *period = period_named(tl_json_get_chars(args, "period"));
    struct counter c = {.ws = ws, .out = tl_json_object(), .why = why};
    int32_t until = 0;
    int32_t since;

    c.status = tl_portfolio_today(ws, &until, why);
    since = first_day(period, until);
    tl_json_set_int(c.out, "since", since);
    tl_json_set_int(c.out, "until", until);
    c.request = (struct tl_report_request){
        .has_since = true, .since = since, .has_until = true, .until = until};
    add_figure(&c, step_of(period));
    add_figure(&c, TL_REPORT_BY_AGENCY);
    add_figure(&c, TL_REPORT_BY_CREDITOR);
    add_figure(&c, TL_REPORT_BY_COLLECTOR);
    add_figure(&c, TL_REPORT_BY_STRATEGY);
    add_report(&c, "collected", TL_REPORT_COLLECTED, TL_REPORT_BY_DEFAULT);
    add_funnel(&c);
    c.request.until = since - 1;
    c.request.since = since - 1 - (until - since);
    add_report(&c, "before", TL_REPORT_PORTFOLIO, TL_REPORT_BY_MONTH);
    *out = c.out;
    return c.status;
}

bool tl_counts_get(struct tl_page *page, struct tl_counts *counts)
{
    static const struct tl_figures_kind now = {"portfolio", count_now};
    static const struct tl_figures_kind then = {"portfolio period", count_period};
    struct tl_json *args;

    *counts = (struct tl_counts){.period = period_named(tl_page_value(page, "period"))};
    if (counts->period == NULL)
        return tl_page_refuse(page, 404, "This link does not name a period of the portfolio.");
    counts->names = page;
    counts->now = tl_page_figures(page, &now, NULL);
    if (counts->now == NULL)
        return false;
    args = TL_OBJECT(TL_STR("period", counts->period->name));
    counts->then = tl_page_figures(page, &then, args);
    return counts->then != NULL;
}

/* ---- reading ---- */

const struct tl_json *tl_counts_rows(const struct tl_counts *counts, const char *name)
{
    const struct tl_json *rows = tl_json_get(counts->now, name);

    return rows != NULL ? rows : tl_json_get(counts->then, name);
}

const struct tl_json *tl_counts_last(const struct tl_counts *counts, const char *name)
{
    const struct tl_json *rows = tl_counts_rows(counts, name);

    for (size_t i = tl_json_count(rows); i > 0; i--)
        if (tl_json_get_int(tl_json_at(rows, i - 1), "currency") == counts->currency)
            return tl_json_at(rows, i - 1);
    return NULL;
}

/* A currency's rows stand together, and end with their total. */
struct tl_shown tl_counts_figure(const struct tl_counts *counts, enum tl_report_by by)
{
    const char *name = tl_name_of(&tl_report_by_words, by);
    struct tl_shown shown = {.view = tl_view_by(by),
                             .period = counts->period->name,
                             .currency = counts->currency,
                             .names = counts->names,
                             .all = tl_counts_rows(counts, name),
                             .total = tl_counts_last(counts, name)};

    for (size_t i = 0; shown.total != NULL && tl_json_at(shown.all, i) != shown.total; i++) {
        if (tl_json_get_int(tl_json_at(shown.all, i), "currency") == counts->currency)
            shown.count++;
        else
            shown.first = i + 1;
    }
    return shown;
}

struct tl_shown tl_counts_over_time(const struct tl_counts *counts)
{
    return tl_counts_figure(counts, step_of(counts->period));
}

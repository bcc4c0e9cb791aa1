/* portfolio.h -- the parts of the Portfolio pages. */
#ifndef TL_PAGES_PORTFOLIO_H
#define TL_PAGES_PORTFOLIO_H

#include "charts/axis.h"
#include "pages/areas.h"
#include "web/page.h"

#include "tl/entry.h"
#include "tl/portfolio.h"

/* ---- views.c: how each figure of the portfolio report reads ---- */

struct tl_view_column {
    const char *key;
    const char *label;
    const char *behind; /* of a rate: the column whose cases it leads to */
    bool hidden;        /* it is only the heading of such a list */
};
#define TL_VIEW_COLUMNS 15u
struct tl_view {
    enum tl_report_by by;
    const char *title;
    const char *head;                                  /* of the first column */
    struct tl_view_column column[TL_VIEW_COLUMNS + 1]; /* ends with a NULL key */
};
const struct tl_view *tl_view_by(enum tl_report_by by);
/* NULL: there is none. */
const struct tl_view *tl_view_named(const char *name);
const struct tl_view_column *tl_view_column(const struct tl_view *view, const char *key);
/* The words for the value in a row's first column; the caller's. */
struct tl_json *tl_view_row_name(const struct tl_view *view, struct tl_page *page,
                                 const char *value);

/* One figure in one currency. */
struct tl_shown {
    const struct tl_view *view;
    const char *period;
    int64_t currency;
    struct tl_page *names;     /* which knows those of parties */
    const struct tl_json *all; /* the report's rows */
    size_t first;
    size_t count;                /* without the total */
    const struct tl_json *total; /* NULL: it has no rows */
};
const struct tl_json *tl_shown_row(const struct tl_shown *shown, size_t index);
/* These give the caller a part of a template's tree.  A cell links to the cases behind it. */
struct tl_json *tl_shown_name(const struct tl_shown *shown, const struct tl_json *row);
struct tl_json *tl_shown_cell(const struct tl_shown *shown, const struct tl_json *row,
                              const char *key);
/* NULL without rows. */
struct tl_json *tl_shown_table(const struct tl_shown *shown);
/* It takes `text` and `link`, which may be NULL. */
struct tl_json *tl_portfolio_cell(const char *label, bool figure, struct tl_json *text,
                                  struct tl_json *link);

/* ---- counts.c: the figures, from the server's cache ---- */

struct tl_period {
    const char *name; /* in a link */
    const char *title;
    int32_t days; /* 0: twelve calendar months */
};
#define TL_PERIODS 3u
extern const struct tl_period tl_periods[TL_PERIODS];

struct tl_counts {
    const struct tl_period *period;
    int64_t currency;
    struct tl_page *names; /* which knows those of parties */
    /* Objects with an array of rows for each report. */
    const struct tl_json *now;
    const struct tl_json *then; /* of the period; it also has "since" and "until" */
};
/* It reads the period from the request.  False: the page has an answer, or says what is wrong;
 * `period` is NULL in the first case. */
bool tl_counts_get(struct tl_page *page, struct tl_counts *counts);
/* The rows of a report or grouping, in all currencies. */
const struct tl_json *tl_counts_rows(const struct tl_counts *counts, const char *name);
struct tl_shown tl_counts_figure(const struct tl_counts *counts, enum tl_report_by by);
/* By week or by month, as the period has it. */
struct tl_shown tl_counts_over_time(const struct tl_counts *counts);
/* The last row in the currency; or NULL. */
const struct tl_json *tl_counts_last(const struct tl_counts *counts, const char *name);

/* ---- the cards of the overview, for the caller; NULL: there is no such card ---- */

struct tl_json *tl_card_headlines(const struct tl_counts *counts);
struct tl_json *tl_card_collected(const struct tl_counts *counts);
struct tl_json *tl_card_owed(const struct tl_counts *counts);
struct tl_json *tl_card_moves(const struct tl_counts *counts);
struct tl_json *tl_card_recovery(const struct tl_counts *counts);
struct tl_json *tl_card_ranking(const struct tl_counts *counts);

/* How a chart writes amounts in that currency. */
struct tl_chart_unit tl_portfolio_unit(int64_t number);

/* ---- funnel.c ---- */

struct tl_json *tl_card_funnel(const struct tl_counts *counts);
void tl_portfolio_send_funnel(struct tl_page *page);

/* ---- campaigns.c ---- */

/* The newest, at most that many; NULL: there is none. */
struct tl_json *tl_card_campaigns(struct tl_page *page, size_t most);
void tl_campaigns_show(struct tl_page *page);
void tl_campaigns_start(struct tl_page *page);
void tl_campaigns_stop(struct tl_page *page);

/* ---- cases.c ---- */

void tl_portfolio_show_cases(struct tl_page *page);
void tl_portfolio_send_cases(struct tl_page *page);

#endif

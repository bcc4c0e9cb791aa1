/* portfolio.h -- how a figure of the portfolio report is defined.
 *
 * A figure is a few queries that give facts: rows with `case_id`, `currency`, `grp` (the row of the
 * report), `place` (the order of the rows) and some numbers.  The report adds the facts up by
 * `grp`, and the list behind a figure adds the same facts up by case. */
#ifndef TL_REPORT_PORTFOLIO_H
#define TL_REPORT_PORTFOLIO_H

#include "report.h"

#include <stdio.h>

#define TL_FIGURE_NUMBERS 14u
struct tl_figure_facts {
    const char *sql; /* may read the tables of tl_figure_prelude */
    const char
        *number[TL_FIGURE_NUMBERS + 1]; /* its columns that are the shape's; ends with NULL */
};

/* part / (whole + more), in basis points.  Without a whole there is no rate. */
struct tl_figure_rate {
    const char *key;
    const char *part;
    const char *whole;
    const char *more; /* optional */
};

enum tl_figure_days {
    TL_FIGURE_NOW,     /* it takes no dates */
    TL_FIGURE_30_DAYS, /* the default period */
    TL_FIGURE_12_WEEKS,
    TL_FIGURE_12_MONTHS
};

#define TL_FIGURE_FACTS 4u
struct tl_report_figure {
    enum tl_report_by by;
    struct tl_report_query question; /* only its shape, whose first column has `grp` */
    enum tl_figure_days days;
    struct tl_figure_facts facts[TL_FIGURE_FACTS];
    const struct tl_figure_rate *rates; /* ends with a NULL key; optional */
};

/* portfolio_figures.c.  NULL: there is no such figure. */
const struct tl_report_figure *tl_figure_by(enum tl_report_by by);
/* The pieces of a WITH clause, up to NULL.  Its values are those of tl_figure_run's `cell`. */
extern const char *const tl_figure_prelude[];

/* portfolio.c: one figure, for dates that are settled. */
#define TL_FIGURE_CELLS 4u
struct tl_figure_run {
    const struct tl_report_figure *figure;
    struct tl_casebook *book;
    int32_t since;
    int32_t until;
    char date[2][11];
    struct tl_cell cell[TL_FIGURE_CELLS + 2]; /* the caller may use the last two */
    FILE *sql;                                /* has the prelude */
    char *text;                               /* of `sql`, after tl_figure_text */
    size_t len;
};
/* It updates the database.  After TL_OK, the run must stay where it is until tl_figure_end. */
TL_MUST_USE enum tl_status tl_figure_begin(struct tl_figure_run *run,
                                           const struct tl_report_job *job);
const char *tl_figure_text(struct tl_figure_run *run);
void tl_figure_end(struct tl_figure_run *run);
bool tl_figure_facts_have(const struct tl_figure_facts *facts, const char *number);
/* Adds to a sum, or fails the database's operation if the sum does not fit. */
void tl_figure_add(const struct tl_figure_run *run, int64_t *sum, int64_t more);

#endif

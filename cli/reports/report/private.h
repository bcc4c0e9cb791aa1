/* private.h -- what only the files of reports/report share. */
#ifndef TL_REPORTS_REPORT_PRIVATE_H
#define TL_REPORTS_REPORT_PRIVATE_H

#include "report.h"

#include "replay/shadow.h"
#include "reporting/casebook.h"

/* ---- as_of.c ----
 * Cases as they were at the end of past days, in a temporary database.
 *
 * Its table `stood` has one row for each case and day: date, case_id, currency, stage, ended,
 * charged_off, owed_minor, principal_minor, days_past_due and opened_leaf.  Cases that are undone
 * or only hold credit are left out. */

/* The table is in a transaction, which tl_book_scratch_commit ends (reporting/made.h). */
TL_MUST_USE enum tl_status tl_stood_open(struct tl_casebook *stood, const char *temp_dir,
                                         struct tl_why *why);

/* tl_stood_replay adds one or two closed days, in order, by replaying a ledger.  It is exact. */
TL_MUST_USE enum tl_status tl_stood_replay(struct tl_casebook *stood,
                                           const struct tl_shadow_history *history,
                                           const int32_t *days, size_t count, struct tl_why *why);

/* tl_stood_copy adds the open cases of a day from a member's database, which has each balance as of
 * the case's last change (docs/internals/adr/0037).  *accruing counts the cases that may have
 * accrued interest since. `sees_all`: the key also sees cases that its member has no part in. */
TL_MUST_USE enum tl_status tl_stood_copy(struct tl_casebook *stood, struct tl_casebook *book,
                                         int32_t day, bool sees_all, int64_t *accruing,
                                         struct tl_why *why);

/* What the row `p` of the table `payment` paid of its debt.  An overpayment is the debtor's credit,
 * so it is recovered only when it pays a later charge. */
#define TL_RECOVERED(p)                                                                            \
    "CASE WHEN " p ".earlier_minor = 0 THEN " p ".principal_minor + " p ".interest_minor + " p     \
    ".fee_minor + " p ".cost_minor + " p ".tax_minor ELSE 0 END"

/* collected.c: the report `collected`, which follows the closing of months. */

/* As tl_report_ask, for the member's own reporting database. */
TL_MUST_USE enum tl_status tl_collected_ask(const struct tl_report_job *job,
                                            struct tl_casebook *book);

/* ---- portfolio.c ----
 * How a figure of the portfolio report is defined.
 *
 * A figure is a few queries that give facts: rows with `case_id`, `currency`, `grp` (the row of the
 * report), `place` (the order of the rows) and some numbers.  The report adds the facts up by
 * `grp`, and the list behind a figure adds the same facts up by case. */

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

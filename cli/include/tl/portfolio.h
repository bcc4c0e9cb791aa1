/* tl/portfolio.h -- the cases behind each figure of the portfolio report.
 *
 * The figures come from tl_report with TL_REPORT_PORTFOLIO (tl/reports.h,
 * docs/reference/reports.md).  They count only the member's own business, from its reporting
 * database, and need no audit right.  Each is a sum over cases, so the cases behind it add up to
 * it.  The rules of tl/workspace.h apply. */
#ifndef TL_PORTFOLIO_H
#define TL_PORTFOLIO_H

#include "tl/reports.h"
#include "tl/stored_values.h"

/* The last day that the figures count by default: the business day that is open, or the date of a
 * later payment.  In days since 1970-01-01. */
TL_MUST_USE enum tl_status tl_portfolio_today(struct tl_workspace *ws, int32_t *today,
                                              struct tl_why *why);

/* tl_portfolio_keep_up notes which keys recorded the newest calls and promises.  An agency cannot
 * learn that after a case has left it, so a server calls this every few seconds.  It does a bounded
 * piece of work, and sets *more if some is left. */
TL_MUST_USE enum tl_status tl_portfolio_keep_up(struct tl_workspace *ws, bool *more,
                                                struct tl_why *why);

struct tl_portfolio_cases_request {
    struct tl_report_request report; /* as for the figure */
    uint16_t currency;
    /* The value in the first column of the figure's row; NULL: the total row.  By week or month,
     * ask for the row's dates instead. */
    const char *row;
    const char *column; /* the key of a count or an amount, such as "owed_minor" */
    uint32_t limit;     /* of cases to list; 0: all */
};

/* tl_portfolio_cases lists the cases that add something to the figure, the largest part first.
 * Each has its part as `count` or `amount_minor`; its stage and balance if it is still the
 * member's. The section `sums` follows, for all cases and for those beyond the limit. TL_ERR_USAGE:
 * the figure has no such column. */
TL_MUST_USE enum tl_status tl_portfolio_cases(struct tl_workspace *ws,
                                              const struct tl_portfolio_cases_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

#endif

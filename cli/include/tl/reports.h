/* tl/reports.h -- portfolio reports, the general ledger's totals, and the reporting database.
 *
 * The rules of tl/workspace.h apply.  Amounts are minor units of the row's currency, and no sum
 * mixes currencies.  Rates are basis points, truncated toward zero.  Dates in a request are days
 * since 1970-01-01.  docs/reference/reports.md defines each figure. */
#ifndef TL_REPORTS_H
#define TL_REPORTS_H

#include "tl/record.h"
#include "tl/result.h"
#include "tl/workspace.h"

enum tl_report_kind {
    TL_REPORT_AGING,
    TL_REPORT_ROLL_RATES,
    TL_REPORT_CURE,
    TL_REPORT_VINTAGE,
    TL_REPORT_PROMISES,
    TL_REPORT_DISPUTES,
    TL_REPORT_VIOLATIONS,
    TL_REPORT_TIMERS,
    TL_REPORT_PRODUCTIVITY,
    TL_REPORT_COLLECTION_TIME,
    TL_REPORT_TRIAL_BALANCE,
    TL_REPORT_REMITTANCES,
    TL_REPORT_HELD,
    TL_REPORT_COLLECTED,
    TL_REPORT_DSO,
    TL_REPORT_CALL_FIRST,
    TL_REPORT_AGENCIES,
    TL_REPORT_PORTFOLIO, /* see also tl/portfolio.h */
    TL_REPORT_PAYMENTS,  /* for these two, see also tl/months.h */
    TL_REPORT_ROLL_FORWARD,
    TL_REPORT_FORECAST, /* see also tl/forecast.h */
    TL_REPORT_FORGIVEN,
    TL_REPORT_DELINQUENCY
};
#define TL_REPORT_KINDS 23u

enum tl_report_by {
    TL_REPORT_BY_DEFAULT,
    TL_REPORT_BY_ACTOR,
    TL_REPORT_BY_AGENCY,
    TL_REPORT_BY_STRATEGY,
    TL_REPORT_BY_SEGMENT,
    TL_REPORT_BY_CUSTOMER, /* these two are for aging, and those above for productivity */
    TL_REPORT_BY_INVOICE,
    TL_REPORT_BY_AGE, /* these, AGENCY and STRATEGY are for the portfolio */
    TL_REPORT_BY_MOVE,
    TL_REPORT_BY_WEEK,
    TL_REPORT_BY_MONTH,
    TL_REPORT_BY_PLACEMENT,
    TL_REPORT_BY_CREDITOR,
    TL_REPORT_BY_COLLECTOR
};
#define TL_REPORT_GROUPINGS 14u
extern const struct tl_names tl_report_by_words;

/* Bands of days past due, in rising order.  {3, {30, 60, 90}} is the default: current, 1-30, 31-60,
 * 61-90 and over 90.  With other bands the sink gets a shape of its own, which is valid until the
 * operation returns. */
#define TL_BANDS_MAX 12u
struct tl_bands {
    uint32_t count;
    uint32_t last_day[TL_BANDS_MAX];
};

#define TL_REPORT_WITHIN_MAX 100000u

struct tl_report_request {
    enum tl_report_kind report;
    enum tl_report_by by;
    bool has_since;
    int32_t since;
    bool has_until;
    int32_t until;
    bool has_within; /* timers; the default is 30 days */
    uint32_t within;
    struct tl_bands bands; /* aging */
    /* With `ledger` or `height`, the report covers a whole audited ledger, not the key's cases. */
    struct tl_ledger_source source;
    bool book; /* use the reporting database, and no other source */
};

/* The fields of a request that a report accepts, besides `source`. */
enum {
    TL_REPORT_TAKES_BY = 1,
    TL_REPORT_TAKES_SINCE = 2,
    TL_REPORT_TAKES_UNTIL = 4,
    TL_REPORT_TAKES_WITHIN = 8,
    TL_REPORT_TAKES_BOOK = 16,
    TL_REPORT_TAKES_BANDS = 32
};
struct tl_report_info {
    const char *name;
    const char *summary;
    unsigned takes;
};
/* Static data; NULL if there is no such report or grouping. */
const struct tl_report_info *tl_report_info(enum tl_report_kind report);
const struct tl_shape *tl_report_shape(enum tl_report_kind report, enum tl_report_by by);
/* These read a name such as "roll-rates" or "agency".  TL_ERR_USAGE lists the names. */
TL_MUST_USE enum tl_status tl_report_named(const char *name, enum tl_report_kind *report,
                                           struct tl_why *why);
TL_MUST_USE enum tl_status tl_report_by_named(const char *name, enum tl_report_by *by,
                                              struct tl_why *why);

/* tl_report runs one report.  TL_ERR_USAGE: a field has no effect on it.  TL_ERR_DENIED: it needs
 * the whole ledger, and the key lacks the audit right. */
TL_MUST_USE enum tl_status tl_report(struct tl_workspace *ws,
                                     const struct tl_report_request *request, struct tl_sink *sink,
                                     struct tl_why *why);

/* tl_totals lists the debits and credits of the general ledger accounts that the key may see, as
 * the node has them now.  TL_ERR_PARTIAL: they do not fit in one reply. */
extern const struct tl_shape tl_totals_shape;
TL_MUST_USE enum tl_status tl_totals(struct tl_workspace *ws, struct tl_sink *sink,
                                     struct tl_why *why);

/* tl_book_update brings the reporting database up to date, and gives its size and position. */
TL_MUST_USE enum tl_status tl_book_update(struct tl_workspace *ws, struct tl_sink *sink,
                                          struct tl_why *why);

/* tl_book_view updates the database and lists one of its SQL views.  Users can add views, so the
 * shape comes from the database, and is valid only until the operation returns. */
struct tl_book_view_request {
    const char *view;
};
TL_MUST_USE enum tl_status tl_book_view(struct tl_workspace *ws,
                                        const struct tl_book_view_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* tl_book_check compares each case and its payments with the node.  The verdict TL_ERR_PARTIAL:
 * something differs. */
TL_MUST_USE enum tl_status tl_book_check(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);

#endif

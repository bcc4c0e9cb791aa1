/* report.h -- the parts of the reports (tl/reports.h).
 *
 * Most reports are a view of the reporting database (reporting/figures.sql).  What no such database
 * has comes from an audited ledger: the accounts (balances.h), and the cases as of past days.
 */
#ifndef TL_REPORT_H
#define TL_REPORT_H

#include "reporting/casebook.h"

#include "tl/reports.h"

struct tl_report_query {
    const char *sql; /* its columns have the keys of the shape's */
    const struct tl_shape *shape;
};

/* One run, of a request that is checked. */
struct tl_report_job {
    struct tl_workspace *ws;
    const struct tl_report_request *request;
    const struct tl_report_query *question;
    struct tl_sink *sink;
    struct tl_why *why;
    const struct tl_json *rivals; /* rows with "agency": their figures are left out; or NULL */
    bool as_dated;                /* see as_dated.h */
};

struct tl_report {
    struct tl_report_info info;
    const struct tl_report_query *questions; /* one, or one for each grouping from ACTOR on */
    enum tl_status (*run)(const struct tl_report_job *job);
};
extern const struct tl_report tl_report_aging;
extern const struct tl_report tl_report_delinquency;
extern const struct tl_report tl_report_roll_rates;
extern const struct tl_report tl_report_cure;
extern const struct tl_report tl_report_vintage;
extern const struct tl_report tl_report_promises;
extern const struct tl_report tl_report_disputes;
extern const struct tl_report tl_report_violations;
extern const struct tl_report tl_report_timers;
extern const struct tl_report tl_report_held;
extern const struct tl_report tl_report_productivity;
extern const struct tl_report tl_report_collection_time;
extern const struct tl_report tl_report_trial_balance;
extern const struct tl_report tl_report_remittances;
extern const struct tl_report tl_report_agencies;
extern const struct tl_report tl_report_collected;
extern const struct tl_report tl_report_dso;
extern const struct tl_report tl_report_forgiven;
extern const struct tl_report tl_report_call_first;
extern const struct tl_report tl_report_portfolio;
extern const struct tl_report tl_report_payments;
extern const struct tl_report tl_report_roll_forward;
extern const struct tl_report tl_report_forecast;

/* report.c: TL_ERR_USAGE if a field of the request has no effect or is out of range. */
TL_MUST_USE enum tl_status tl_report_check(const struct tl_report_job *job);

/* A report's result is one list. */
#define TL_REPORT_SHAPE(NAME, TITLE, COLUMNS)                                                      \
    {                                                                                              \
        "report." NAME, TITLE,                                                                     \
        {                                                                                          \
            {                                                                                      \
                .list = true, .columns = (COLUMNS)                                                 \
            }                                                                                      \
        }                                                                                          \
    }

/* source.c: where the figures come from. */
/* The request names an export, a directory or a height. */
bool tl_report_is_of_past(const struct tl_report_job *job);
/* The key has the audit right, or the request needs none. */
TL_MUST_USE enum tl_status tl_report_may_read_all(const struct tl_report_job *job, bool *all);
/* tl_report_replays says whether a report that the node could answer was asked to replay the
 * ledger instead: of an export, up to a block, or within a memory limit. */
TL_MUST_USE enum tl_status tl_report_replays(const struct tl_report_job *job, bool *replays);
/* Warns an agency, in a report of money received, if an account has left it. */
void tl_report_warn_of_gone(const struct tl_report_job *job, struct tl_casebook *book);
/* tl_report_own_book updates the member's database.  *book is NULL if there cannot be one. */
TL_MUST_USE enum tl_status tl_report_own_book(const struct tl_report_job *job,
                                              struct tl_casebook **book);
/* tl_report_no_memory refuses a memory limit, for a run that does not read the whole ledger. */
TL_MUST_USE enum tl_status tl_report_no_memory(const struct tl_report_job *job);
/* tl_report_from_book answers from the member's database, or else from one of the whole ledger. */
TL_MUST_USE enum tl_status tl_report_from_book(const struct tl_report_job *job);
/* tl_report_instead adds, to TL_ERR_DENIED, what the key can get. */
TL_MUST_USE enum tl_status tl_report_instead(const struct tl_report_job *job, enum tl_status status,
                                             const char *closest);
void tl_report_as_of(const struct tl_report_job *job, uint64_t height, int32_t closed_on);
/* The same after the last query of a book, with a warning if another program has updated it. */
void tl_report_as_of_book(const struct tl_report_job *job, struct tl_casebook *book);
/* That warning alone: the report names one height, and after its query the book has another. */
void tl_report_warn_if_later(const struct tl_report_job *job, uint64_t named, uint64_t stored);

/* ask.c: tl_report_ask sends the answer to the job's question, as a whole result.  It does not use
 * the job's workspace. */
TL_MUST_USE enum tl_status tl_report_ask(const struct tl_report_job *job, struct tl_casebook *book);

/* source.c: tl_report_receivables updates the member's database, and refuses any other source. */
TL_MUST_USE enum tl_status tl_report_receivables(const struct tl_report_job *job,
                                                 struct tl_casebook **book);

/* report_payments.c: sets KEY_minor, and KEY as a decimal such as -1500.00. */
void tl_report_set_amount(struct tl_json *row, const char *key, int64_t minor, uint16_t currency);
/* A table shows the first of the two columns, and CSV the second. */
#define TL_AMOUNT_COLUMNS(KEY, TITLE, RANK)                                                        \
    TL_COLUMN(KEY "_minor", TITLE, MONEY, .in = TL_IN_TABLE | TL_IN_JSON, .rank = (RANK)),         \
        TL_COLUMN(KEY, TITLE, TEXT, .in = TL_IN_DATA)

/* report_days.c */
TL_MUST_USE enum tl_status tl_report_run_delinquency(const struct tl_report_job *job);

#endif

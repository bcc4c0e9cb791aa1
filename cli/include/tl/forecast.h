/* tl/forecast.h -- learns from the member's own history, and shows what it predicts.
 *
 * The rules of tl/workspace.h apply.  A workspace that acts for a guest gets TL_ERR_DENIED.  Only
 * tl_forecast_learn and the report (tl/reports.h) read every debt: the others read what is stored.
 */
#ifndef TL_FORECAST_H
#define TL_FORECAST_H

#include "tl/result.h"
#include "tl/workspace.h"

/* ---- past invoices ---- */

#define TL_PAST_FILE_MAX (96 * 1024 * 1024) /* bytes */

/* What a change of the past invoices did.  Zero it first. */
struct tl_past_change {
    bool made;
    int64_t read;
    int64_t added;
    int64_t deleted;
    int64_t customers;
    int64_t matched; /* customers that the member already has */
    int64_t erased;  /* invoices that were left out, because their customer was erased */
};

struct tl_past_file {
    struct tl_bytes content; /* a table with the columns customer, issued, due, paid and amount */
    const char *encoding;    /* optional: if it is not UTF-8 */
    const char *currency;    /* default: that of the member's debts, and without any USD */
    const char *source;      /* whose customers these are; default: any source that has them */
};
/* A row that cannot be read fails the whole file.  Loading an invoice again adds nothing. */
TL_MUST_USE enum tl_status tl_past_file_load(struct tl_workspace *ws,
                                             const struct tl_past_file *file,
                                             struct tl_past_change *change, struct tl_why *why);
/* Deletes one customer's past invoices, or with NULL all of them. */
TL_MUST_USE enum tl_status tl_past_forget(struct tl_workspace *ws, const char *customer,
                                          const char *source, struct tl_past_change *change,
                                          struct tl_why *why);

/* ---- learning ---- */

enum tl_forecast_work {
    TL_FORECAST_ALL,    /* train, and refresh the predictions */
    TL_FORECAST_IF_DUE, /* the same, but train only if the model is a week old or lacks history */
    TL_FORECAST_NOTHING
};
/* The result has the methods in use, the last forecast's totals, and earlier forecasts beside what
 * was received.  `change` is optional, and only shown.  Writes are short transactions. */
extern const struct tl_shape tl_forecast_shape;
TL_MUST_USE enum tl_status tl_forecast_learn(struct tl_workspace *ws, enum tl_forecast_work work,
                                             const struct tl_past_change *change,
                                             struct tl_sink *sink, struct tl_why *why);

/* Each model that is kept, with its backtest. */
extern const struct tl_shape tl_forecast_models_shape;
TL_MUST_USE enum tl_status tl_forecast_models(struct tl_workspace *ws, struct tl_sink *sink,
                                              struct tl_why *why);

/* ---- predictions ---- */

/* At most one of the two.  Without either, the result has all. */
struct tl_forecast_subject {
    const char *case_name;
    const char *customer; /* a customer number */
};
/* The open debts' expected pay dates, risks and reasons, as of the last refresh. */
extern const struct tl_shape tl_forecast_scores_shape;
TL_MUST_USE enum tl_status tl_forecast_scores(struct tl_workspace *ws,
                                              const struct tl_forecast_subject *subject,
                                              struct tl_sink *sink, struct tl_why *why);
/* How customers pay.  A case stands for its customer. */
extern const struct tl_shape tl_forecast_habits_shape;
TL_MUST_USE enum tl_status tl_forecast_habits(struct tl_workspace *ws,
                                              const struct tl_forecast_subject *subject,
                                              struct tl_sink *sink, struct tl_why *why);

#endif

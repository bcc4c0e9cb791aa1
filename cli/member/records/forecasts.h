/* forecasts.h -- the trained models and the cash forecasts, each kept for three years.
 *
 * They hold nothing about a single customer.  Failures
 * stay in records->db.  One thread. */
#ifndef TL_RECORDS_FORECASTS_H
#define TL_RECORDS_FORECASTS_H

#include "records.h"

#define TL_FORECAST_WEEKS 13u
/* Three years, and the week in which a model is in use. */
#define TL_FORECAST_KEPT_DAYS (3 * 366 + 7)

struct tl_stored_model {
    struct tl_hash hash;
    int32_t trained_on;
    int64_t past_revision; /* of the past invoices that it learned from */
    const char *text;      /* with its backtest (tl/learn.h) */
};
/* Loops over at most that many, the newest first. */
#define TL_STORED_MODELS(model, records, most)                                                     \
    TL_RECORDS(struct tl_stored_model, model, tl_stored_model_reader, NULL, TL_ROWS_ALL,           \
               (records)->db, "SELECT * FROM learned_model ORDER BY place DESC LIMIT ?",           \
               TL_VALUES(most))
extern const struct tl_row_reader tl_stored_model_reader;

struct tl_forecast_amount {
    int64_t expected_minor;
    int64_t low_minor; /* the 80% range */
    int64_t high_minor;
};
struct tl_forecast {
    int32_t made_on; /* the first day of its first week */
    uint16_t currency;
    bool scaled;   /* past errors set its ranges */
    int64_t debts; /* that were open */
    int64_t open_minor;
    int64_t leaf; /* of the last posting that it knew */
    struct tl_forecast_amount week[TL_FORECAST_WEEKS];
    struct tl_forecast_amount total;
    uint32_t ended_weeks; /* `received_minor` is known for so many */
    int64_t received_minor[TL_FORECAST_WEEKS];
};
/* Zeroed at first; tl_mem_free `at`. */
struct tl_forecasts {
    struct tl_forecast *at;
    size_t count;
    size_t cap;
};
/* Adds those made from one day to another, by day and currency. */
void tl_forecasts_load(struct tl_records *records, int32_t since, int32_t until,
                       struct tl_forecasts *out);

/* What the last refresh read. */
struct tl_forecast_inputs {
    int32_t day; /* TL_DATE_NONE: there was none */
    int64_t at_s;
    int64_t labels; /* tl_labels_last */
    int64_t past_revision;
    int64_t debts;     /* of the ledger */
    int64_t past;      /* past invoices that are not among them */
    int64_t estimated; /* debts whose pay date is the middle day between two lists */
    int64_t excluded;  /* debts that may not train */
};
struct tl_forecast_inputs tl_forecast_inputs_read(struct tl_records *records);

/* These run in a transaction.  A new model ends the keeping of old models and forecasts. */
void tl_stored_model_put(struct tl_records *records, const struct tl_stored_model *model);
void tl_forecasts_drop_day(struct tl_records *records, int32_t made_on);
void tl_forecast_put(struct tl_records *records, const struct tl_forecast *forecast);
void tl_forecast_inputs_put(struct tl_records *records, const struct tl_forecast_inputs *inputs);

#endif

/* predictions.h -- the current prediction of each open debt, and how each customer pays.
 *
 * A refresh (tl/forecast.h) replaces them once a day, some rows at a time, so a debt that was paid
 * since may still have one, and a new debt has none.  They cover the member's own work, never a
 * debt that only a guest has.  Days count from 1970-01-01, and chances are in thousandths. Failures
 * stay in records->db.  One thread. */
#ifndef TL_RECORDS_PREDICTIONS_H
#define TL_RECORDS_PREDICTIONS_H

#include "customers.h"

#include "tl/entry.h"

#define TL_PREDICTION_REASONS     3u
#define TL_PREDICTION_REASON_TEXT 96u

struct tl_prediction {
    struct tl_id case_id;
    struct tl_customer_id customer;
    int32_t made_on;
    struct tl_hash model; /* of the stored training, also where its baseline gives the risk */
    uint16_t currency;
    int64_t owed_minor;
    uint16_t risk_permille;   /* of being paid over seven days late, or never */
    uint16_t unpaid_permille; /* of being unpaid 30 days from now */
    /* The pay date and its 80% range.  TL_DATE_NONE: later than 13 weeks from now. */
    int32_t expected_on;
    int32_t earliest_on;
    int32_t latest_on;
    char reason[TL_PREDICTION_REASONS][TL_PREDICTION_REASON_TEXT]; /* "": no more */
};

/* The day of the last complete refresh.  TL_DATE_NONE: there was none. */
int32_t tl_predictions_day(struct tl_records *records);
/* One lookup.  False: the debt has none. */
bool tl_prediction_of(struct tl_records *records, const struct tl_id *id,
                      struct tl_prediction *out);
/* Loops over predictions.  `rest` is the SQL after the table's name, and its values follow. */
#define TL_PREDICTIONS(one, records, extent, rest, ...)                                            \
    TL_RECORDS(                                                                                    \
        struct tl_prediction, one, tl_prediction_reader, NULL, extent, (records)->db,              \
        "SELECT case_id, customer, made_on, model, currency, owed_minor, risk, unpaid,"            \
        " expected_on, earliest_on, latest_on, reason1, reason2, reason3 FROM prediction " rest,   \
        __VA_ARGS__)
extern const struct tl_row_reader tl_prediction_reader;

/* How a customer has paid.  Days late are below zero for early payments. */
struct tl_pay_habit {
    struct tl_customer_id customer;
    struct tl_id case_id;  /* one of its open debts, or else any; zero without one */
    int64_t open;          /* debts */
    int64_t paid;          /* debts, past invoices included */
    int64_t estimated;     /* of those, with the middle day between two lists as the pay date */
    int32_t counted;       /* the last 20 at most, which give the next four */
    int32_t paid_on_time;  /* by the due date */
    int32_t usual_days;    /* the median days late */
    int32_t earliest_days; /* the 10th percentile */
    int32_t latest_days;   /* the 90th */
    int32_t last_paid_on;  /* or TL_DATE_NONE */
    int32_t worse_on;      /* the first day of "its habits got worse"; TL_DATE_NONE: they did not */
    int32_t earlier_days;  /* with `worse_on`: the days late that it used to pay */
    int32_t recent_days;   /* and those of its latest debts, open ones included */
    uint16_t risk_permille; /* the highest of its open debts */
};
bool tl_pay_habit_of(struct tl_records *records, const struct tl_customer_id *customer,
                     struct tl_pay_habit *out);
/* Loops over habits, as TL_PREDICTIONS does. */
#define TL_PAY_HABITS(one, records, extent, rest, ...)                                             \
    TL_RECORDS(struct tl_pay_habit, one, tl_pay_habit_reader, NULL, extent, (records)->db,         \
               "SELECT * FROM pay_habit " rest, __VA_ARGS__)
extern const struct tl_row_reader tl_pay_habit_reader;

/* ---- writing ---- */

/* In a transaction.  A habit that was already worse keeps its `worse_on`. */
void tl_prediction_put(struct tl_records *records, const struct tl_prediction *prediction,
                       int64_t refresh);
void tl_pay_habit_put(struct tl_records *records, const struct tl_pay_habit *habit,
                      int64_t refresh);
/* Outside a transaction.  `begin` gives a refresh its number, and `end` deletes what earlier ones
 * wrote. */
int64_t tl_predictions_begin(struct tl_records *records);
void tl_predictions_end(struct tl_records *records, int64_t refresh, int32_t day);
void tl_pay_habit_erase(struct tl_records *records, const struct tl_customer_id *customer);

#endif

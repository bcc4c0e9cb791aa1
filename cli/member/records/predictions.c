/* Stores the predictions and the customers' payment habits. */
#include "predictions.h"

int32_t tl_predictions_day(struct tl_records *records)
{
    return (int32_t)tl_db_number(records->db,
                                 "SELECT day FROM prediction_refresh WHERE day IS NOT NULL", NULL,
                                 0, TL_DATE_NONE);
}

/* ---- predictions ---- */

static bool read_prediction(void *out, void *, const struct tl_db_row *row)
{
    struct tl_prediction one = {.made_on = (int32_t)row->cell[2].number,
                                .currency = (uint16_t)row->cell[4].number,
                                .owed_minor = row->cell[5].number,
                                .risk_permille = (uint16_t)row->cell[6].number,
                                .unpaid_permille = (uint16_t)row->cell[7].number,
                                .expected_on = (int32_t)row->cell[8].number,
                                .earliest_on = (int32_t)row->cell[9].number,
                                .latest_on = (int32_t)row->cell[10].number};

    if (!tl_cell_to_case(&one.case_id, &row->cell[0]) ||
        row->cell[3].bytes.len != sizeof one.model.b)
        return false;
    tl_cell_copy(one.customer.text, sizeof one.customer.text, &row->cell[1]);
    memcpy(one.model.b, row->cell[3].bytes.ptr, sizeof one.model.b);
    for (size_t i = 0; i < TL_PREDICTION_REASONS; i++)
        tl_cell_copy(one.reason[i], sizeof one.reason[i], &row->cell[11u + i]);
    *(struct tl_prediction *)out = one;
    return true;
}

const struct tl_row_reader tl_prediction_reader = {sizeof(struct tl_prediction), read_prediction,
                                                   NULL};

bool tl_prediction_of(struct tl_records *records, const struct tl_id *id, struct tl_prediction *out)
{
    *out = (struct tl_prediction){.made_on = TL_DATE_NONE};
    TL_PREDICTIONS (one, records, TL_ROWS_FIRST, "WHERE case_id = ?", TL_VALUES(TL_ID_TEXT(id)))
        *out = *one;
    return out->made_on != TL_DATE_NONE;
}

void tl_prediction_put(struct tl_records *records, const struct tl_prediction *prediction,
                       int64_t refresh)
{
    tl_db_put(records->db,
              "INSERT INTO prediction VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON"
              " CONFLICT (case_id) DO UPDATE SET customer = excluded.customer, made_on ="
              " excluded.made_on, model = excluded.model, currency = excluded.currency, owed_minor"
              " = excluded.owed_minor, risk = excluded.risk, unpaid = excluded.unpaid, expected_on"
              " = excluded.expected_on, earliest_on = excluded.earliest_on, latest_on ="
              " excluded.latest_on, reason1 = excluded.reason1, reason2 = excluded.reason2, reason3"
              " = excluded.reason3, refresh = excluded.refresh WHERE prediction.refresh <="
              " excluded.refresh",
              TL_VALUES(TL_ID_TEXT(&prediction->case_id), prediction->customer.text,
                        prediction->made_on,
                        tl_cell_blob(tl_bytes(prediction->model.b, sizeof prediction->model.b)),
                        prediction->currency, prediction->owed_minor, prediction->risk_permille,
                        prediction->unpaid_permille, prediction->expected_on,
                        prediction->earliest_on, prediction->latest_on, prediction->reason[0],
                        prediction->reason[1], prediction->reason[2], refresh));
}

/* ---- habits ---- */

static bool read_habit(void *out, void *, const struct tl_db_row *row)
{
    struct tl_pay_habit one = {.open = tl_row_int(row, "open"),
                               .paid = tl_row_int(row, "paid"),
                               .paid_on_time = (int32_t)tl_row_int(row, "on_time"),
                               .estimated = tl_row_int(row, "estimated"),
                               .usual_days = (int32_t)tl_row_int(row, "usual"),
                               .earliest_days = (int32_t)tl_row_int(row, "earliest"),
                               .last_paid_on = (int32_t)tl_row_int(row, "last_paid_on"),
                               .worse_on = tl_row_cell(row, "worse_on")->kind == TL_CELL_INT
                                               ? (int32_t)tl_row_int(row, "worse_on")
                                               : TL_DATE_NONE,
                               .earlier_days = (int32_t)tl_row_int(row, "earlier"),
                               .recent_days = (int32_t)tl_row_int(row, "recent"),
                               .risk_permille = (uint16_t)tl_row_int(row, "risk"),
                               .latest_days = (int32_t)tl_row_int(row, "latest"),
                               .counted = (int32_t)tl_row_int(row, "counted")};

    TL_ROW_COPY(one.customer.text, row, "customer");
    if (!tl_cell_to_case(&one.case_id, tl_row_cell(row, "case_id")))
        return false;
    *(struct tl_pay_habit *)out = one;
    return true;
}

const struct tl_row_reader tl_pay_habit_reader = {sizeof(struct tl_pay_habit), read_habit, NULL};

bool tl_pay_habit_of(struct tl_records *records, const struct tl_customer_id *customer,
                     struct tl_pay_habit *out)
{
    *out = (struct tl_pay_habit){.last_paid_on = TL_DATE_NONE, .worse_on = TL_DATE_NONE};
    TL_PAY_HABITS (one, records, TL_ROWS_FIRST, "WHERE customer = ?", TL_VALUES(customer->text))
        *out = *one;
    return out->customer.text[0] != '\0';
}

void tl_pay_habit_put(struct tl_records *records, const struct tl_pay_habit *habit, int64_t refresh)
{
    tl_db_put(
        records->db,
        "INSERT INTO pay_habit VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT"
        " (customer) DO UPDATE SET case_id = excluded.case_id, open = excluded.open, paid ="
        " excluded.paid, on_time = excluded.on_time, estimated = excluded.estimated, usual ="
        " excluded.usual, earliest = excluded.earliest, latest = excluded.latest, counted = "
        "excluded.counted, last_paid_on = excluded.last_paid_on,"
        " worse_on = CASE WHEN excluded.worse_on IS NOT NULL THEN"
        " coalesce(pay_habit.worse_on, excluded.worse_on) END, earlier = excluded.earlier,"
        " recent = excluded.recent, risk = excluded.risk, refresh = excluded.refresh WHERE"
        " pay_habit.refresh <= excluded.refresh",
        TL_VALUES(habit->customer.text, TL_ID_TEXT(&habit->case_id), habit->open, habit->paid,
                  habit->paid_on_time, habit->estimated, habit->usual_days, habit->earliest_days,
                  habit->last_paid_on,
                  habit->worse_on == TL_DATE_NONE ? tl_cell_text(NULL)
                                                  : tl_cell_int(habit->worse_on),
                  habit->earlier_days, habit->recent_days, habit->risk_permille, habit->latest_days,
                  habit->counted, refresh));
}

void tl_pay_habit_erase(struct tl_records *records, const struct tl_customer_id *customer)
{
    tl_db_put(records->db, "DELETE FROM pay_habit WHERE customer = ?", TL_VALUES(customer->text));
}

/* ---- a refresh ---- */

int64_t tl_predictions_begin(struct tl_records *records)
{
    int64_t refresh;

    tl_db_begin(records->db);
    tl_db_put(records->db,
              "INSERT INTO prediction_refresh VALUES (1, 1, NULL) ON CONFLICT (id) DO UPDATE SET"
              " refresh = prediction_refresh.refresh + 1",
              NULL, 0);
    refresh = tl_db_number(records->db, "SELECT refresh FROM prediction_refresh", NULL, 0, 0);
    tl_db_script(records->db, "COMMIT");
    return refresh;
}

/* Each statement is a short transaction, so that no other writer waits long. */
static void sweep(struct tl_db *db, const char *sql, int64_t refresh)
{
    const struct tl_cell cell = tl_cell_int(refresh);

    while (tl_db_run(db, sql, &cell, 1) > 0) {
    }
}

void tl_predictions_end(struct tl_records *records, int64_t refresh, int32_t day)
{
    sweep(records->db,
          "DELETE FROM prediction WHERE case_id IN (SELECT case_id FROM prediction WHERE refresh <"
          " ? LIMIT 500)",
          refresh);
    sweep(records->db,
          "DELETE FROM pay_habit WHERE customer IN (SELECT customer FROM pay_habit WHERE refresh <"
          " ? LIMIT 500)",
          refresh);
    (void)tl_db_run(records->db, "UPDATE prediction_refresh SET day = ?", TL_VALUES(day));
}

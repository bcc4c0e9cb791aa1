/* Lists the stored predictions and payment habits. */
#include "refresh.h"

#include "base/tell.h"
#include "records/predictions.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/parties.h"
#include "workspace/position.h"

static const struct tl_column score_columns[] = {
    TL_COLUMN("case", "account", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 5),
    TL_COLUMN("expected_on", "expected", DATE, .rank = 2),
    TL_COLUMN("earliest_on", "earliest", DATE, .rank = 6),
    TL_COLUMN("latest_on", "latest", DATE, .rank = 6),
    TL_COLUMN("unlikely", "unlikely within 13 weeks", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("risk_bp", "risk", RATE, .rank = 3),
    TL_COLUMN("unpaid_bp", "unpaid in 30 days", RATE, .in = TL_IN_DATA),
    TL_COLUMN("reasons", "reasons", TEXT, .rank = 4),
    TL_COLUMN("predicted_on", "predicted on", DATE, .in = TL_IN_DATA),
    TL_COLUMN("model", "model", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_forecast_scores_shape = {
    "learn.scores",
    "Predictions",
    {{.list = true, .empty = "no open debt has a prediction", .columns = score_columns}}};

static const struct tl_column habit_columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("case", "one of its debts", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "its number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("open", "open", NUMBER, .rank = 5),
    TL_COLUMN("paid", "paid", NUMBER, .rank = 3),
    TL_COLUMN("estimated", "pay dates between two lists", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("counted", "latest payments counted", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("on_time", "of those, on time", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_days", "days late", NUMBER, .rank = 2),
    TL_COLUMN("earliest_days", "from", NUMBER, .rank = 6),
    TL_COLUMN("latest_days", "to", NUMBER, .rank = 6),
    TL_COLUMN("last_paid_on", "last paid", DATE),
    TL_COLUMN("worse_on", "worse since", DATE, .rank = 4, .sparse = true),
    TL_COLUMN("earlier_days", "days late before", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("recent_days", "days late since", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_forecast_habits_shape = {
    "learn.habits",
    "How customers pay",
    {{.list = true, .empty = "no customer has a record yet", .columns = habit_columns}}};

struct score_lister {
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
    struct tl_positions positions; /* without a book unless money has moved since the predictions */
    bool one;                      /* case or customer */
    struct tl_id case_id;
};

static struct tl_json *row_of(const struct score_lister *l, const struct tl_id *id)
{
    struct tl_json *row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(id->b, sizeof id->b))));

    tl_casebook_own(l->book, row);
    return row;
}

/* What is still to come of the amount that a prediction was made for. */
static int64_t left_of(struct score_lister *l, const struct tl_prediction *prediction)
{
    struct tl_position now;

    if (l->positions.book == NULL)
        return prediction->owed_minor;
    now = tl_position_of(&l->positions, &prediction->case_id);
    return tl_lesser(prediction->owed_minor, now.owed_minor - now.covered_minor);
}

static bool send_score(struct score_lister *l, const struct tl_prediction *prediction)
{
    const int64_t owed_minor = left_of(l, prediction);
    struct tl_json *row;
    char reasons[TL_PREDICTION_REASONS * (TL_PREDICTION_REASON_TEXT + 2u) + 32u] = "";

    if (owed_minor <= 0 && prediction->owed_minor > 0)
        return true;
    row = row_of(l, &prediction->case_id);
    for (size_t i = 0; i < TL_PREDICTION_REASONS && prediction->reason[i][0] != '\0'; i++)
        TL_FORMAT_MORE(reasons, sizeof reasons, "%s%s", i > 0 ? "; " : "", prediction->reason[i]);
    TL_SET(row, TL_INT("currency", prediction->currency), TL_INT("owed_minor", owed_minor),
           TL_DAY("expected_on", prediction->expected_on),
           TL_DAY("earliest_on", prediction->earliest_on),
           TL_DAY("latest_on", prediction->latest_on),
           TL_BOOL("unlikely", prediction->expected_on == TL_DATE_NONE),
           TL_INT("risk_bp", 10 * (int64_t)prediction->risk_permille),
           TL_INT("unpaid_bp", 10 * (int64_t)prediction->unpaid_permille),
           TL_STR("reasons", reasons), TL_DAY("predicted_on", prediction->made_on),
           TL_TREE("model", tl_json_hex(tl_bytes(prediction->model.b, TL_HASH_BYTES))));
    l->status = tl_emit_row(l->sink, 0, row, l->why);
    return l->status == TL_OK;
}

/* Nothing names a customer who has only past invoices. */
static bool send_habit(struct score_lister *l, const struct tl_pay_habit *habit)
{
    static const struct tl_id none = {{0}};
    struct tl_json *row;

    if (memcmp(&habit->case_id, &none, sizeof none) == 0)
        return true;
    row = row_of(l, &habit->case_id);
    if (tl_json_get(row, "customer") == NULL)
        tl_json_set(row, "customer", tl_json_keep(tl_json_get(row, "number")));
    TL_SET(row, TL_INT("open", habit->open), TL_INT("paid", habit->paid),
           TL_INT("estimated", habit->estimated), TL_INT("counted", habit->counted));
    if (habit->counted > 0)
        TL_SET(row, TL_INT("on_time", habit->paid_on_time), TL_INT("usual_days", habit->usual_days),
               TL_INT("earliest_days", habit->earliest_days),
               TL_INT("latest_days", habit->latest_days));
    tl_json_set_day(row, "last_paid_on", habit->last_paid_on);
    tl_json_set_day(row, "worse_on", habit->worse_on);
    if (habit->worse_on != TL_DATE_NONE) {
        tl_json_set_int(row, "earlier_days", habit->earlier_days);
        tl_json_set_int(row, "recent_days", habit->recent_days);
    }
    l->status = tl_emit_row(l->sink, 0, row, l->why);
    return l->status == TL_OK;
}

#define OF_CUSTOMER " FROM name n JOIN case_now c ON c.case_id = n.case_id WHERE n.customer = ?"

/* False: several creditors have that number. */
static bool find_customer(struct score_lister *l, struct tl_workspace *ws, const char *text)
{
    struct tl_number_reading reading[TL_NUMBER_READINGS];
    const size_t readings = tl_number_readings(ws, text, reading);

    for (size_t i = 0; i < readings && !l->one; i++)
        TL_FIRST_ROW (row, l->book->db, "SELECT n.case_id" OF_CUSTOMER " AND c.owner = ? LIMIT 1",
                      TL_VALUES(reading[i].number, reading[i].creditor.id))
            l->one = tl_cell_to_case(&l->case_id, row->cell);
    if (readings > 0)
        return true;
    TL_FIRST_ROW (row, l->book->db, "SELECT case_id FROM name WHERE customer = ? LIMIT 1",
                  TL_VALUES(text))
        l->one = tl_cell_to_case(&l->case_id, row->cell);
    return tl_db_number(l->book->db,
                        "SELECT count(DISTINCT c.owner)" OF_CUSTOMER " AND c.party <> 0",
                        TL_VALUES(text), 0) < 2;
}

static enum tl_status find_subject(struct score_lister *l, struct tl_workspace *ws,
                                   const struct tl_forecast_subject *subject)
{
    if (subject->case_name != NULL && subject->customer != NULL)
        return tl_why_field(l->why, TL_ERR_USAGE, "customer",
                            "give a case or a customer, not both");
    l->one = subject->case_name != NULL;
    if (l->one)
        return tl_workspace_case(ws, &(struct tl_case_name){.name = subject->case_name},
                                 &l->case_id, l->why);
    if (subject->customer == NULL)
        return TL_OK;
    if (!find_customer(l, ws, subject->customer))
        return tl_why_field(l->why, TL_ERR_USAGE, "customer",
                            "several creditors have that customer number; put the creditor's name "
                            "and a colon before it");
    if (!l->one && tl_casebook_status(l->book, l->why) == TL_OK)
        return tl_why_field(l->why, TL_ERR_NOT_FOUND, "customer", "no customer has that number");
    return tl_casebook_status(l->book, l->why);
}

static void begin(struct score_lister *l, struct tl_workspace *ws,
                  const struct tl_forecast_subject *subject, const struct tl_shape *shape)
{
    l->status = tl_forecast_records(ws, &l->records, l->why);
    if (l->status == TL_OK)
        l->status = tl_workspace_book(ws, &l->book, l->why);
    if (l->status == TL_OK)
        l->status = find_subject(l, ws, subject);
    if (l->status == TL_OK && tl_predictions_day(l->records) == TL_DATE_NONE)
        tl_inform(tl_workspace_listener(ws), "untrained", "nothing is learned yet");
    if (l->status == TL_OK)
        l->status = tl_emit_begin(l->sink, shape, l->why);
}

static enum tl_status end(struct score_lister *l)
{
    tl_positions_free(&l->positions);
    if (l->status == TL_OK)
        l->status = tl_databases_status(l->book, l->records->db, l->why);
    return l->status == TL_OK ? tl_emit_end(l->sink, l->why) : l->status;
}

enum tl_status tl_forecast_scores(struct tl_workspace *ws,
                                  const struct tl_forecast_subject *subject, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct score_lister l = {.sink = sink, .why = why};
    struct tl_customer_id customer = {""};
    struct tl_prediction prediction;

    begin(&l, ws, subject, &tl_forecast_scores_shape);
    if (l.status != TL_OK)
        return l.status;
    if (tl_forecast_money_moved(l.records, l.book))
        l.positions = (struct tl_positions){.records = l.records, .book = l.book};
    if (subject->customer != NULL)
        customer = tl_customer_id_of_case(l.records, &l.case_id);
    if (subject->case_name != NULL) {
        if (tl_prediction_of(l.records, &l.case_id, &prediction))
            (void)send_score(&l, &prediction);
    } else if (l.one) {
        TL_PREDICTIONS (one, l.records, TL_ROWS_ALL, "WHERE customer = ? ORDER BY case_id",
                        TL_VALUES(customer.text))
            if (!send_score(&l, one))
                break;
    } else {
        TL_PREDICTIONS (one, l.records, TL_ROWS_ALL, "ORDER BY customer, case_id", NULL, 0)
            if (!send_score(&l, one))
                break;
    }
    return end(&l);
}

enum tl_status tl_forecast_habits(struct tl_workspace *ws,
                                  const struct tl_forecast_subject *subject, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct score_lister l = {.sink = sink, .why = why};
    struct tl_customer_id customer;
    struct tl_pay_habit habit;

    begin(&l, ws, subject, &tl_forecast_habits_shape);
    if (l.status != TL_OK)
        return l.status;
    if (!l.one) {
        TL_PAY_HABITS (one, l.records, TL_ROWS_ALL, "ORDER BY customer", NULL, 0)
            if (!send_habit(&l, one))
                break;
        return end(&l);
    }
    customer = tl_customer_id_of_case(l.records, &l.case_id);
    if (tl_pay_habit_of(l.records, &customer, &habit))
        (void)send_habit(&l, &habit);
    return end(&l);
}

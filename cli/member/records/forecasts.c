/* Stores models and cash forecasts. */
#include "forecasts.h"

#include "base/mem.h"

#include "tl/entry.h"

/* ---- models ---- */

static bool read_model(void *out, void *, const struct tl_db_row *row)
{
    struct tl_stored_model *model = out;

    *model = (struct tl_stored_model){.trained_on = (int32_t)tl_row_int(row, "trained_on"),
                                      .past_revision = tl_row_int(row, "past_revision"),
                                      .text = (const char *)tl_row_bytes(row, "model").ptr};
    if (tl_row_bytes(row, "hash").len == sizeof model->hash.b)
        memcpy(model->hash.b, tl_row_bytes(row, "hash").ptr, sizeof model->hash.b);
    return true;
}

const struct tl_row_reader tl_stored_model_reader = {sizeof(struct tl_stored_model), read_model,
                                                     NULL};

void tl_stored_model_put(struct tl_records *records, const struct tl_stored_model *model)
{
    struct tl_db *db = records->db;
    const struct tl_cell cells[] = {
        tl_cell_blob(tl_bytes(model->hash.b, sizeof model->hash.b)),
        tl_cell_int(
            tl_db_number(db, "SELECT coalesce(max(place), 0) FROM learned_model", NULL, 0, 0) + 1),
        tl_cell_int(model->trained_on), tl_cell_int(model->past_revision),
        tl_cell_text(model->text)};
    /* By the training before this one, so that one wrong clock deletes nothing. */
    const int64_t before = tl_db_number(
        db, "SELECT trained_on FROM learned_model ORDER BY place DESC LIMIT 1", NULL, 0, 0);
    const struct tl_cell oldest = tl_cell_int(
        (before < model->trained_on ? before : model->trained_on) - TL_FORECAST_KEPT_DAYS);

    tl_db_put(db,
              "INSERT INTO learned_model VALUES (?, ?, ?, ?, ?) ON CONFLICT (hash) DO UPDATE SET"
              " place = excluded.place, trained_on = excluded.trained_on, past_revision ="
              " excluded.past_revision",
              cells, TL_COUNT(cells));
    tl_db_put(db, "DELETE FROM learned_model WHERE trained_on < ?", &oldest, 1);
    tl_db_put(db, "DELETE FROM cash_forecast WHERE made_on < ?", &oldest, 1);
}

/* ---- forecasts ---- */

static void take_week(struct tl_forecasts *all, const struct tl_db_row *row)
{
    const uint64_t week = (uint64_t)tl_row_int(row, "week");
    const struct tl_forecast_amount amount = {tl_row_int(row, "expected_minor"),
                                              tl_row_int(row, "low_minor"),
                                              tl_row_int(row, "high_minor")};
    struct tl_forecast *one = all->count > 0 ? &all->at[all->count - 1u] : NULL;

    if (one == NULL || one->made_on != tl_row_int(row, "made_on") ||
        one->currency != tl_row_int(row, "currency")) {
        one = TL_APPENDED(all->at, all->count, all->cap);
        *one = (struct tl_forecast){.made_on = (int32_t)tl_row_int(row, "made_on"),
                                    .currency = (uint16_t)tl_row_int(row, "currency"),
                                    .scaled = tl_row_int(row, "scaled") != 0,
                                    .debts = tl_row_int(row, "debts"),
                                    .open_minor = tl_row_int(row, "open_minor"),
                                    .leaf = tl_row_int(row, "leaf")};
    }
    *(week < TL_FORECAST_WEEKS ? &one->week[week] : &one->total) = amount;
    if (week < TL_FORECAST_WEEKS && tl_row_cell(row, "received_minor")->kind == TL_CELL_INT) {
        one->received_minor[week] = tl_row_int(row, "received_minor");
        one->ended_weeks = (uint32_t)week + 1u;
    }
}

void tl_forecasts_load(struct tl_records *records, int32_t since, int32_t until,
                       struct tl_forecasts *out)
{
    TL_EACH_ROW (row, records->db,
                 "SELECT made_on, currency, week, scaled, debts, open_minor, expected_minor,"
                 " low_minor, high_minor, received_minor, leaf FROM cash_forecast WHERE made_on"
                 " BETWEEN ? AND ? ORDER BY made_on, currency, week",
                 TL_VALUES(since, until))
        take_week(out, row);
}

void tl_forecasts_drop_day(struct tl_records *records, int32_t made_on)
{
    tl_db_put(records->db, "DELETE FROM cash_forecast WHERE made_on = ?", TL_VALUES(made_on));
}

/* What was forecast never changes afterward. */
void tl_forecast_put(struct tl_records *records, const struct tl_forecast *forecast)
{
    for (uint32_t w = 0; w <= TL_FORECAST_WEEKS; w++) {
        const struct tl_forecast_amount *amount =
            w < TL_FORECAST_WEEKS ? &forecast->week[w] : &forecast->total;

        tl_db_put(records->db,
                  "INSERT INTO cash_forecast VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT"
                  " (made_on, currency, week) DO UPDATE SET received_minor ="
                  " excluded.received_minor",
                  TL_VALUES(forecast->made_on, forecast->currency, w, forecast->scaled,
                            forecast->debts, forecast->open_minor, amount->expected_minor,
                            amount->low_minor, amount->high_minor,
                            w < forecast->ended_weeks ? tl_cell_int(forecast->received_minor[w])
                                                      : tl_cell_text(NULL),
                            forecast->leaf));
    }
}

/* ---- the last refresh ---- */

struct tl_forecast_inputs tl_forecast_inputs_read(struct tl_records *records)
{
    struct tl_forecast_inputs inputs = {.day = TL_DATE_NONE};

    TL_FIRST_ROW (row, records->db, "SELECT * FROM forecast_inputs", NULL, 0) {
        inputs = (struct tl_forecast_inputs){(int32_t)row->cell[1].number, row->cell[2].number,
                                             row->cell[3].number,          row->cell[4].number,
                                             row->cell[5].number,          row->cell[6].number,
                                             row->cell[7].number,          row->cell[8].number};
    }
    return inputs;
}

void tl_forecast_inputs_put(struct tl_records *records, const struct tl_forecast_inputs *inputs)
{
    tl_db_put(records->db, "DELETE FROM forecast_inputs", NULL, 0);
    tl_db_put(records->db, "INSERT INTO forecast_inputs VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(inputs->day, inputs->at_s, inputs->labels, inputs->past_revision,
                        inputs->debts, inputs->past, inputs->estimated, inputs->excluded));
}

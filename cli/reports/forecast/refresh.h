/* refresh.h -- trains on the member's history, and makes predictions and cash forecasts from it. */
#ifndef TL_FORECAST_REFRESH_H
#define TL_FORECAST_REFRESH_H

#include "history.h"
#include "records/forecasts.h"

#include "tl/forecast.h"

/* The member's records, unless the workspace acts for a guest. */
TL_MUST_USE enum tl_status tl_forecast_records(struct tl_workspace *ws, struct tl_records **records,
                                               struct tl_why *why);

/* What was stored is from another day, or lacks debts or past invoices.  New debts count only
 * `patience_s` after the last refresh. */
bool tl_forecast_is_stale(struct tl_records *records, int64_t patience_s);

/* A balance has changed since the last refresh, so what that stored may expect money that has come.
 * It stays stored, because it is scored later. */
bool tl_forecast_money_moved(struct tl_records *records, struct tl_casebook *book);

/* Stores today's predictions, habits and forecasts, and a new model if `train` or if one is due. */
TL_MUST_USE enum tl_status tl_forecast_refresh(struct tl_workspace *ws, bool train,
                                               struct tl_why *why);
/* Adds today's forecasts.  If the stored ones are stale or money has moved, it makes them as a
 * refresh would, and stores nothing. */
TL_MUST_USE enum tl_status tl_forecast_current(struct tl_workspace *ws, struct tl_forecasts *out,
                                               struct tl_why *why);

/* The caller gets the newest model; NULL if there is none that this release can read. */
struct tl_learn_model *tl_forecast_model(struct tl_records *records, int64_t *past_revision);

/* predict.c: replaces the stored predictions and habits.  Failures stay in the records. */
void tl_forecast_predict(const struct tl_member_history *history,
                         const struct tl_learn_history *copy, const struct tl_learn_model *model);

#endif

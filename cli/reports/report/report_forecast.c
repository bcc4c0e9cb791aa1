/* The cash forecast by week, and earlier forecasts beside what was received. */
#include "report.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "base/today.h"
#include "forecast/refresh.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("made_on", "made on", DATE, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 3),
    TL_COLUMN("week", "week", NUMBER, .rank = 6),
    TL_COLUMN("from_on", "from", DATE, .rank = 1),
    TL_COLUMN("expected_minor", "expected", MONEY, .rank = 2),
    TL_COLUMN("low_minor", "low", MONEY, .rank = 5),
    TL_COLUMN("high_minor", "high", MONEY, .rank = 5),
    TL_COLUMN("received_minor", "received", MONEY, .rank = 4, .sparse = true),
    TL_COLUMN_END};
static const struct tl_shape shape = TL_REPORT_SHAPE("forecast", "Cash forecast", columns);
static const struct tl_report_query question = {NULL, &shape};

static struct tl_json *row_of(const struct tl_forecast *forecast, uint32_t week)
{
    struct tl_json *row = TL_OBJECT(TL_DAY("made_on", forecast->made_on));

    tl_json_set_int(row, "currency", forecast->currency);
    TL_SET(row, TL_INT("week", week + 1), TL_DAY("from_on", forecast->made_on + 7 * (int32_t)week),
           TL_INT("expected_minor", forecast->week[week].expected_minor),
           TL_INT("low_minor", forecast->week[week].low_minor),
           TL_INT("high_minor", forecast->week[week].high_minor));
    if (week < forecast->ended_weeks)
        tl_json_set_int(row, "received_minor", forecast->received_minor[week]);
    return row;
}

static void tell_total(const struct tl_report_job *job, const struct tl_forecast *forecast)
{
    const int64_t minor[] = {forecast->total.expected_minor, forecast->total.low_minor,
                             forecast->total.high_minor, forecast->open_minor};
    char text[4][TL_MONEY_TEXT];

    for (size_t i = 0; i < 4u; i++)
        (void)tl_money_text(text[i], minor[i], forecast->currency,
                            i == 0 ? TL_MONEY_FULL : TL_MONEY_GROUPED);
    tl_inform(tl_workspace_listener(job->ws), NULL,
              "in 13 weeks: %s (80%% range %s to %s) of %s that is open, without future sales%s",
              text[0], text[1], text[2], text[3],
              forecast->scaled ? "" : "; the history is short, so the ranges are too narrow");
}

static enum tl_status send(const struct tl_report_job *job, const struct tl_forecasts *all)
{
    enum tl_status status = tl_emit_begin(job->sink, &shape, job->why);

    for (size_t i = 0; i < all->count * TL_FORECAST_WEEKS && status == TL_OK; i++)
        status = tl_emit_row(
            job->sink, 0,
            row_of(&all->at[i / TL_FORECAST_WEEKS], (uint32_t)(i % TL_FORECAST_WEEKS)), job->why);
    return status == TL_OK ? tl_emit_end(job->sink, job->why) : status;
}

/* Without dates it is as of now, also where no routine has stored that. */
static enum tl_status load(const struct tl_report_job *job, struct tl_forecasts *all)
{
    const struct tl_report_request *request = job->request;
    const int32_t until = request->has_until ? request->until : tl_today();
    struct tl_casebook *book;
    struct tl_records *records;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status == TL_OK)
        status = tl_forecast_records(job->ws, &records, job->why);
    if (status != TL_OK)
        return status;
    if (!request->has_since && !request->has_until)
        return tl_forecast_current(job->ws, all, job->why);
    tl_forecasts_load(records, request->has_since ? request->since : until, until, all);
    return tl_db_status(records->db, job->why);
}

static enum tl_status run(const struct tl_report_job *job)
{
    struct tl_forecasts all = {0};
    enum tl_status status = load(job, &all);

    if (status == TL_OK)
        status = send(job, &all);
    for (size_t i = 0; i < all.count && status == TL_OK && !job->request->has_since; i++)
        tell_total(job, &all.at[i]);
    tl_mem_free(all.at);
    return status;
}

const struct tl_report tl_report_forecast = {
    {"forecast", "cash expected in each of 13 weeks, with a range",
     TL_REPORT_TAKES_BOOK | TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL},
    &question,
    run};
